import { check, sleep } from 'k6';
import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://localhost:8080';

export const options = {
  stages: [
    { duration: '5s', target: 10 },
    { duration: '15s', target: 10 },
    { duration: '5s', target: 0 },
  ],
  thresholds: {
    http_req_duration: ['p(95)<600'],
    http_req_failed: ['rate<0.01'],
  },
};

export default function () {
  const order = JSON.stringify({ sku: `sku-${__VU}`, quantity: 1 + (__ITER % 3) });
  const response = http.post(`${BASE_URL}/orders`, order, { headers: { 'Content-Type': 'application/json' } });
  check(response, { 'order is created': (r) => r.status === 201 });
  sleep(1);
}
