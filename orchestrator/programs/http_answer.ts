import { get } from 'node:http';
import { get as getSecurely, type RequestOptions } from 'node:https';
import { finalStatusLine } from '../../basics/status_line.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';

/** The status line is looked for in this many bytes. */
const START_BYTES = 65_536;

/**
 * Returns the status of a GET, or the error. It uses a new connection and no proxy, to test whether the node answers a
 * new client right now. If Node cannot parse a response, its status line counts, since k6 and Prometheus accept more than Node.
 */
export async function httpAnswer(
  url: string,
  timeoutMs: number,
  signal?: AbortSignal,
  options: RequestOptions = {},
): Promise<number | Error> {
  const ask = url.startsWith('https:') ? getSecurely : get;
  return new Promise((resolve) => {
    let start = Buffer.alloc(0);
    const keepStart = (chunk: Buffer) => {
      if (start.length < START_BYTES) start = Buffer.concat([start, chunk]);
    };
    const onError = (error: NodeJS.ErrnoException) => {
      const isOfParser = String(error.code).startsWith('HPE_');
      resolve(isOfParser ? (finalStatusLine(start)?.status ?? error) : error);
    };
    const settings = { ...options, agent: false, insecureHTTPParser: true, signal: withTimeLimit(signal, timeoutMs) };
    const request = ask(url, settings, (response) => {
      response.resume();
      response.once('end', () => resolve(response.statusCode!));
      response.once('error', onError);
    });
    request.once('socket', (socket) => socket.prependListener('data', keepStart));
    request.on('error', onError);
  });
}

export function isSuccess(answer: number | Error): boolean {
  return typeof answer === 'number' && answer >= 200 && answer < 300;
}
