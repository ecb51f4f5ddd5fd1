/** How the checkers read a node: an answer in time, or an error that says what came instead; and lists page by page. */
import { withTimeLimit } from '../../basics/time_limit.ts';

const ANSWER_MS_MAX = 5000;
/** `</api/kv?limit=1000&after=…>; rel="next"` */
const NEXT = /<([^>]+)>; rel="next"/;

/** @throws for any answer that is not 2xx, and for none within five seconds */
export async function ask(url: string, signal: AbortSignal): Promise<Response> {
  const response = await fetch(url, { signal: withTimeLimit(signal, ANSWER_MS_MAX) });
  if (response.ok) return response;
  throw new Error(`GET ${url} was answered with ${response.status}: ${(await response.text()).slice(0, 200)}`);
}

/** The pages of a list, each of which names the next one in its `Link` header (RFC 8288). @param path of the first one */
export async function* pages(nodeUrl: string, path: string, signal: AbortSignal): AsyncGenerator<Response> {
  let next: string | undefined = path;
  while (next !== undefined) {
    const response: Response = await ask(nodeUrl + next, signal);
    yield response;
    next = NEXT.exec(response.headers.get('link') ?? '')?.[1];
  }
}
