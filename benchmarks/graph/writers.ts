/** Clients of the benchmark: they create elements at all nodes in turn, and look what came of it. */
import { setTimeout as delay } from 'node:timers/promises';
import { Agent, request } from 'undici';
import { until } from '../../basics/until.ts';
import { byClients } from '../bench.ts';
import { machineSeconds } from './arrivals.ts';

const CONNECTIONS = 32;

export class Writers implements AsyncDisposable {
  readonly #urls: readonly string[];
  readonly #dispatcher = new Agent({ connections: CONNECTIONS });
  /** For questions, so that the connections of the changes stay on a node's fast path. */
  readonly #onlooker = new Agent();
  #count = 0;

  constructor(urls: readonly string[]) {
    this.#urls = urls;
  }

  /** @param at index of the node; in turn when absent */
  async create(at?: number): Promise<void> {
    const number = this.#count++;
    const url = this.#urls[at ?? number % this.#urls.length]!;
    const body = { id: `item-${number}`, type: 'item', properties: { name: 'an element', number } };
    await this.#ask('POST', `${url}/nodes`, body);
  }

  /**
   * As many as this a second, whatever the answers take. Resolves when all were answered.
   * @returns when each was sent (`machineSeconds`), by its number
   */
  async atRate(perSecond: number, seconds: number, signal: AbortSignal, at?: number): Promise<Map<number, number>> {
    const times = new Map<number, number>();
    const begin = performance.now();
    const open: Promise<void>[] = [];
    for (let sent = 0; sent < perSecond * seconds;) {
      signal.throwIfAborted();
      const due = Math.min(perSecond * seconds, Math.floor(((performance.now() - begin) / 1000) * perSecond) + 1);
      for (; sent < due; sent += 1) {
        times.set(this.#count, machineSeconds());
        open.push(this.create(at));
      }
      await delay(1);
    }
    await Promise.all(open);
    return times;
  }

  /** So many by as many clients, of which each waits for its answer. */
  async burst(count: number, clients: number): Promise<void> {
    await byClients(count, clients, () => this.create());
  }

  async change(id: string, value: number, at: number): Promise<void> {
    await this.#ask('PATCH', `${this.#urls[at]}/nodes/${id}`, { properties: { value } });
  }

  /** Until every node has all elements that were created. @throws after a minute */
  async untilEverywhere(): Promise<void> {
    const count = this.#count;
    const all = async () => (await this.#counts()).every((nodes) => nodes >= count);
    await until(all, { withinMs: 60_000, everyMs: 10, what: `${count} elements at all nodes` });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#dispatcher.close(), this.#onlooker.close()]);
  }

  async #counts(): Promise<number[]> {
    const answers = this.#urls.map((url) => this.#ask('GET', `${url}/stats`) as Promise<{ stats: { nodes: number } }>);
    return (await Promise.all(answers)).map(({ stats }) => stats.nodes);
  }

  async #ask(method: 'GET' | 'POST' | 'PATCH', url: string, body?: object): Promise<unknown> {
    const { statusCode, body: answer } = await request(url, {
      method,
      dispatcher: method === 'GET' ? this.#onlooker : this.#dispatcher,
      headers: { 'content-type': 'application/json' },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
    const document = await answer.json();
    if (statusCode >= 300)
      throw new Error(`${method} ${url} was answered with ${statusCode}: ${JSON.stringify(document)}`);
    return document;
  }
}
