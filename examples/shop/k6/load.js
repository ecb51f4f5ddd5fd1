import { check, sleep } from 'k6';
import http from 'k6/http';

const base = __ENV.BASE_URL || 'http://localhost:8080';
const isOk = (response) => response.status === 200;

export const options = {
  vus: 10,
  duration: '30s',
  thresholds: { http_req_failed: ['rate<0.01'], http_req_duration: ['p(95)<500'] },
};

export default function () {
  check(http.get(`${base}/products`), { 'products are listed': isOk });
  check(http.post(`${base}/cart?user=${__VU}&product=${1 + (__ITER % 3)}`), { 'a product is added': isOk });
  check(http.get(`${base}/cart?user=${__VU}`), { 'the cart is shown': isOk });
  sleep(0.25 + Math.random() / 2);
}
