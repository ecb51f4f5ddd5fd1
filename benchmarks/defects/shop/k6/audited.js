import http from 'k6/http';
import { Counter } from 'k6/metrics';
import shop, { options as shopOptions } from './load.js';

const address = __ENV.BASE_URL || 'http://localhost:8080';
const chargedTwice = new Counter('orders_charged_twice');

export const options = {
  ...shopOptions,
  thresholds: { ...shopOptions.thresholds, orders_charged_twice: ['count==0'] },
};

export default function () {
  shop();
}

export function teardown() {
  const { charges, orders } = http.get(`${address}/audit`).json();
  chargedTwice.add(charges - orders);
}
