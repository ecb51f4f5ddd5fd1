/** `watch`: shows a run in progress, or a standing cluster, live. */

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { isLocked, type RunDirectory, readRecord } from '../../context/directory.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { recallSecrets } from '../../files/secret_digests.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { RunRecord } from '../../model/record.ts';
import { trafficOfLoad } from '../../report/index.ts';
import { livePrometheus } from '../../run/index.ts';
import { observerAnswers, trySnapshot, withTemporaryPrometheus } from '../../standing/index.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, note, print, programName } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { type RunningCluster, runningCluster } from '../cluster/running.ts';
import { keepWatching } from './loop.ts';
import { snapshotView } from './snapshot_view.ts';

/** With a system's name, its standing cluster takes precedence over its runs. Without a name, the newest run does. */
export async function watchCommand(context: Context, word: string | undefined, interval: number): Promise<ExitCode> {
  const runs = context.directories.ofProject().filter(isUnderWay);
  const named = runs.find(({ id }) => id.startsWith(word ?? ''));
  if (named !== undefined) return watchRun(context, named, interval);
  if (word !== undefined) {
    const { context: chosen, name } = await oneSystem(context, word);
    const run = runs.find((each) => readRecord(each).system === name);
    if (run !== undefined && standingClusters(chosen).running(name).length === 0)
      return watchRun(context, run, interval);
  }
  return watchCluster(await runningCluster(context, word), interval);
}

function isUnderWay(run: RunDirectory): boolean {
  return isLocked(run.path) && readRecord(run).phases.at(-1)?.to === undefined;
}

async function watchRun(context: Context, run: RunDirectory, interval: number): Promise<ExitCode> {
  const { manifestFile, system } = readRecord(run);
  recallSecrets(run.path);
  const manifest = await (await oneSystem(context, manifestFile ?? system)).context.systems.manifest(system);
  const load = trafficOfLoad(run.path);
  const code = await keepWatching(context, { title: run.id, intervalSeconds: interval }, async () => {
    if (!isUnderWay(run)) return undefined;
    const record = readRecord(run);
    const url = livePrometheus(run);
    const { nodes, nodeStatusUrl, bridge } = record;
    const snapshot =
      url === undefined
        ? 'none outside the load'
        : await trySnapshot(url, { manifest, nodes, nodeStatusUrl, bridgeUrl: bridge?.url, load });
    return snapshotView(snapshot, record);
  });
  if (!isUnderWay(run)) print(context, endMessage(readRecord(run), programName(context)));
  return code;
}

function endMessage({ id, phases, verdict }: RunRecord, program: string): string {
  if (phases.at(-1)?.to === undefined) return `the run was killed: continue it with \`${program} resume ${id}\``;
  return `the run is over (${verdict?.result ?? 'no verdict'}): \`${program} open ${id}\` shows its report`;
}

async function watchCluster(cluster: RunningCluster, intervalSeconds: number): Promise<ExitCode> {
  const { context, name, manifest, urls } = cluster;
  const { nodes, bridgeUrl, observers = [] } = cluster.standing;
  const options = { title: `gameday watch ${name}`, intervalSeconds };
  const showFrom = (url: string) =>
    keepWatching(context, options, async () => snapshotView(await trySnapshot(url, { manifest, nodes, bridgeUrl })));
  const prometheus = observers.find((observer) => observer.name === 'prometheus');
  if (prometheus !== undefined && (await observerAnswers(prometheus))) return showFrom(prometheus.url);
  if (manifest.watch !== undefined) return keepWatching(context, options, await manifest.watch(urls));
  const binary = (await obtainTools(context, ['prometheus'])).get('prometheus')!.path;
  const folder = join(context.directories.base, 'watch');
  makeFolder(folder);
  const path = mkdtempSync(join(folder, 'watch-'));
  context.signals.watch(path);
  note(context, 'waiting for the first scrape');
  const watched = { root: context.root, home: context.systems.home, manifest, nodes };
  return withTemporaryPrometheus(watched, { binary, path, signal: context.signals.signal }, showFrom);
}
