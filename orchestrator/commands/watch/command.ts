/** `watch`: a run that is under way, or a cluster that `up` left running. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf } from '../../../kit/errors.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { RunRecord } from '../../model/record.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { startPrometheus } from '../../programs/prometheus/server.ts';
import { runRegistry } from '../../run/conductor.ts';
import { isLocked, type RunDirectory, readRecord } from '../../run/directory.ts';
import { livePrometheus } from '../../run/prometheus/current_state.ts';
import { type Context, commandFor, print, programName, standingClusters } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { type WatchedCluster, writeStandingFiles } from '../cluster/monitoring/prometheus_files.ts';
import { answers } from '../cluster/monitoring/start.ts';
import { standing } from '../cluster/verify.ts';
import { askStatus } from '../kv/verify.ts';
import { watchCommand as watchRaft } from '../kv/watch/watch.ts';
import { keepWatching } from './loop.ts';
import { takeSnapshot, type Watched } from './snapshot.ts';
import { type Seen, snapshotLine, snapshotScreen } from './snapshot_screen.ts';

const ANSWER_MS = 5000;

/** A cluster that is named comes before a run of its system; without a name the newest run comes first. */
export async function watchCommand(
  context: Context,
  word: string | undefined,
  { interval }: { readonly interval: number },
): Promise<ExitCode> {
  const runs = context.directories.ofProject().filter(isUnderWay);
  const named = runs.find(({ id }) => id.startsWith(word ?? ''));
  if (named !== undefined) return watchRun(context, named, interval);
  if (word !== undefined) {
    const { context: chosen, name } = await oneSystem(context, word);
    const run = runs.find((each) => readRecord(each).system === name);
    if (run !== undefined && standingClusters(chosen).running(name).length === 0)
      return watchRun(context, run, interval);
  }
  return watchCluster(context, word, interval);
}

function isUnderWay(run: RunDirectory): boolean {
  return isLocked(run.path) && readRecord(run).phases.at(-1)?.to === undefined;
}

async function watchRun(context: Context, run: RunDirectory, interval: number): Promise<ExitCode> {
  const { manifestFile, system } = readRecord(run);
  const manifest = await (await oneSystem(context, manifestFile ?? system)).context.systems.manifest(system);
  const code = await show(context, interval, async () => {
    if (!isUnderWay(run)) return undefined;
    const record = readRecord(run);
    const url = livePrometheus(run);
    const snapshot =
      url === undefined
        ? 'none outside the load'
        : await look(url, { manifest, nodes: record.nodes, loadFrom: record.load?.from });
    return { title: run.id, record, snapshot };
  });
  if (!isUnderWay(run)) print(context, ending(readRecord(run), programName(context)));
  return code;
}

function ending({ id, phases, verdict }: RunRecord, program: string): string {
  if (phases.at(-1)?.to === undefined) return `the run was killed: continue it with \`${program} resume ${id}\``;
  return `the run is over (${verdict?.result ?? 'no verdict'}): \`${program} open ${id}\` shows its report`;
}

async function watchCluster(context: Context, word: string | undefined, interval: number): Promise<ExitCode> {
  const { name, urls, manifest, chosen } = await standing(context, word);
  const { nodes, observers = [] } = standingClusters(chosen).read(name)!;
  const title = `gameday watch ${name}`;
  const on = (url: string) =>
    show(context, interval, async () => ({ title, snapshot: await look(url, { manifest, nodes }) }));
  const prometheus = observers.find((observer) => observer.name === 'prometheus');
  if (prometheus !== undefined && (await answers(prometheus))) return on(prometheus.url);
  // Nodes with Raft's status have a screen of their own, with terms and log positions.
  if ((await Promise.all(urls.map(askStatus))).some((status) => status !== undefined)) {
    const resync = `bombarder cluster resync --leader ${urls[0]} --target ADDR`;
    return watchRaft(context, {
      title,
      urls,
      intervalSeconds: interval,
      next: { verify: commandFor(chosen, 'verify', name), resync },
    });
  }
  return withPrometheus(chosen, { root: chosen.root, home: chosen.systems.home, manifest, nodes }, on);
}

/** Starts a Prometheus for as long as the work takes. */
async function withPrometheus<T>(
  context: Context,
  cluster: WatchedCluster,
  work: (url: string) => Promise<T>,
): Promise<T> {
  const binary = (await obtainTools(context, ['prometheus'])).get('prometheus')!.path;
  const folder = join(context.directories.base, 'watch');
  mkdirSync(folder, { recursive: true });
  const path = mkdtempSync(join(folder, 'watch-'));
  try {
    const registry = runRegistry({ id: basename(path), path });
    context.signals.watch(path);
    const prometheus = await startPrometheus({
      binary,
      mode: 'run',
      directory: join(path, 'tsdb'),
      logFile: join(path, 'prometheus.log'),
      configFile: writeStandingFiles(cluster, path),
      environment: registry.environment(),
      onProcess: (pid) => registry.add('prometheus', pid),
    });
    return await work(prometheus.url).finally(() => prometheus.stop(0));
  } finally {
    rmSync(path, { recursive: true, force: true });
  }
}

function look(url: string, watched: Omit<Watched, 'api'>): Promise<Seen['snapshot']> {
  const api = new PromApi(url, { timeoutMs: ANSWER_MS });
  return takeSnapshot({ ...watched, api })
    .catch(messageOf)
    .finally(() => api.close());
}

function show(context: Context, intervalSeconds: number, see: () => Promise<Seen | undefined>): Promise<ExitCode> {
  return keepWatching(context, intervalSeconds, async () => {
    const seen = await see();
    return seen && { lines: () => [snapshotLine(seen, Date.now())], screen: (screen) => snapshotScreen(seen, screen) };
  });
}
