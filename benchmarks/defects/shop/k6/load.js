import { check } from 'k6';
import http from 'k6/http';

const address = __ENV.BASE_URL || 'http://localhost:8080';

export const options = {
  scenarios: { shop: { executor: 'constant-arrival-rate', rate: 10, duration: '150s', preAllocatedVUs: 60 } },
  thresholds: { http_req_failed: ['rate<0.01'], http_req_duration: ['p(95)<1000'] },
};

export default function () {
  const product = 1 + Math.floor(Math.random() * 100000);
  check(http.get(http.url`${address}/products/${product}`), { 'product shown': ({ status }) => status === 200 });
  check(http.post(`${address}/orders`, `${product}`), { 'order accepted': ({ status }) => status === 200 });
}
