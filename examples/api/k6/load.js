// Lists the rooms and books one, twenty times a second.
import { check } from 'k6';
import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://localhost:8080';

export const options = {
  scenarios: { guests: { executor: 'constant-arrival-rate', rate: 20, duration: '20s', preAllocatedVUs: 12 } },
};

export default function () {
  check(http.get(`${BASE_URL}/rooms`), { listed: ({ status }) => status === 200 });
  const booking = JSON.stringify({ room: 1 + (__ITER % 200), guest: `guest-${__VU}` });
  check(http.post(`${BASE_URL}/bookings`, booking), { booked: ({ status }) => status === 201 });
}
