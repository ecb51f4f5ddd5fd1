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
  const { ok, status } = await fetch(endpoint.url, {
    method: 'POST',
    redirect: 'manual',
    signal,
    headers: { ...WRITE_HEADERS, ...authorization(endpoint) },
    body: new Uint8Array(encodeWriteRequest(series)),
  }).catch((error: Error) => {
    throw new Error(`${endpoint.shown} does not answer`, { cause: error });
  });
  if (!ok) throw new Error(`${endpoint.shown} answered with ${status}`);
}
