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
  const answer = await postWrite(endpoint, WRITE_HEADERS, encodeWriteRequest(series), signal).catch((error: Error) => {
    throw new Error(`${endpoint.shown} does not answer`, { cause: error });
  });
  if (answer.ok) return;
  const reason = answer.status < 400 ? `: ${(await answer.text()).slice(0, 300)}` : '';
  throw new Error(`${endpoint.shown} answered with ${answer.status}${reason}`);
}

/**
 * Follows one redirect if it keeps the method and the server, or only moves to HTTPS. Another might give the credentials
 * away, or end at a login page with a 200. Its answer gets a body that says where it leads.
 */
export async function postWrite(endpoint: Endpoint, own: object, body: Uint8Array, signal: AbortSignal) {
  const headers = { ...own, ...authorization(endpoint) };
  const request = { method: 'POST', redirect: 'manual', signal, headers, body: new Uint8Array(body) } as const;
  const { origin, host, hostname } = new URL(endpoint.url);
  const trusted = origin.startsWith('https:') ? [origin] : [origin, `https://${host}`, `https://${hostname}`];
  let answer = await fetch(endpoint.url, request);
  const first = targetOf(answer, endpoint.url);
  if (first && [307, 308].includes(answer.status) && trusted.includes(first.origin))
    answer = await fetch(first, request);
  const next = targetOf(answer, endpoint.url);
  if (next === null) return answer;
  return new Response(`it redirects to ${next.origin}${next.pathname}: pass that address`, { status: answer.status });
}

function targetOf({ status, headers }: Response, url: string): URL | null {
  return status >= 300 && status < 400 && headers.has('location') ? URL.parse(headers.get('location')!, url) : null;
}
