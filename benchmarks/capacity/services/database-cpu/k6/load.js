import { check, sleep } from 'k6';
import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://localhost:3000';

export const options = { vus: 4, duration: '20s' };

export default function () {
  const id = 1 + Math.floor(Math.random() * 50);
  const [shop, revenue] = http.batch([
    ['GET', `${BASE_URL}/shops/${id}`, null, { tags: { name: 'shop' } }],
    ['GET', `${BASE_URL}/shops/${id}/revenue`, null, { tags: { name: 'revenue' } }],
  ]);
  check(shop, { 'shop is found': (r) => r.status === 200 });
  check(revenue, { 'revenue is shown': (r) => r.status === 200 });
  sleep(1 + Math.random());
}
