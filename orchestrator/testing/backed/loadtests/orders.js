import http from 'k6/http';

const { targets } = JSON.parse(__ENV.GAMEDAY_LOAD);

export const options = {
  scenarios: { orders: { executor: 'constant-arrival-rate', rate: 20, duration: '10m', preAllocatedVUs: 60 } },
};

export default function () {
  http.get(`${targets[0]}/orders`);
}
