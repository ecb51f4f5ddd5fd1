/**
 * Starts the proxy for scrapes. It is a process of its own, so that no target seems down while the orchestrator is busy, or
 * between its death and `run --resume`.
 */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { MODULE_ENDING } from '../../../../basics/installation.ts';
import { parseJson, textOrEmpty } from '../../../../basics/or_undefined.ts';
import { replaceFile } from '../../../files/replace_file.ts';
import { GamedayError } from '../../../model/error.ts';
import { RUN_FILES } from '../../../model/record.ts';
import { hostPortOfUrl } from '../../../model/routes.ts';
import { type MissedScrapes, SCRAPE_PROXY } from '../../../model/scrape_targets.ts';
import { union } from '../../../model/spans.ts';
import { Child } from '../../../programs/process/child.ts';
import type { ProcessRegistry } from '../../../programs/process/registry.ts';
import type { Routes } from './main.ts';
import type { News } from './patience.ts';

const MAIN = join(import.meta.dirname, `main${MODULE_ENDING}`);
const LOG = join(RUN_FILES.prometheus, 'scrape-proxy.log');
const NEWS = join(RUN_FILES.prometheus, 'scrape-proxy.json');
const START_MS = 30_000;
const POLL_MS = 10;

/** With these settings of a job, a page that is repeated with its old time adds no sample and ends no series. */
export const REPEATABLE = { honor_timestamps: true, track_timestamps_staleness: true };

export interface ScrapeProxy {
  readonly url: string;
  stop(): Promise<void>;
}

/** @throws PROCESS_START */
export async function startScrapeProxy(routes: Routes, registry: ProcessRegistry): Promise<ScrapeProxy> {
  const logFile = join(registry.runDirectory, LOG);
  mkdirSync(dirname(logFile), { recursive: true });
  const child = await Child.start(
    {
      name: SCRAPE_PROXY,
      command: process.execPath,
      arguments: [MAIN, join(registry.runDirectory, NEWS)],
      environment: {},
      workingDirectory: registry.runDirectory,
      logFile,
      input: JSON.stringify([...routes]),
    },
    registry,
  );
  const stop = async () => void (await child.stop(0));
  for (const deadline = performance.now() + START_MS; child.status === undefined && performance.now() < deadline;) {
    const [url] = /^http:.+(?=\n)/m.exec(textOrEmpty(logFile)) ?? [];
    if (url !== undefined) return { url, stop };
    await delay(POLL_MS);
  }
  await stop();
  throw new GamedayError('PROCESS_START', `the scrape proxy did not start; the end of its log:\n${child.logTail(5)}`);
}

/** The proxy is told through a file, so that a resumed run can do so, too. */
export function tellProxy(runDirectory: string, news: News): void {
  replaceFile(join(runDirectory, NEWS), JSON.stringify(news));
}

/** Returns the times for which a target had no page for longer than `apartMs`, joined where they touch. */
export function readMissedScrapes(runDirectory: string, apartMs: number): MissedScrapes[] {
  // A run that an earlier release has started has no proxy.
  const lines = textOrEmpty(join(runDirectory, LOG)).split('\n');
  const long = lines
    .flatMap((line) => parseJson<MissedScrapes>(line) ?? [])
    .filter(({ from, to }) => to - from > apartMs);
  return [...Map.groupBy(long, ({ job, instance }) => `${job} ${instance}`).values()].flatMap((own) =>
    union(own).map(({ from, to }) => ({ ...own[0]!, from, to })),
  );
}

/** Returns the `host:port` for which Prometheus asks the proxy when it requests the URL. */
export function proxiedAddress(url: URL): string {
  const { host, port } = hostPortOfUrl(url);
  return `${host}:${port}`;
}
