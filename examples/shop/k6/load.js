import { check, sleep } from 'k6';
import http from 'k6/http';
import { Counter } from 'k6/metrics';

const base = __ENV.BASE_URL || 'http://localhost:8080';
const isOk = (response) => response.status === 200;
const order = (id) => http.url`${base}/orders?id=${id}`;
const lost = new Counter('lost_orders');
const doubled = new Counter('doubled_orders');

export const options = {
  vus: 10,
  duration: '30s',
  thresholds: {
    http_req_failed: ['rate<0.01'],
    http_req_duration: ['p(95)<500'],
    lost_orders: ['count==0'],
    doubled_orders: ['count==0'],
  },
};

// Places orders, and returns the ids of those that the shop has accepted.
export function setup() {
  const ids = Array.from({ length: 20 }, (_, number) => `${Date.now()}-${number}`);
  return ids.filter((id) => isOk(http.post(order(id))));
}

export default function () {
  check(http.get(`${base}/products`), { 'products are listed': isOk });
  check(http.post(`${base}/cart?user=${__VU}&product=${1 + (__ITER % 3)}`), { 'a product is added': isOk });
  check(http.get(`${base}/cart?user=${__VU}`), { 'the cart is shown': isOk });
  sleep(0.25 + Math.random() / 2);
}

// Was all that the shop accepted done, and done once?
export function teardown(accepted) {
  for (const id of accepted) {
    const rows = http.get(order(id)).json().length;
    lost.add(rows === 0 ? 1 : 0);
    doubled.add(rows > 1 ? 1 : 0);
  }
}
