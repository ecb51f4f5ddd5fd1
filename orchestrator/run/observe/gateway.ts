/** A read-only proxy in front of a Prometheus. Its address stays the same when the Prometheus behind it is replaced. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { refusalOf } from '../../programs/loopback.ts';

export interface Upstream {
  readonly url: string;
  /** The value of the header `Authorization`, if that Prometheus wants one. */
  readonly authorization?: string;
}

/** Routes that only read, also with POST, which carries long queries. */
const QUERIES = /^\/api\/v1\/(query|query_range|query_exemplars|format_query|parse_query|series|labels|read)$/;
/** The other read-only routes, of the API and of Prometheus' own web page. */
const PAGES = [
  /^\/api\/v1\/label\/[\w:]+\/values$/,
  /^\/api\/v1\/(metadata|rules|alerts|targets|features|status\/(buildinfo|tsdb|walreplay))$/,
  /^\/(-\/ready|-\/healthy|federate|query|graph|favicon\.svg|assets\/[\w-]+(\.\w+)+)?$/,
];
/** Without `content-length`, the body of a POST is sent in chunks. */
const FORWARDED_HEADERS = ['accept', 'accept-encoding', 'content-encoding', 'content-type'];

export class PrometheusGateway {
  readonly #server = createServer((asked, response) => this.#answer(asked, response));
  /** The Prometheus to which requests are forwarded. Without one, every query gets an error. */
  upstream: Upstream | undefined;

  /** Listens on a free loopback port, and resolves with the URL. */
  async start(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }

  #answer(asked: IncomingMessage, response: ServerResponse): void {
    const refusal = refusalOf(asked.headers);
    if (refusal !== undefined) refuse(response, refusal.status, refusal.message);
    else if (!onlyReads(asked)) refuse(response, 403, 'this Prometheus is read-only, and answers queries only');
    else if (this.upstream === undefined) refuse(response, 503, 'the run is starting or being judged: try again soon');
    else forward(asked, response, this.upstream);
  }
}

function onlyReads({ method, url = '' }: IncomingMessage): boolean {
  const [path = ''] = url.split('?', 1);
  if (method === 'POST') return QUERIES.test(path);
  return (method === 'GET' || method === 'HEAD') && [QUERIES, ...PAGES].some((route) => route.test(path));
}

function forward(asked: IncomingMessage, response: ServerResponse, { url, authorization }: Upstream): void {
  const headers = Object.fromEntries(
    Object.entries(asked.headers).filter(([name]) => FORWARDED_HEADERS.includes(name)),
  );
  if (authorization !== undefined) headers.authorization = authorization;
  const sent = request(url, { method: asked.method, path: asked.url, headers, agent: false }, (answer) => {
    const { connection: _, ...answered } = answer.headers;
    pipeline(answer, response.writeHead(answer.statusCode!, answered), () => undefined);
  });
  sent.on('error', (error) => {
    if (response.headersSent) response.destroy();
    else refuse(response, 502, `Prometheus does not answer: ${error.message}`);
  });
  // Prometheus gives up a query when its client has gone.
  response.once('close', () => sent.destroy());
  if (asked.method === 'POST') asked.pipe(sent);
  else sent.end();
}

/** Answers in the form of Prometheus' errors, which Grafana shows on the panel. */
function refuse(response: ServerResponse, status: number, error: string): void {
  const errorType = status < 500 ? 'bad_data' : 'unavailable';
  response.writeHead(status, { 'content-type': 'application/json', 'x-content-type-options': 'nosniff' });
  response.end(JSON.stringify({ status: 'error', errorType, error }));
}
