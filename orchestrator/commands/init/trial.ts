/** Starts the system that `init` has just described, as a run would, but without load, Prometheus and verdict. */

import { existsSync } from 'node:fs';
import type { SystemManifest } from '../../../api/system.ts';
import type { RunEvent } from '../../context/events.ts';
import { newRecord } from '../../context/journal.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import type { Running } from '../../init/index.ts';
import type { Cluster } from '../../members/types.ts';
import { errorRecord, GamedayError } from '../../model/error.ts';
import { withCredentials } from '../../model/node_address.ts';
import { hostPortOfUrl, matchingKey } from '../../model/routes.ts';
import { obtainRunTools, openRun, type RunPlan, runExperiment } from '../../run/index.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, note } from '../cli/context.ts';
import { createEngine } from '../run/engine.ts';
import { RunProgress } from '../run/progress.ts';

/** Nodes that are said to run already have no start to wait for. */
const RUNNING_READY_SECONDS = 10;

export async function whileRunning<Result>(
  command: Context,
  manifestFile: string,
  work: (running: Running) => Promise<Result>,
): Promise<Result> {
  const { context, plan } = await planOf(command, manifestFile);
  const { root, directories, signals } = context;
  const { manifest } = plan.loaded;
  const progress = new RunProgress(context.terminal);
  const emit = (event: RunEvent) => ['tool', 'backend', 'warning'].includes(event.type) && progress.show(event);
  const options = { ...plan, root, directories, manifestFile, seed: 0, signal: signals.signal, emit };
  const isFirstUse = !existsSync(directories.base);
  const directory = directories.create(`${manifest.name}-trial`, new Date(), false);
  signals.watch(directory.path);
  note(context, `Trying ${manifest.name} first. --no-trial skips this.`);
  const run = openRun(options, directory, newRecord(directory, options));
  try {
    const outcome = await runExperiment<{ result: Result } | { error: unknown }>(
      { ...run, tools: await obtainRunTools(run, plan) },
      plan.source.driver!,
      {
        discards: true,
        async steps(experiment) {
          await experiment.assertReadyForLoad();
          emit({ type: 'backend', label: 'trial', text: 'sending requests' });
          return { result: await work(runningOf(experiment.cluster, manifest, signals.signal)) };
        },
        failed: (error) => ({ error }),
      },
    );
    if ('error' in outcome && !signals.signal.aborted) run.journal.update({ error: errorRecord(outcome.error) });
    run.journal.enter('done');
    // The folder stays if an error names a log in it. If the cleaning up has failed, `gameday down --all` needs it, too.
    if (!run.journal.record.error?.message.includes(directory.id))
      tidyAway(isFirstUse && directories.list().length === 1 ? directories.base : directory.path);
    if ('error' in outcome) throw outcome.error;
    return outcome.result;
  } finally {
    progress.end();
    run[Symbol.dispose]();
    signals.signal.throwIfAborted();
  }
}

async function planOf(command: Context, manifestFile: string): Promise<{ context: Context; plan: RunPlan }> {
  const { context, choice } = await chooseBackend(command, { system: manifestFile }, {});
  const [{ defaultScenario }] = (await context.systems.manifests()) as [SystemManifest];
  const [scenario] = context.catalogue.find([defaultScenario!], context.workingDirectory);
  const engine = createEngine(context, choice, {});
  const loaded = await engine.load(scenario!.file);
  const patience = loaded.manifest.elsewhere && { readyWithinSeconds: RUNNING_READY_SECONDS };
  return { context, plan: await engine.plan({ ...loaded, manifest: { ...loaded.manifest, ...patience } }) };
}

function runningOf({ nodes, front }: Cluster, manifest: SystemManifest, signal: AbortSignal): Running {
  const sites = nodes.map(({ url }) => ({ url: withCredentials(manifest, url), signal }));
  const entry = () => {
    if (front === undefined) return sites[0]!;
    const url = front.values[0]!.BASE_URL!;
    const { host, port } = hostPortOfUrl(new URL(url));
    const address = front.hosts[matchingKey(Object.keys(front.hosts), `${host}:${port}`) ?? ''];
    // The URL itself would lead to the team's own stack.
    if (address === undefined) throw new GamedayError('COMPOSE', `${url} is not an address of the copy`);
    return { url, port: Number(address.split(':').at(-1)), signal };
  };
  return { entry, nodes: sites };
}
