/** `flood`, `burst`, `mixed` and `storm`: a k6 load on the standing cluster, with or without chaos. */

import { randomInt } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listText } from '../../../../basics/list_text.ts';
import { Prng } from '../../../../basics/prng.ts';
import {
  type ExitCode,
  GamedayError,
  note,
  print,
  printJson,
  type StandingNodes,
  startJob,
  type Verification,
  verdictLine,
} from '../../../../orchestrator/index.ts';
import type { BombarderContext } from '../context.ts';
import { openOwnCluster } from '../data_directory.ts';
import { NodeClient } from '../node_client.ts';
import { verify } from '../verify.ts';
import { Chaos, type ChaosEvent, countKills, paceForKills } from './chaos.ts';
import { describeLoad, k6Input, type LoadName, type LoadRequest } from './load.ts';
import { LoadProgressLine } from './progress.ts';
import { historySeconds, isClean, type LoadResult, loadExitCode, loadResult, resultLines, row } from './result.ts';

/** The number of loads whose files are kept. */
const LOADS_KEPT = 10;

export interface LoadFlags {
  readonly nodes?: readonly string[];
  readonly json: boolean;
  readonly count: number;
  readonly concurrency: number;
  readonly burst?: LoadRequest['burst'];
  readonly readShare?: number;
  readonly chaos?: { readonly intervalSeconds: number; readonly kills: number };
}

export async function loadCommand(context: BombarderContext, name: LoadName, flags: LoadFlags): Promise<ExitCode> {
  const cluster = await openOwnCluster(context);
  const request = makeRequest(name, flags, cluster);
  const answering = await readyNodes(request, cluster);
  const job = await startJob(context, { command: 'bombarder', name, tools: ['k6'], kept: LOADS_KEPT });
  const seed = randomInt(2 ** 32);
  note(context, `${name}: ${describeLoad(request)}`);
  const progress = new LoadProgressLine(context.terminal, request.count);
  const ended = new AbortController();
  const chaos =
    flags.chaos &&
    new Chaos({
      cluster,
      intervalSeconds: flags.chaos.intervalSeconds,
      random: new Prng(seed),
      signal: AbortSignal.any([context.signals.signal, ended.signal]),
      onEvent: (event) => progress.chaos(event),
    });
  let chaosRun: Promise<void> | undefined;
  let startedAt = performance.now();
  let run: LoadOutcome['run'];
  try {
    const historyFile = join(job.directory, 'history.ndjson');
    const summary = await job.runLoad({
      script: join(context.root, 'loadtests', 'kv', `${name}.ts`),
      environment: { GAMEDAY_LOAD: JSON.stringify(k6Input(request, { id: job.id, seed })), K6_NO_USAGE_REPORT: 'true' },
      historyFile,
      onRunning() {
        startedAt = performance.now();
        chaosRun = chaos?.run();
        // `chaosRun` is awaited below. Until then, its failure must not be an unhandled rejection.
        chaosRun?.catch(() => undefined);
      },
      onProgress: ({ iterations }) => progress.show(iterations, performance.now() - startedAt),
    });
    const measured = (performance.now() - startedAt) / 1000;
    const history = existsSync(historyFile) ? readFileSync(historyFile, 'utf8').split('\n') : [];
    run = { result: loadResult(summary, request.count, historySeconds(history) ?? measured), directory: job.directory };
  } finally {
    progress.end();
    ended.abort();
    await chaosRun;
  }
  const verification = await verify(answering, context.signals.signal);
  const outcome: LoadOutcome = { name, request, run, verification, chaos: chaos?.events, promised: flags.chaos?.kills };
  if (flags.json) printJson(context, document(outcome));
  else showOutcome(context, outcome);
  return loadExitCode(outcome);
}

function makeRequest(name: LoadName, flags: LoadFlags, cluster: StandingNodes): LoadRequest {
  const { nodes, count, concurrency, burst, readShare, chaos } = flags;
  const local = cluster.nodes.map(({ url }) => url);
  const foreign = nodes?.find((url) => !local.includes(url));
  if (chaos !== undefined && foreign !== undefined)
    throw new GamedayError(
      'USAGE',
      `--chaos only works with the nodes of \`bombarder cluster start\`, and ${foreign} is not one of them`,
    );
  return {
    name,
    targets: nodes ?? local,
    count,
    concurrency: Math.min(concurrency, count),
    burst,
    readShare,
    paceSeconds: chaos === undefined ? 0 : paceForKills(chaos.kills, chaos.intervalSeconds),
    chaos: chaos !== undefined,
  };
}

/** Returns the nodes that answer, whose states are compared after the load. With chaos all three must run, so that one may die. */
async function readyNodes({ targets, chaos }: LoadRequest, cluster: StandingNodes): Promise<string[]> {
  const statuses = await Promise.all(targets.map((url) => new NodeClient(url).status()));
  const answering = targets.filter((_, position) => statuses[position] !== undefined);
  const hosts = targets.map((url) => new URL(url).host).join(', ');
  if (answering.length === 0)
    throw new GamedayError('CLUSTER_UNUSABLE', `no answer from ${hosts}: run \`bombarder cluster start\``);
  if (!chaos) return answering;
  const missing = cluster.stopped();
  if (missing.length > 0) {
    const names = listText(missing.map(({ index }) => `node ${index}`));
    throw new GamedayError(
      'CLUSTER_UNUSABLE',
      `--chaos kills one of three running nodes, and ${names} ${missing.length === 1 ? 'is' : 'are'} down: run \`bombarder cluster start\``,
    );
  }
  return answering;
}

interface LoadOutcome {
  readonly name: LoadName;
  readonly request: LoadRequest;
  /** `directory` holds k6's log, its summary and the history of operations. */
  readonly run: { readonly result: LoadResult; readonly directory: string };
  readonly verification: Verification;
  readonly chaos: readonly ChaosEvent[] | undefined;
  /** The number of kills that `--kills` requires. */
  readonly promised: number | undefined;
}

function document({ name, request, run, verification, chaos, promised }: LoadOutcome) {
  const { targets, count, concurrency } = request;
  const kills =
    chaos === undefined ? {} : { chaos: { promised_kills: promised, kills: countKills(chaos), events: chaos } };
  return {
    load: name,
    nodes: targets,
    count,
    concurrency,
    ...run.result,
    ...kills,
    consistency: verification,
    directory: run.directory,
  };
}

function showOutcome(
  context: BombarderContext,
  { request, run, verification, chaos, promised = 0 }: LoadOutcome,
): void {
  const { outColors } = context.terminal;
  for (const line of resultLines(run.result, outColors)) print(context, line);
  if (chaos !== undefined) print(context, row('chaos', chaosLine(chaos, promised)));
  const left = request.targets.filter((url) => !verification.nodes.some((node) => node.url === url));
  const silent =
    left.length === 0 ? '' : outColors.yellow(` (${left.map((url) => new URL(url).host).join(', ')} did not answer)`);
  print(context, row('consistency', verdictLine(context, verification) + silent));
  if (!isClean(run.result)) note(context, `\nk6's log and the history of operations: ${run.directory}`);
}

function chaosLine(events: readonly ChaosEvent[], promised: number): string {
  const kills = countKills(events);
  const recoveries = events.flatMap(({ recoveryMs }) => recoveryMs ?? []);
  const slowest = recoveries.length === 0 ? '' : `, back within ${(Math.max(...recoveries) / 1000).toFixed(1)} s each`;
  const few = kills < promised ? `: fewer than the ${promised} required, so the result is inconclusive` : '';
  return `${kills} ${kills === 1 ? 'kill' : 'kills'}${slowest}${few}`;
}
