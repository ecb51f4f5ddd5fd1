import { check, sleep } from 'k6';
import http from 'k6/http';

export const options = {
  stages: [
    { duration: '10s', target: 20 },
    { duration: '10s', target: 20 },
  ],
  thresholds: {
    'http_req_duration{name:total}': ['p(90)<450'],
    http_req_failed: ['rate<0.01'],
  },
};

const cart = JSON.stringify({ country: 'DE', cents: [1299, 450] });
const params = { headers: { 'Content-Type': 'application/json' }, tags: { name: 'total' } };

export default function () {
  const response = http.post(`${__ENV.BASE_URL || 'http://localhost:8000'}/totals`, cart, params);
  check(response, { 'includes the tax': (r) => r.status === 200 && r.json('cents') === 2081 });
  sleep(0.5);
}
