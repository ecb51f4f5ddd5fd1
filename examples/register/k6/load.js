// Writes a register and reads it, ten times a second.
import { check } from 'k6';
import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://localhost:8080';

export const options = {
  scenarios: { users: { executor: 'constant-arrival-rate', rate: 10, duration: '30s', preAllocatedVUs: 10 } },
  thresholds: { http_req_failed: ['rate<0.25'] },
};

export default function () {
  const url = `${BASE_URL}/registers/user-${__VU}`;
  check(http.put(url, `visit-${__ITER}`), { written: ({ status }) => status === 200 });
  check(http.get(url), { read: ({ status }) => status === 200 });
}
