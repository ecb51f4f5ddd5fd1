/** Starts Toxiproxy and calls its HTTP API. https://github.com/Shopify/toxiproxy#http-api */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { LinkPlan } from '../../api/system.ts';
import { GamedayError } from '../model/error.ts';
import type { DialledLink, Link } from '../model/links.ts';
import type { NodeProcess } from './process/adopted.ts';
import type { Child, ChildOptions } from './process/child.ts';
import { freePort } from './process/ports.ts';
import { labelsOf, samplesOf } from './prometheus/text_format.ts';

/** A fault on one stream of a proxy: `upstream` goes from the client to the server, `downstream` back. */
export interface Toxic {
  readonly name: string;
  readonly type: 'latency' | 'bandwidth' | 'timeout' | 'reset_peer';
  readonly stream: 'upstream' | 'downstream';
  readonly attributes: Readonly<Record<string, number>>;
}

/** One of the two streams of a proxy. */
export interface Stream {
  readonly proxy: string;
  readonly stream: Toxic['stream'];
}

/** Bytes that a proxy has read on a stream, and passed on. */
interface StreamBytes {
  readonly received: number;
  readonly sent: number;
}

interface Proxy {
  readonly name: string;
  readonly listen: string;
  readonly upstream: string;
  readonly enabled: boolean;
  readonly toxics: readonly Toxic[];
}

const HOST = '127.0.0.1';
const START_MS_MAX = 10_000;
const CALL_MS_MAX = 5000;
const POLL_MS = 25;

export interface Toxiproxy {
  readonly child: NodeProcess;
  readonly api: ToxiproxyApi;
}

type Spawn = (child: ChildOptions) => Promise<Child>;

/** Starts Toxiproxy on a free port. When the process ends, all links and their toxics end with it. */
export async function startToxiproxy(binary: string, logDirectory: string, spawn: Spawn): Promise<Toxiproxy> {
  const logFile = join(logDirectory, 'toxiproxy.log');
  const apiPort = await freePort();
  const child = await spawn({
    name: 'toxiproxy',
    command: binary,
    arguments: ['-host', HOST, '-port', String(apiPort), '-proxy-metrics'],
    environment: { LOG_LEVEL: 'warn' },
    workingDirectory: logDirectory,
    logFile,
  });
  const api = new ToxiproxyApi(`http://${HOST}:${apiPort}`);
  const deadline = performance.now() + START_MS_MAX;
  for (;;) {
    if (await api.answers()) return { child, api };
    if (child.status !== undefined)
      throw new GamedayError('TOXIPROXY', `toxiproxy could not start (exit code ${child.status.code}): see ${logFile}`);
    if (performance.now() > deadline) {
      await child.stop(0);
      throw new GamedayError('TOXIPROXY', `toxiproxy does not answer after ${START_MS_MAX / 1000} s: see ${logFile}`);
    }
    await delay(POLL_MS);
  }
}

/** Returns the proxy through which `from` dials `to`. */
export function proxyName({ from, to }: Link): string {
  return `node_${from}-node_${to}`;
}

export class ToxiproxyApi {
  readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  async answers(): Promise<boolean> {
    return this.#ask('GET', '/version').then(
      () => true,
      () => false,
    );
  }

  /** Creates one proxy for each link, after deleting all existing proxies. */
  async openLinks(dialled: readonly DialledLink[]): Promise<LinkPlan[]> {
    for (const name of Object.keys(await this.proxies())) await this.#ask('DELETE', `/proxies/${name}`);
    return Promise.all(
      dialled.map(async ({ from, to, address: upstream }) => {
        const body = { name: proxyName({ from, to }), listen: `${HOST}:0`, upstream, enabled: true };
        const { listen } = (await this.#ask('POST', '/proxies', body)) as Proxy;
        return { from, to, host: HOST, port: Number(listen.split(':').at(-1)) };
      }),
    );
  }

  async proxies(): Promise<Readonly<Record<string, Proxy>>> {
    return (await this.#ask('GET', '/proxies')) as Record<string, Proxy>;
  }

  /** Returns the bytes of each stream so far. A connection counts only once it is closed. */
  async closedBytes(): Promise<(stream: Stream) => StreamBytes> {
    const bytes = new Map<string, number>();
    for (const { name, series, value } of samplesOf(await this.#askForText('GET', '/metrics'))) {
      const { proxy, direction } = labelsOf(series);
      bytes.set(`${name} ${proxy} ${direction}`, value);
    }
    return ({ proxy, stream }) => ({
      received: bytes.get(`toxiproxy_proxy_received_bytes_total ${proxy} ${stream}`) ?? 0,
      sent: bytes.get(`toxiproxy_proxy_sent_bytes_total ${proxy} ${stream}`) ?? 0,
    });
  }

  async addToxic(proxy: string, toxic: Toxic): Promise<void> {
    await this.#ask('POST', `/proxies/${proxy}/toxics`, { ...toxic, toxicity: 1 });
  }

  async removeToxic(proxy: string, name: string): Promise<void> {
    await this.#ask('DELETE', `/proxies/${proxy}/toxics/${name}`);
  }

  /** Removes all toxics from all links. */
  async reset(): Promise<void> {
    await this.#ask('POST', '/reset');
  }

  async #ask(method: string, path: string, body?: object): Promise<unknown> {
    const text = await this.#askForText(method, path, body);
    return text === '' ? undefined : (JSON.parse(text) as unknown);
  }

  async #askForText(method: string, path: string, body?: object): Promise<string> {
    const response = await fetch(this.url + path, {
      method,
      signal: AbortSignal.timeout(CALL_MS_MAX),
      ...(body ? { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } } : {}),
    }).catch((error: Error) => {
      throw new GamedayError('TOXIPROXY', `toxiproxy does not answer ${method} ${path}: ${error.message}`);
    });
    const text = await response.text();
    if (!response.ok)
      throw new GamedayError('TOXIPROXY', `toxiproxy refused ${method} ${path}: ${response.status} ${text.trim()}`);
    return text;
  }
}
