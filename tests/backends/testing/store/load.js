import http from 'k6/http';
import { Counter } from 'k6/metrics';

const address = __ENV.BASE_URL || 'http://store:3000';
const stale = new Counter('stale_answers');

export const options = {
  scenarios: {
    reads: { executor: 'constant-arrival-rate', rate: 15, duration: __ENV.DURATION, preAllocatedVUs: 45 },
  },
  thresholds: { stale_answers: ['count==0'] },
};

export default function () {
  stale.add(http.get(`${address}/value`, { timeout: '2s' }).body === 'stale' ? 1 : 0);
}
