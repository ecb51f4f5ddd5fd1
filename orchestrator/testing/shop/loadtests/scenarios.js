import { check } from 'k6';
import http from 'k6/http';
import { base, paced } from './shop.js';

const [node] = JSON.parse(__ENV.GAMEDAY_LOAD).targets;

export const options = { scenarios: { health: paced(7, 'health'), checkout: paced(3, 'checkout') } };

export function health() {
  http.get(`${node}/ready`);
}

export function checkout() {
  check(http.post(`${base}/checkout`, '{}'), { 'it is fine': ({ body }) => body === 'fine' });
}
