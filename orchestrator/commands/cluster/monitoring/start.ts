/** Starts Prometheus, Alertmanager, the collector and Jaeger for a standing cluster, on free ports of loopback. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { StandingObserver } from '../../../backends/processes/standing.ts';
import { GamedayError } from '../../../model/error.ts';
import { readRoutes, rehearsalOf } from '../../../programs/alertmanager/routes.ts';
import type { Child, ChildOptions } from '../../../programs/process/child.ts';
import { reservePorts } from '../../../programs/process/ports.ts';
import { httpAnswer, isSuccess } from '../../../run/cluster/http_answer.ts';
import type { Tools } from '../../../run/options.ts';
import { ADDRESSES, type Addresses, observerPrograms } from './programs.ts';
import { type WatchedCluster, writeStandingFiles } from './prometheus_files.ts';

export interface ObserversOptions extends WatchedCluster {
  readonly tools: Tools;
  /** The directory for the programs' files, data and logs. */
  readonly directory: string;
  readonly spawn: (child: ChildOptions) => Promise<Child>;
  readonly signal: AbortSignal;
}

/** How long a program may take to start. Prometheus first replays its stored data. */
const START_MS = 60_000;
const ANSWER_MS = 2000;
const POLL_MS = 100;

/** Resolves when all programs answer. If it rejects, the caller must stop those that were started. */
export async function startObservers(options: ObserversOptions): Promise<StandingObserver[]> {
  const { root, directory, tools, spawn, signal } = options;
  const reserved = await reservePorts(ADDRESSES.length);
  await reserved.release();
  const at = Object.fromEntries(
    ADDRESSES.map((name, place) => [name, `127.0.0.1:${reserved.ports[place]}`]),
  ) as Addresses;
  writeStandingFiles(options, directory, at);
  writeFileSync(join(directory, 'alertmanager.yml'), rehearsalOf(readRoutes(join(root, 'alerts/alertmanager.yml'))));
  const started: StandingObserver[] = [];
  for (const { tool, url, readyUrl, ...program } of observerPrograms(root, at)) {
    const logFile = join(directory, `${program.name}.log`);
    const child = await spawn({ ...program, command: tools.get(tool)!.path, workingDirectory: directory, logFile });
    const observer = { name: program.name, url, readyUrl };
    const deadline = performance.now() + START_MS;
    while (!(await answers(observer))) {
      if (child.status !== undefined || performance.now() >= deadline)
        throw new GamedayError(
          'PROCESS_START',
          `${child.name} did not start; the end of ${logFile}:\n${child.logTail(3)}`,
        );
      await delay(POLL_MS, undefined, { signal });
    }
    started.push(observer);
  }
  return started;
}

export async function answers({ readyUrl }: StandingObserver): Promise<boolean> {
  return isSuccess(await httpAnswer(readyUrl, ANSWER_MS));
}

/** The program's URL for the output of `up`, with a remark if it serves no web page. */
export async function describeObserver(observer: StandingObserver): Promise<string> {
  const { name, url } = observer;
  if (!(await answers(observer))) return 'does not answer';
  if (name === 'collector') return `${url} (takes OTLP/HTTP)`;
  const page = await fetch(url, { signal: AbortSignal.timeout(ANSWER_MS) })
    .then((answer) => answer.text())
    .catch(() => '');
  return /<script[^>]* src=/.test(page) ? url : `${url} (API only: a build from source has no web pages)`;
}
