import { check, sleep } from 'k6';
import http from 'k6/http';

export const options = { vus: 3, duration: '20s' };

const countries = ['DE', 'FR', 'US'];

export default function () {
  const country = countries[Math.floor(Math.random() * countries.length)];
  const response = http.get(`${__ENV.BASE_URL || 'http://localhost:8000'}/quotes/${country}?kg=2`);
  check(response, { 'status is 200': (r) => r.status === 200 });
  sleep(1 + Math.random());
}
