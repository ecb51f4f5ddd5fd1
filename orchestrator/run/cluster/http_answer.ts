import { get } from 'node:http';
import { get as getSecurely } from 'node:https';

/**
 * Status of a GET, or why there was no answer. No connection is kept and no proxy is used: what is asked is
 * whether this node, now, answers a client that knows nothing of it.
 */
export async function httpAnswer(url: string, timeoutMs: number, signal?: AbortSignal): Promise<number | Error> {
  const deadline = AbortSignal.timeout(timeoutMs);
  const ask = url.startsWith('https:') ? getSecurely : get;
  return new Promise((resolve) => {
    const request = ask(
      url,
      { agent: false, signal: signal ? AbortSignal.any([signal, deadline]) : deadline },
      (response) => {
        response.resume();
        response.once('end', () => resolve(response.statusCode!));
        response.once('error', resolve);
      },
    );
    request.once('error', resolve);
  });
}

export function isSuccess(answer: number | Error): boolean {
  return typeof answer === 'number' && answer >= 200 && answer < 300;
}
