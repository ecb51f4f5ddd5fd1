import { get } from 'node:http';
import { get as getSecurely, type RequestOptions } from 'node:https';
import { withTimeLimit } from '../../basics/time_limit.ts';

/**
 * Returns the status of a GET, or the error. It uses a new connection and no proxy, to test whether the node answers a
 * new client right now.
 */
export async function httpAnswer(
  url: string,
  timeoutMs: number,
  signal?: AbortSignal,
  options: RequestOptions = {},
): Promise<number | Error> {
  const ask = url.startsWith('https:') ? getSecurely : get;
  return new Promise((resolve) => {
    const request = ask(url, { ...options, agent: false, signal: withTimeLimit(signal, timeoutMs) }, (response) => {
      response.resume();
      response.once('end', () => resolve(response.statusCode!));
      response.once('error', resolve);
    });
    request.once('error', resolve);
  });
}

export function isSuccess(answer: number | Error): boolean {
  return typeof answer === 'number' && answer >= 200 && answer < 300;
}
