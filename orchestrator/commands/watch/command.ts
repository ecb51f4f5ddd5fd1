/** `watch`: shows a run in progress, or a standing cluster, live. */
import { mkdtempSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { RunRecord } from '../../model/record.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { type Prometheus, startPrometheus } from '../../programs/prometheus/server.ts';
import { runRegistry } from '../../run/conductor.ts';
import { isLocked, type RunDirectory, readRecord } from '../../run/directory.ts';
import { livePrometheus } from '../../run/prometheus/current_state.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, note, print, programName } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { type WatchedCluster, writeStandingFiles } from '../cluster/monitoring/prometheus_files.ts';
import { startWithRulesLast } from '../cluster/monitoring/prometheus_start.ts';
import { answers } from '../cluster/monitoring/start.ts';
import { type RunningCluster, runningCluster } from '../cluster/running.ts';
import { keepWatching } from './loop.ts';
import { takeSnapshot, type Watched } from './snapshot.ts';
import { snapshotLine, snapshotScreen, type WatchState } from './snapshot_screen.ts';

const ANSWER_MS = 5000;

/** A screen that one of Gameday's own systems shows for its standing cluster, instead of the general one. */
export type SystemScreen = (cluster: RunningCluster, title: string, intervalSeconds: number) => Promise<ExitCode>;

/** The screens by the names of their systems. */
type SystemScreens = ReadonlyMap<string, SystemScreen>;

/** With a system's name, its standing cluster takes precedence over its runs. Without a name, the newest run does. */
export async function watchCommand(
  context: Context,
  word: string | undefined,
  interval: number,
  screens: SystemScreens,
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
  return watchCluster(await runningCluster(context, word), interval, screens);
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
    const { nodes, nodeStatusUrl, bridge, load } = record;
    const snapshot =
      url === undefined
        ? 'none outside the load'
        : await trySnapshot(url, { manifest, nodes, nodeStatusUrl, bridgeUrl: bridge?.url, loadFrom: load?.from });
    return { title: run.id, record, snapshot };
  });
  if (!isUnderWay(run)) print(context, endMessage(readRecord(run), programName(context)));
  return code;
}

function endMessage({ id, phases, verdict }: RunRecord, program: string): string {
  if (phases.at(-1)?.to === undefined) return `the run was killed: continue it with \`${program} resume ${id}\``;
  return `the run is over (${verdict?.result ?? 'no verdict'}): \`${program} open ${id}\` shows its report`;
}

async function watchCluster(cluster: RunningCluster, interval: number, screens: SystemScreens): Promise<ExitCode> {
  const { context, name, manifest } = cluster;
  const { nodes, bridgeUrl, observers = [] } = cluster.standing;
  const { home, manifestFile } = context.systems;
  const title = `gameday watch ${name}`;
  const showFrom = (url: string) =>
    show(context, interval, async () => ({ title, snapshot: await trySnapshot(url, { manifest, nodes, bridgeUrl }) }));
  const prometheus = observers.find((observer) => observer.name === 'prometheus');
  if (prometheus !== undefined && (await answers(prometheus))) return showFrom(prometheus.url);
  // A user's system may have the same name as one of Gameday's own.
  const ownScreen = manifestFile === undefined ? screens.get(name) : undefined;
  if (ownScreen !== undefined) return ownScreen(cluster, title, interval);
  return withPrometheus(context, { root: context.root, home, manifest, nodes }, showFrom);
}

/** Starts a temporary Prometheus, and stops it when `work` has ended. */
async function withPrometheus<T>(
  context: Context,
  cluster: WatchedCluster,
  work: (url: string) => Promise<T>,
): Promise<T> {
  const binary = (await obtainTools(context, ['prometheus'])).get('prometheus')!.path;
  const folder = join(context.directories.base, 'watch');
  makeFolder(folder);
  const path = mkdtempSync(join(folder, 'watch-'));
  let prometheus: Prometheus | undefined;
  try {
    const registry = runRegistry({ id: basename(path), path });
    context.signals.watch(path);
    const configFile = writeStandingFiles(cluster, path);
    const start = async () => {
      prometheus = await startPrometheus({
        binary,
        mode: 'run',
        directory: join(path, 'tsdb'),
        logFile: join(path, 'prometheus.log'),
        configFile,
        environment: registry.environment(),
        onProcess: (pid) => registry.add('prometheus', pid),
      });
      const { url, pid } = prometheus;
      return { url, reload: () => process.kill(pid, 'SIGHUP') };
    };
    note(context, 'waiting for the first scrape');
    const nodes = cluster.manifest.metrics === undefined ? 0 : cluster.nodes.length;
    const { signal } = context.signals;
    await startWithRulesLast(start, { configFile, nodes }, signal).catch((error: unknown) => {
      // After a signal `work` ends at once, with the exit code that fits.
      if (!signal.aborted || prometheus === undefined) throw error;
    });
    return await work(prometheus!.url);
  } finally {
    await prometheus?.stop(0);
    tidyAway(path);
  }
}

function trySnapshot(url: string, watched: Omit<Watched, 'api'>): Promise<WatchState['snapshot']> {
  const api = new PromApi(url, { timeoutMs: ANSWER_MS });
  return takeSnapshot({ ...watched, api })
    .catch(messageOf)
    .finally(() => api.close());
}

function show(
  context: Context,
  intervalSeconds: number,
  poll: () => Promise<WatchState | undefined>,
): Promise<ExitCode> {
  return keepWatching(context, intervalSeconds, async () => {
    const state = await poll();
    return (
      state && { lines: () => [snapshotLine(state, Date.now())], screen: (screen) => snapshotScreen(state, screen) }
    );
  });
}
