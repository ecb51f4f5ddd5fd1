import { check } from 'k6';
import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://shop.example.com';

export const options = {
  // Each order comes from another customer.
  noVUConnectionReuse: true,
  scenarios: {
    orders: { executor: 'constant-arrival-rate', rate: 10, duration: '30s', preAllocatedVUs: 20, maxVUs: 100 },
  },
  thresholds: { http_req_failed: ['rate<0.01'] },
};

export default function () {
  const placed = http.post(`${BASE_URL}/orders`, JSON.stringify({ item: 'tea' }), { timeout: '5s' });
  if (!check(placed, { 'the order is taken': ({ status }) => status === 201 })) return;
  const read = http.get(http.url`${BASE_URL}/orders/${placed.json('id')}`, { timeout: '5s' });
  check(read, { 'the order is there': ({ status }) => status === 200 });
}
