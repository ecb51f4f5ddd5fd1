/**
 * Serves the live page on loopback: the page itself, its state as server-sent events, and its charts as JSON. While no
 * page is open, it sends no query.
 */

import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { html } from '../../../basics/markup.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { decoded, findPage } from '../../inputs/pages.ts';
import { PROJECT_ROOT } from '../../inputs/project.ts';
import type { LiveCharts, LiveState } from '../../print/live_data.ts';
import { refusalOf } from '../../programs/loopback.ts';
import { loadRunbook } from '../runbooks.ts';
import { dashboardCharts, largeCharts } from './charts.ts';
import { type Content, loadContent, renderRunbookPage } from './content.ts';
import { RangeCache } from './range_cache.ts';
import { type Readings, takeReadings } from './readings.ts';
import { brokenState, liveState } from './state.ts';
import type { Monitoring, Subject } from './subject.ts';

const STATE_EVERY_MS = 1000;
/**
 * The wait between two readings is at least this many times as long as the last one took, so that watching does not
 * load the machine.
 */
const BACKOFF_FACTOR = 10;
/** The samples of a point have all arrived after this time and two scrapes. */
const SETTLED_MS = 8000;
const SPAN_MS_MAX = 31 * 24 * 3_600_000;
const HEADERS = { 'cache-control': 'no-store', 'x-frame-options': 'DENY', 'x-content-type-options': 'nosniff' };
/** The path of `runbook_base` in the alerts of a standing cluster. */
const DOCS = '/docs/';
const HTML = 'text/html; charset=utf-8';
const TEXT = 'text/plain; charset=utf-8';

