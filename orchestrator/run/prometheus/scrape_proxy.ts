/** Starts the proxy for scrapes. It has a thread of its own, so that no target seems down while the orchestrator is busy. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { MODULE_ENDING } from '../../../basics/installation.ts';
import { hostPortOfUrl } from '../../model/routes.ts';
import type { Routes } from './scrape_proxy_thread.ts';

const THREAD = new URL(`./scrape_proxy_thread${MODULE_ENDING}`, import.meta.url);

export interface ScrapeProxy {
  readonly url: string;
  stop(): Promise<void>;
}

export async function startScrapeProxy(routes: Routes): Promise<ScrapeProxy> {
  const thread = new Worker(THREAD, { workerData: routes });
  const [port] = await once(thread, 'message');
  return { url: `http://127.0.0.1:${port}`, stop: async () => void (await thread.terminate()) };
}

/** Returns the `host:port` for which Prometheus asks the proxy when it requests the URL. */
export function proxiedAddress(url: URL): string {
  const { host, port } = hostPortOfUrl(url);
  return `${host}:${port}`;
}
