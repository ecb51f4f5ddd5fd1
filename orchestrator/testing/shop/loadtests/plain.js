import http from 'k6/http';
import { base, paced } from './shop.js';

export const options = { scenarios: { browse: paced(10) } };

export default function () {
  http.get(`${base}/items/${__ITER}`);
}
