import http from 'k6/http';

const BASE_URL = __ENV.BASE_URL || 'http://localhost:8080';

export const options = {
  scenarios: {
    gallery: {
      executor: 'ramping-arrival-rate',
      startRate: 2,
      preAllocatedVUs: 10,
      stages: [
        { duration: '5s', target: 8 },
        { duration: '15s', target: 8 },
      ],
    },
  },
  thresholds: {
    http_req_duration: ['p(95)<400'],
    http_req_failed: ['rate<0.02'],
  },
};

export default function () {
  http.get(http.url`${BASE_URL}/thumbnails/${Math.floor(Math.random() * 1000)}.jpg`);
}