export class LivePage {
  readonly #subject: Subject;
  readonly #server: Server = createServer((request, response) => {
    this.#answer(request, response).catch((error) => send(response, 503, TEXT, `${mask(messageOf(error))}\n`));
  });
  /** The event streams of the open pages. */
  readonly #viewers = new Set<ServerResponse>();
  #timer: NodeJS.Timeout | undefined;
  #content: Promise<Content> | undefined;
  #runbooks: ReadonlySet<string> = new Set();
  #alerts: Monitoring['alerts'] | undefined;
  #source: { readonly api: Monitoring['api']; readonly cache: RangeCache } | undefined;
  #readings: Readings = { nodes: [] };
  #reading: Promise<void> = Promise.resolve();
  #readAgainAt = 0;
  #report: { readonly text: string; readonly onSent: () => void } | undefined;

  constructor(subject: Subject) {
    this.#subject = subject;
  }

  /** Starts the server, and resolves with its URL. */
  async start(port = 0): Promise<string> {
    await once(this.#server.listen(port, '127.0.0.1'), 'listening');
    this.#timer = setInterval(() => this.#tick(), STATE_EVERY_MS);
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  /**
   * Sets the Prometheus that the page queries. Pass undefined before that Prometheus is stopped; the alerts seen so far
   * stay on the page.
   */
  monitor(monitoring: Monitoring | undefined): void {
    const settledMs = SETTLED_MS + 2 * this.#subject.scrapeIntervalMs;
    this.#source = monitoring && { api: monitoring.api, cache: new RangeCache(monitoring.api, settledMs) };
    this.#alerts = monitoring?.alerts ?? this.#alerts;
    this.publish();
  }

  /** Sends the present state to the open pages. Never throws: timers and the faults of a run call it. */
  publish(): void {
    if (this.#viewers.size === 0) return;
    let state: LiveState;
    try {
      state = this.#state();
    } catch (error) {
      state = brokenState(Date.now(), messageOf(error));
    }
    const message = `data: ${JSON.stringify(mask(state))}\n\n`;
    // A page that does not read, such as a frozen tab, skips states.
    for (const viewer of this.#viewers) if (!viewer.writableNeedDrain) viewer.write(message);
  }

  /** Stops the server. Open pages first get up to `waitMs` to fetch the report. */
  async stop(report?: () => Promise<string | undefined>, waitMs = 0): Promise<void> {
    clearInterval(this.#timer);
    const text = this.#viewers.size > 0 ? await report?.() : undefined;
    if (text !== undefined) {
      const allSent = new AbortController();
      let left = this.#viewers.size;
      const onSent = () => {
        left -= 1;
        if (left <= 0) allSent.abort();
      };
      const where = mask(this.#subject.whereIsReport ?? '');
      const notice = html`<p class="notice" role="status">The run has ended, so this address stops answering. ${where}</p>`;
      this.#report = { text: text.replace(/<body[^>]*>/, (tag) => tag + notice.text), onSent };
      for (const viewer of this.#viewers) viewer.write(`event: report\ndata: ${JSON.stringify(where)}\n\n`);
      await delay(waitMs, undefined, { signal: allSent.signal }).catch(() => undefined);
    }
    this.#server.close().closeAllConnections();
  }

  #state(): LiveState {
    return liveState({
      now: Date.now(),
      record: this.#subject.record?.(),
      whereIsReport: this.#subject.whereIsReport,
      faults: this.#subject.faults(),
      alerts: this.#alerts,
      isMonitored: this.#source !== undefined,
      readings: this.#readings,
      runbooks: this.#runbooks,
    });
  }

  #tick(): void {
    if (this.#viewers.size === 0) return;
    // Publish without waiting for the readings, so that a page learns when Prometheus hangs.
    this.publish();
    void this.#read();
  }

  /** Renews the readings unless they are fresh. Never rejects. */
  #read(): Promise<void> {
    const startedAt = performance.now();
    if (this.#source === undefined || startedAt < this.#readAgainAt) return this.#reading;
    this.#readAgainAt = Number.POSITIVE_INFINITY;
    const { traffic } = this.#readings;
    this.#reading = takeReadings(this.#source.api, this.#subject, traffic)
      .catch((): Readings => ({ traffic, nodes: [] }))
      .then((readings) => {
        const backoffMs = Math.min(BACKOFF_FACTOR * (performance.now() - startedAt), 5 * STATE_EVERY_MS);
        this.#readAgainAt = startedAt + Math.max(STATE_EVERY_MS / 2, backoffMs);
        this.#readings = readings;
        this.publish();
      });
    return this.#reading;
  }

  async #answer({ url = '/', headers }: IncomingMessage, response: ServerResponse): Promise<void> {
    const refusal = refusalOf(headers);
    if (refusal !== undefined) return send(response, refusal.status, TEXT, `${refusal.message}\n`);
    const [path = '', query] = url.split('?');
    if (path === '/ready') return send(response, 204);
    // The links of alerts to Grafana's dashboards lead here where there is no Grafana.
    if (path.startsWith('/d/')) return void response.writeHead(302, { location: '/' }).end();
    if (path === '/' && this.#report !== undefined)
      return send(response.once('close', this.#report.onSent), 200, HTML, this.#report.text);
    this.#content ??= loadContent(this.#subject);
    const content = await this.#content;
    this.#runbooks = new Set(content.runbooks.keys());
    if (path === '/') return send(response, 200, HTML, content.shell);
    if (path === '/events') return this.#stream(response);
    if (path === '/charts') return this.#charts(new URLSearchParams(query), content, response);
    if (path.startsWith(DOCS)) return this.#linkedPage(path.slice(DOCS.length), content, response);
    for (const [alert, markdown] of content.runbooks) {
      if (path === `/runbooks/${encodeURIComponent(alert)}`)
        return send(response, 200, HTML, renderRunbookPage(alert, markdown, content.assets));
    }
    send(response, 404);
  }

  /** Serves the page that an alert's `runbook_url` names. */
  async #linkedPage(path: string, { assets }: Content, response: ServerResponse): Promise<void> {
    const file = findPage(decoded(path), { root: PROJECT_ROOT, home: this.#subject.home ?? PROJECT_ROOT });
    if (file === undefined) return send(response, 404, TEXT, 'there is no such Markdown page\n');
    send(response, 200, HTML, renderRunbookPage(basename(file, '.md'), await loadRunbook(file, this.#subject), assets));
  }

  async #stream(response: ServerResponse): Promise<void> {
    // Readings from the last visit may be hours old.
    if (this.#viewers.size === 0) await Promise.race([this.#read(), delay(STATE_EVERY_MS, undefined, { ref: false })]);
    if (response.destroyed) return;
    response.writeHead(200, { ...HEADERS, 'content-type': 'text/event-stream' });
    this.#viewers.add(response.once('close', () => this.#viewers.delete(response)));
    this.publish();
  }

  async #charts(query: URLSearchParams, { dashboards }: Content, response: ServerResponse): Promise<void> {
    const span = { from: Number(query.get('from')), to: Number(query.get('to')) };
    const id = query.get('dashboard');
    const now = Date.now();
    if (!(span.from > 0 && span.from < Math.min(span.to, now) && span.to - span.from <= SPAN_MS_MAX))
      return send(response, 400, TEXT, '"from" and "to" must be epoch milliseconds, at most 31 days apart\n');
    if (id !== null && !dashboards.has(id)) return send(response, 404);
    if (this.#source === undefined) return send(response, 503, TEXT, 'Prometheus is not running\n');
    const input = { subject: this.#subject, api: this.#source.cache, firings: this.#alerts?.firings ?? [], span, now };
    if (this.#readings.traffic === undefined) await this.#read();
    const charts: LiveCharts =
      id === null ? await largeCharts(input, this.#readings.traffic) : await dashboardCharts(input, dashboards.get(id));
    send(response, 200, 'application/json', JSON.stringify(mask(charts)));
  }
}

function send(response: ServerResponse, status: number, type = TEXT, body = ''): void {
  if (!response.headersSent) response.writeHead(status, { ...HEADERS, 'content-type': type });
  response.end(body);
}
