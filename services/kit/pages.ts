/** The manifests read a node's state for the checkers with these functions. */
import { withTimeLimit } from '../../basics/time_limit.ts';

const ANSWER_MS_MAX = 5000;
/** Matches `</api/kv?limit=1000&after=…>; rel="next"` */
const NEXT = /<([^>]+)>; rel="next"/;

/** Sends a GET. Throws unless a 2xx response arrives in time. */
export async function ask(url: string, signal: AbortSignal, withinMs = ANSWER_MS_MAX): Promise<Response> {
  const response = await fetch(url, { signal: withTimeLimit(signal, withinMs) });
  if (response.ok) return response;
  throw new Error(`GET ${url} was answered with ${response.status}: ${(await response.text()).slice(0, 200)}`);
}

/** Yields the pages of a list, starting at `path`. Each page names the next in its `Link` header (RFC 8288). */
export async function* pages(
  nodeUrl: string,
  path: string,
  signal: AbortSignal,
  withinMs?: number,
): AsyncGenerator<Response> {
  let next: string | undefined = path;
  while (next !== undefined) {
    const response: Response = await ask(nodeUrl + next, signal, withinMs);
    yield response;
    next = NEXT.exec(response.headers.get('link') ?? '')?.[1];
  }
}
