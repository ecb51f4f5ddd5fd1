/** Decide: how one value is written and read. `steady.ts` takes care of retries, failover, metrics and the history. */
import http from 'k6/http';
import type { RegisterClient } from '../.gameday/k6/register.ts';

/** k6 tags the metrics with this name. With the URL there would be one series for each key. */
const tags = { name: '/registers/:key' };

export const client: RegisterClient = {
  write({ url, key, value, timeout }) {
    return reply(http.put(`${url}/registers/${key}`, value, { timeout, tags }));
  },

  read({ url, key, timeout }) {
    const response = http.get(`${url}/registers/${key}`, { timeout, tags, responseType: 'text' });
    return { ...reply(response), value: response.status === 200 ? response.body : null };
  },
};

interface Answer {
  readonly status: number;
  readonly error_code: number;
  readonly remote_ip: string;
  readonly url: string;
  readonly request: { readonly url: string };
  readonly timings: { readonly blocked: number; readonly connecting: number; readonly duration: number };
}

/**
 * Reports a response to Gameday. 2xx means success and 404 that the key does not exist. After a 5xx, or status 0 for no
 * response, another node is tried.
 */
function reply({ status, error_code: errorCode, remote_ip: address, url, request, timings }: Answer) {
  // `blocked` includes `connecting`, but is 0 if there never was a connection.
  const seconds = (Math.max(timings.blocked, timings.connecting) + timings.duration) / 1000;
  // k6 follows redirects, and may send a request again when its connection breaks. It reports only the last try.
  const isResent = url !== request.url || (status === 0 && address !== '');
  return { status, errorCode, seconds, isResent };
}
