import { check, group, sleep } from 'k6';
import http from 'k6/http';

const API_URL = __ENV.API_URL || 'http://localhost:3000';

export const options = {
  vus: 5,
  duration: '20s',
  thresholds: {
    http_req_duration: ['p(95)<400'],
    checks: ['rate>0.99'],
  },
};

export function setup() {
  const headers = { 'Content-Type': 'application/json' };
  return { token: http.post(`${API_URL}/login`, JSON.stringify({ user: 'demo' }), { headers }).json('token') };
}

export default function ({ token }) {
  const get = (path, name) => {
    const response = http.get(API_URL + path, { headers: { Authorization: `Bearer ${token}` }, tags: { name } });
    check(response, { [`${name} is 200`]: (r) => r.status === 200 });
  };
  const id = Math.floor(Math.random() * 20);
  group('download', () => get(`/invoices/${id}/pdf`, 'pdf'));
  sleep(0.5);
  group('browse', () => {
    get('/invoices', 'list');
    get(`/invoices/${id}`, 'detail');
  });
  sleep(0.5);
}
