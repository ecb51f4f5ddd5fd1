/** Sends samples to a user's receiver, with its credentials. */
import { WRITE_HEADERS } from './api.ts';
import { authorization, type Endpoint } from './endpoint.ts';
import type { WrittenSeries } from './remote_write.ts';

/** Sends the series by remote write, in one request. */
export async function sendSeries(
  endpoint: Endpoint,
  series: readonly WrittenSeries[],
  signal = AbortSignal.timeout(10_000),
): Promise<void> {
  if (series.length === 0) return;
  const { encodeWriteRequest } = await import('./remote_write.ts');
  const { ok, status } = await postWrite(endpoint, WRITE_HEADERS, encodeWriteRequest(series), signal).catch(
    (error: Error) => {
      throw new Error(`${endpoint.shown} does not answer`, { cause: error });
    },
  );
  if (!ok) throw new Error(`${endpoint.shown} answered with ${status}`);
}

/** Follows one redirect if it keeps the method and the host, such as one to HTTPS. Another might end at a login page with a 200. */
export async function postWrite(endpoint: Endpoint, own: object, body: Uint8Array, signal: AbortSignal) {
  const headers = { ...own, ...authorization(endpoint) };
  const request = { method: 'POST', redirect: 'manual', signal, headers, body: new Uint8Array(body) } as const;
  const answer = await fetch(endpoint.url, request);
  const next = [307, 308].includes(answer.status)
    ? URL.parse(answer.headers.get('location') ?? '', endpoint.url)
    : null;
  return next?.hostname === new URL(endpoint.url).hostname ? fetch(next, request) : answer;
}
