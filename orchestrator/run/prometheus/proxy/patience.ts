/**
 * Gives a page more time than its scrape has, which Prometheus limits to the interval. The request stays open, and a later
 * scrape gets its response. A scrape in between must not fail, since that would end the target's series. It gets the last
 * page with the time at which Prometheus has stored it, and so adds no sample. See docs/adr/0019-the-teams-scrape-timeout.md.
 */
import { once } from 'node:events';
import { get } from 'node:http';
import type { Socket } from 'node:net';
import { json } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import type { MissedScrapes } from '../../../model/scrape_targets.ts';
import type { ScrapeTarget } from '../../../programs/prometheus/api.ts';
import type { Exchange, Page } from './exchange.ts';
import { stamped } from './stamp.ts';

/** After these shares of a scrape's time, the last page is prepared and sent. Prometheus needs the rest to read it. */
const PREPARED_SHARE = 0.4;
const SENT_SHARE = 0.75;

export interface Route {
  /** Where the servers that have this name listen. */
  readonly places: { readonly host: string; readonly port: number }[];
  /** How long a page may take. Without it, a request ends with its scrape. */
  readonly timeoutMs?: number | undefined;
}

/** What the orchestrator tells the proxy while it runs. */
export interface News {
  readonly prometheusUrl: string;
  /** The addresses whose members Gameday has paused, stopped or cut off. They cannot answer, so nobody waits for them. */
  readonly halted: readonly string[];
  /** For each address that was halted, when it was last back, in epoch milliseconds. */
  readonly backAt: Readonly<Record<string, number>>;
  /** The routes to pods, whose addresses change during a run. */
  readonly routes?: Readonly<Record<string, Route>>;
}

export interface Surroundings {
  news(): News | undefined;
  /** Is called for each scrape that got no new page, with the time from the last page to the next scrape. */
  onMissed(missed: MissedScrapes): void;
}

interface Repetition extends Omit<MissedScrapes, 'to'> {
  readonly response: Buffer;
}

/** The scrapes of one target. */
export class Patience {
  readonly #url: URL;
  readonly #address: string;
  readonly #around: Surroundings;
  /** The request that no scrape waits for at present. */
  #open: { readonly exchange: Exchange; readonly expiry: NodeJS.Timeout } | undefined;
  /** Absent while the target is down. */
  #last: { readonly page: Page; readonly askedAt: number; repetition?: Promise<Repetition | undefined> } | undefined;

  constructor(url: URL, address: string, around: Surroundings) {
    this.#url = url;
    this.#address = address;
    this.#around = around;
  }

  /** Answers a scrape that has `scrapeMs`. */
  async serve(client: Socket, scrapeMs: number, ask: () => Exchange): Promise<void> {
    const askedAt = Date.now();
    const exchange = this.#takeOpen() ?? ask();
    const until = (share: number) =>
      Promise.race([exchange.outcome, delay(Math.max(0, askedAt + share * scrapeMs - Date.now()))]);
    const repetition = (await until(PREPARED_SHARE)) ? undefined : this.#repetition();
    const outcome = await until(SENT_SHARE);
    if (outcome !== undefined) {
      this.#last = outcome.page && { page: outcome.page, askedAt };
      return exchange.serve(client);
    }
    this.#keep(exchange, scrapeMs);
    const repeated = this.#around.news()?.halted.includes(this.#address) ? undefined : await repetition;
    if (repeated === undefined) {
      // The scrape times out, and the target is down until it answers.
      this.#last = undefined;
      return;
    }
    const { response, ...missed } = repeated;
    client.end(response);
    this.#around.onMissed({ ...missed, to: askedAt + scrapeMs });
  }

  /** Hands over the open request, unless the member has come back since it began. A fault may have lost it without a reset. */
  #takeOpen(): Exchange | undefined {
    if (this.#open === undefined) return undefined;
    const { exchange, expiry } = this.#open;
    clearTimeout(expiry);
    this.#open = undefined;
    if (exchange.startedAt >= (this.#around.news()?.backAt[this.#address] ?? 0)) return exchange;
    exchange.close();
    return undefined;
  }

  /** Keeps the request for the next scrape. A much later one would give the page a wrong time. */
  #keep(exchange: Exchange, scrapeMs: number): void {
    const drop = () => {
      clearTimeout(this.#open?.expiry);
      this.#open?.exchange.close();
      this.#open = undefined;
    };
    drop();
    this.#open = { exchange, expiry: setTimeout(drop, scrapeMs) };
  }

  #repetition(): Promise<Repetition | undefined> | undefined {
    const last = this.#last;
    if (last === undefined) return undefined;
    last.repetition ??= this.#repeat(last.page, last.askedAt).catch(() => undefined);
    return last.repetition;
  }

  /** Only Prometheus knows the exact time of the last scrape, which began just before it arrived here. */
  async #repeat(page: Page, askedAt: number): Promise<Repetition | undefined> {
    const [answer] = await once(get(`${this.#around.news()!.prometheusUrl}/api/v1/targets?state=active`), 'response');
    const { data } = (await json(answer)) as { data: { activeTargets: (ScrapeTarget & { lastScrape: string })[] } };
    const ofHost = data.activeTargets
      .map((target) => ({ ...target, url: new URL(target.scrapeUrl), from: Date.parse(target.lastScrape) }))
      .filter(({ url }) => url.host === this.#url.host)
      .sort((a, b) => b.from - a.from);
    const same = ofHost.filter(({ url }) => url.href === this.#url.href);
    // Two jobs that ask for the same page cannot be told apart. After a redirect, no target has the request's URL.
    const target = same.length > 1 ? undefined : (same[0] ?? ofHost.find(({ from }) => from <= askedAt));
    if (target?.health !== 'up') return undefined;
    const body = stamped(page, target.from);
    const type = page.headers['content-type'];
    const head = `HTTP/1.1 200 OK\r\nConnection: close\r\n${type ? `Content-Type: ${type}\r\n` : ''}Content-Length: ${body.length}\r\n\r\n`;
    const { job = '', instance = '' } = target.labels;
    return { job, instance, from: target.from, response: Buffer.concat([Buffer.from(head, 'latin1'), body]) };
  }
}
