/**
 * The proxy through which the run's Prometheus scrapes. It reads its routes from the standard input, and refuses every
 * address that it was not given. It prints its URL, and then a line of JSON for each missed scrape.
 */
import { createServer, type IncomingMessage } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { json } from 'node:stream/consumers';
import { jsonOrUndefined } from '../../../../basics/or_undefined.ts';
import { Exchange, type Failure, HEAD_BYTES_MAX, refuse, reset } from './exchange.ts';
import { type News, Patience, type Route, type Surroundings } from './patience.ts';

/** The key of a route is the `host:port` that Prometheus asks for. */
export type Routes = ReadonlyMap<string, Route>;

/** In this header Prometheus says how long it waits. Exporters such as blackbox give up shortly before. */
const TIMEOUT_HEADER = 'x-prometheus-scrape-timeout-seconds';

const routes: Routes = new Map((await json(process.stdin)) as [string, Route][]);
/** Scrapes count as one target if their requests have the same head, which is the key. */
const targets = new Map<string, Patience>();
const around: Surroundings = {
  news: () => jsonOrUndefined<News>(process.argv[2]!),
  onMissed: (missed) => process.stdout.write(`${JSON.stringify(missed)}\n`),
};

function routeOf(address: string): Route | undefined {
  return routes.get(address) ?? around.news()?.routes?.[address];
}

/** Connects to the server that answered last, or else to the next one that runs, as a client of Docker's DNS would. */
async function reach(address: string, signal: AbortSignal): Promise<Socket> {
  const places = routeOf(address.toLowerCase())?.places;
  if (places === undefined) throw Object.assign(new Error('Not A Target Of This Run'), { status: 403 });
  for (const place of [...places]) {
    const socket = connect({ ...place, signal });
    const isOpen = await new Promise((resolve) => {
      socket.once('connect', () => resolve(true));
      socket.on('error', () => resolve(false));
    });
    if (!isOpen) continue;
    places.sort((a, b) => Number(b === place) - Number(a === place));
    return socket;
  }
  throw new Error('Nothing Answers At This Port');
}

async function forward(request: IncomingMessage): Promise<void> {
  const url = new URL(request.url!);
  const address = `${url.hostname}:${url.port || 80}`;
  const scrapeMs = 1000 * Number(request.headers[TIMEOUT_HEADER]);
  const timeoutMs = scrapeMs > 0 ? routeOf(address)?.timeoutMs : undefined;
  const head = headOf(request, timeoutMs);
  const send = async (signal: AbortSignal) => {
    const target = await reach(address, signal);
    target.write(head, 'latin1');
    request.pipe(target, { end: false });
    return target;
  };
  const ask = () => new Exchange(send, timeoutMs);
  if (timeoutMs === undefined) return ask().serve(request.socket);
  await targets
    .getOrInsertComputed(head, () => new Patience(url, address, around))
    .serve(request.socket, scrapeMs, ask);
}

/** Returns the head that the team's Prometheus would send. `URL` is of no use here, since it normalises the path. */
function headOf({ method, url, rawHeaders }: IncomingMessage, timeoutMs: number | undefined): string {
  const path = url!.replace(/^\w+:\/\/[^/?]*\/?/, '/');
  const headers = rawHeaders.map((text, index) => {
    if (index % 2 === 0) return `${text}: `;
    return `${timeoutMs && rawHeaders[index - 1]!.toLowerCase() === TIMEOUT_HEADER ? timeoutMs / 1000 : text}\r\n`;
  });
  return `${method} ${path} HTTP/1.1\r\n${headers.join('')}\r\n`;
}

/** Carries a connection with TLS, which Prometheus itself verifies. No other scrape can take it over. */
async function tunnel({ url, socket: client }: IncomingMessage): Promise<void> {
  const aborter = new AbortController();
  client.once('close', () => aborter.abort());
  const target = await reach(url!, aborter.signal);
  client.write('HTTP/1.1 200 OK\r\n\r\n');
  client.pipe(target).pipe(client);
  // The client's last bytes must still be read, or its end would go unnoticed.
  target.once('close', () => client.unpipe(target).resume());
  target.once('error', () => reset(client));
}

function serve(request: IncomingMessage): void {
  const client = request.socket;
  client.on('error', () => client.destroy());
  (request.method === 'CONNECT' ? tunnel(request) : forward(request)).catch((error: Failure) => refuse(client, error));
}

const server = createServer({ maxHeaderSize: HEAD_BYTES_MAX }, serve).on('connect', serve);
server.listen(0, '127.0.0.1', () =>
  process.stdout.write(`http://127.0.0.1:${(server.address() as AddressInfo).port}\n`),
);
