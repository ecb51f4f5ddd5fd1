export const base = __ENV.BASE_URL || JSON.parse(__ENV.GAMEDAY_LOAD).targets[0];

export const paced = (rate, exec) => ({
  executor: 'constant-arrival-rate',
  rate,
  duration: __ENV.SHOP_DURATION || '8s',
  preAllocatedVUs: 20,
  exec,
});
