/** Serves the report of a running test on loopback. It is rendered only on request. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';

/** A page is cached at least this long, and ten times as long as it took to render, so that watching does not load the machine. */
const FRESH_MS_MIN = 5000;
const FRESH_FACTOR = 10;
/** The page counts as open for this long after a request. An open page polls every second (`report/browser/live.ts`). */
const WATCHED_MS = 2500;

interface Page {
  readonly text: string;
  /** Increases with each rendering. */
  readonly version: number;
}

export class LivePage {
  readonly #server: Server = createServer((request, response) => void this.#answer(request, response));
  readonly #render: (version: number) => Promise<string | undefined>;
  #page: Promise<Page | undefined> = Promise.resolve(undefined);
  #final: Page | undefined;
  #staleAt = 0;
  #askedAt = Number.NEGATIVE_INFINITY;

  /** @param render resolves with undefined to keep the previous page */
  constructor(render: (version: number) => Promise<string | undefined>) {
    this.#render = render;
  }

  /** Starts the server, and resolves with its URL. */
  async start(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  /** A page that is open gets the final report before the server ends. */
  async stop(report?: () => Promise<string | undefined>): Promise<void> {
    const text = performance.now() - this.#askedAt < WATCHED_MS ? await report?.() : undefined;
    if (text !== undefined) {
      this.#final = { text, version: 0 };
      await delay(WATCHED_MS);
    }
    this.#server.close().closeAllConnections();
  }

  async #answer({ url, headers }: IncomingMessage, response: ServerResponse): Promise<unknown> {
    // A page elsewhere that resolves its own name to 127.0.0.1 must not read the run.
    if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? '')) return response.writeHead(421).end();
    if (url !== '/' && url !== '/version') return response.writeHead(404).end();
    const page = this.#final ?? (await this.#current());
    this.#askedAt = performance.now();
    if (page === undefined) return response.writeHead(503, { refresh: '1' }).end('The page is not ready yet.\n');
    response.writeHead(200, {
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      'x-frame-options': 'DENY',
    });
    return response.end(url === '/' ? page.text : String(page.version));
  }

  #current(): Promise<Page | undefined> {
    const startedAt = performance.now();
    if (startedAt < this.#staleAt) return this.#page;
    this.#staleAt = Number.POSITIVE_INFINITY;
    this.#page = this.#page.then(async (before) => {
      const version = (before?.version ?? 0) + 1;
      const text = await this.#render(version).catch(() => undefined);
      this.#staleAt = startedAt + Math.max(FRESH_MS_MIN, FRESH_FACTOR * (performance.now() - startedAt));
      return text === undefined ? before : { text, version };
    });
    return this.#page;
  }
}
