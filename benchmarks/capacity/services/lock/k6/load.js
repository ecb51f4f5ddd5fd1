import { check } from 'k6';
import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://localhost:8080';
const steady = { executor: 'constant-arrival-rate', duration: '20s', preAllocatedVUs: 20 };

export const options = {
  scenarios: {
    visitors: { ...steady, exec: 'browse', rate: 15 },
    buyers: { ...steady, exec: 'reserve', rate: 5 },
  },
};

export function browse() {
  check(http.get(`${BASE_URL}/events`), { 'lists the events': (r) => r.status === 200 });
}

export function reserve() {
  const event = ['opera', 'jazz', 'derby'][__ITER % 3];
  const response = http.post(`${BASE_URL}/events/${event}/reservations`, null, { tags: { name: 'reserve' } });
  check(response, { 'gets a seat': (r) => r.status === 201 });
}
