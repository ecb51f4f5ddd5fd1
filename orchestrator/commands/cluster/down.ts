/** `down`: stops standing clusters, and with `--all` removes what killed runs have left. */

import { counted } from '../../../basics/counted.ts';
import { isLocked } from '../../context/directory.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { endLeftovers, removeJudgeCopies } from '../../programs/process/leftovers.ts';
import { assertStopped, cleanUpKilledRuns, STOP_GRACE_MS, thawKilledRuns } from '../../standing/index.ts';
import { hostOf } from '../cli/backend_choice.ts';
import { clusterNamed } from '../cli/cluster_choice.ts';
import { allClusters, basesSeen, clustersRunning, leftoversOf, leftoversSeen } from '../cli/clusters_seen.ts';
import { type Context, note, print, programName } from '../cli/context.ts';
import { manifestHere } from '../cli/system_choice.ts';

export interface DownFlags {
  readonly system?: string;
  readonly all: boolean;
  readonly deleteData: boolean;
}

export async function downCommand(context: Context, word: string | undefined, flags: DownFlags): Promise<ExitCode> {
  const named = word ?? flags.system ?? (flags.all ? undefined : manifestHere(context));
  if ((named === undefined) === !flags.all) {
    throw new GamedayError(
      'USAGE',
      `name one system, such as \`${programName(context)} down kv\`, or stop everything with \`${programName(context)} down --all\``,
    );
  }
  const search = leftoversSeen(context);
  const cluster = named === undefined ? undefined : await clusterNamed(context, named);
  const wanted = cluster === undefined ? search.leftovers : leftoversOf(cluster);
  for (const { name, pid, runId } of wanted)
    note(context, `stopping ${name} (process ${pid}) of ${runId.replace(/^up-/, '')}`);
  if (flags.all) await thawKilledRuns(basesSeen(context), (text) => note(context, text));
  const left = await endLeftovers(wanted, STOP_GRACE_MS);
  if (flags.all) {
    for (const { runId, orchestrator } of search.alive) {
      note(
        context,
        `${runId} is still in progress and was not stopped: press Ctrl-C there, or run \`kill ${orchestrator.pid}\``,
      );
    }
    const copies = basesSeen(context).reduce((sum, base) => sum + removeJudgeCopies(base, isLocked), 0);
    if (copies > 0) note(context, `deleted ${copies} temporary ${copies === 1 ? 'folder' : 'folders'}`);
  }
  const { done, failed } = flags.all
    ? await cleanUpKilledRuns(basesSeen(context), hostOf(context))
    : { done: [], failed: [] };
  for (const line of done) print(context, line);
  for (const line of failed) note(context, line);
  assertStopped(left);
  if (flags.all) {
    const { removeAbandonedServerFolders } = await import('../../run/index.ts');
    for (const base of basesSeen(context)) removeAbandonedServerFolders(base);
  }
  if (flags.deleteData)
    for (const { name, clusters } of cluster ? [cluster] : allClusters(context)) clusters.deleteData(name);
  if (wanted.length > 0) print(context, `stopped ${counted(wanted.length, 'process', 'processes')}`);
  else if (cluster !== undefined) print(context, notRunning(context, cluster.name));
  else if (done.length + failed.length === 0) print(context, 'nothing was running');
  return failed.length === 0 ? EXIT.pass : EXIT.couldNotRun;
}

/** Says that a cluster was not running. It also names the clusters that do run, since the user may have meant one of them. */
function notRunning(context: Context, name: string): string {
  const others = clustersRunning(context).filter((other) => other.name !== name);
  const hint = others.map(
    (other) => `${other.name} is running: stop it with \`${programName(context)} down ${other.name}\``,
  );
  return [`${name} was not running`, ...hint].join('; ');
}
