/** `gameday bench commands`: what a user waits for, by turns with the checkout that `--against` names. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Bench, BenchContext, Metric } from '../orchestrator/model/benchmark.ts';
import { GamedayError } from '../orchestrator/model/error.ts';
import { variableOf } from '../tools/catalogue.ts';
import { obtain } from '../tools/obtain.ts';
import { alone, beside, inTurns, median } from './bench.ts';
import { type Setting, secondsOfNode, TASKS, type Task } from './commands/tasks.ts';
import { type Target, verdictsOf } from './targets.ts';

const NODE_STARTS = 5;
/** The ratio is that to the commit aaf767a. */
const TARGETS: readonly Target[] = [{ metric: 'help_seconds', of: 'ratio', is: 'below', bound: 1 / 4 }];

export const commands: Bench = {
  name: 'commands',
  summary: 'how long --help and check take, and how long a run spends starting, stopping and judging',
  selectable: TASKS.map(({ metric }) => metric),
  takes: ['against'],
  async run(context) {
    const { directory, signal, settings } = context;
    const { against, only } = settings;
    if (against !== undefined && !existsSync(join(against, 'bin/gameday.mjs')))
      throw new GamedayError('USAGE', `--against ${against} is not a Gameday checkout: it has no bin/gameday.mjs`);
    const notes = [
      'each figure is a median; node_start_seconds, the start of an empty program, is included in every other figure',
    ];
    const setting = { directory, signal, notes, environment: await sharedEnvironment(signal) };
    const metrics: Metric[] = [];
    for (const task of TASKS)
      if (only?.includes(task.metric) ?? true) metrics.push(await measure(task, context, setting));
    const starts: number[] = [];
    while (starts.length < NODE_STARTS) starts.push(await secondsOfNode(['-e', '0'], directory, setting));
    metrics.push(alone('node_start_seconds', median(starts), 's'));
    return { bench: 'commands', metrics, notes: [...notes, ...verdictsOf(metrics, TARGETS)] };
  },
};

/** Both checkouts get the tools of this one, so that they run the same programs and the other one obtains none. */
async function sharedEnvironment(signal: AbortSignal): Promise<NodeJS.ProcessEnv> {
  const tools = await obtain(['k6', 'prometheus', 'promtool'], { signal });
  const paths = Object.fromEntries([...tools].map(([name, { path }]) => [variableOf(name), path]));
  return { ...process.env, ...paths, GAMEDAY_GRAFANA: 'off', GOPROXY: 'off' };
}

async function measure(task: Task, { root, settings, onProgress }: BenchContext, setting: Setting): Promise<Metric> {
  const { against, pairs = task.pairs } = settings;
  const checkouts = against === undefined ? [root] : [root, against];
  onProgress(task.metric);
  if (task.warmsUp) for (const checkout of checkouts) await task.seconds(checkout, setting);
  const seconds = await inTurns(checkouts, pairs, (checkout) => task.seconds(checkout, setting));
  const [own, other] = seconds.map(median);
  return against === undefined
    ? alone(task.metric, own!, 's')
    : beside(task.metric, own!, 's', basename(against), other!);
}
