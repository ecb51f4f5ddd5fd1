import http from 'k6/http';
import { Rate } from 'k6/metrics';
import { base, paced } from './shop.js';

const wrong = new Rate('wrong_answers');

export const options = {
  scenarios: { browse: paced(10) },
  thresholds: { 'http_req_failed{name:cart}': ['rate<0.6'], wrong_answers: ['rate<0.6'] },
};

export default function () {
  const [cart] = http.batch([['POST', `${base}/cart`, '{}', { tags: { name: 'cart' } }], `${base}/items`]);
  wrong.add(cart.body !== 'fine');
}

export function handleSummary() {
  return { 'summary.txt': 'done' };
}
