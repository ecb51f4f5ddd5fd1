/** Looks into a cluster whose members are all ready, and which serves no client although all faults are healed. */
import type { SystemManifest } from '../../api/system.ts';
import type { ExitRecord } from '../model/exits.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { struckMembers } from '../model/record.ts';
import { isSharded } from '../model/shards.ts';
import { watchStarvation } from '../programs/process/starvation.ts';
import type { Diagnosis, Examination } from './breakdowns.ts';
import { Excuses } from './endings.ts';
import { waitUntilServing } from './final_health.ts';
import type { ClusterNode } from './types.ts';

const NAME = 'the cluster';
/** The load alone can fill a disk, a quota or a limit of memory. A sound store then stays ready, and refuses writes. */
const OF_SPACE =
  /ENOSPC|no space|space exceeded|quota exceeded|disk (?:is )?full|maxmemory|insufficient (?:storage|resources)/i;
const LOG_LINES = 20;

type Member = Pick<
  ClusterNode,
  'index' | 'name' | 'service' | 'hasFinished' | 'isOutside' | 'state' | 'serves' | 'processIds' | 'logTail'
>;

export interface Outage extends Pick<Examination, 'faults' | 'exits' | 'signal' | 'watchStarvation'> {
  readonly members: readonly Member[];
  readonly manifest: SystemManifest;
  /** When `settle` was over and all members were ready, in epoch milliseconds. */
  readonly settledAt: number;
  /** How long after that the cluster may take to serve a client. */
  readonly patienceMs: number;
}

/** Waits for a client to be served, and then returns undefined. It does not wait if the outage has an excuse. */
export async function examineOutage(given: Outage): Promise<Diagnosis | undefined> {
  const { members, faults, settledAt, patienceMs, signal } = given;
  const expected = remainingNodes(members, faults).filter(({ hasFinished }) => !hasFinished);
  const known = new Excuses(faults).forUnready() ?? lackOfMembers(given) ?? doubtOfProbe(given);
  if (known !== undefined) return excused(known);
  const pids = expected.flatMap((member) => member.processIds?.() ?? []);
  const wasStarved = (given.watchStarvation ?? watchStarvation)(pids);
  const nodes = expected.filter(({ service }) => service === undefined);
  if (await waitUntilServing(nodes, settledAt + patienceMs, signal)) return undefined;
  // Gameday does not start a sidecar again by itself.
  const isOfSidecar = ({ name }: ExitRecord) => expected.some((member) => name.endsWith(` of ${member.name}`));
  const down = expected.find(({ state }) => state !== 'running') ?? given.exits().find(isOfSidecar);
  if (down !== undefined) return excused(`${down.name} was down`);
  const full = expected.find((member) => OF_SPACE.test(member.logTail(LOG_LINES)));
  if (full !== undefined) return excused(`${full.name} ran out of space`);
  if (wasStarved()) return excused('the machine was too busy to tell');
  const waited = `${Math.round(patienceMs / 1000)} s more`;
  return {
    name: NAME,
    kind: 'no service',
    text: `all nodes were ready, but none served a client, even after ${waited}`,
  };
}

function excused(excuse: string): Diagnosis {
  return {
    name: NAME,
    text: `no node served a client when the run ended, which does not count as a finding because ${excuse}`,
  };
}

/** A system may go on counting the members that were removed. Who holds a shard is not known here, so any removal may do. */
function lackOfMembers({ members, faults, manifest }: Outage): string | undefined {
  const removals = faults.filter(({ kind, injectedAt }) => kind === 'remove' && injectedAt !== undefined);
  const positions = removals.flatMap(struckMembers);
  const removed = members.filter(({ index, isOutside }) => isOutside && positions.includes(index));
  const mayLackMajority = ({ service }: Member) => {
    const count = (some: readonly Member[]) => some.filter((member) => member.service === service).length;
    return isSharded(manifest) || count(remainingNodes(members, faults)) <= count(removed);
  };
  return removed.some(mayLackMajority) ? 'the removal of members may have left no majority' : undefined;
}

/** A run begins only once a write through `connect` has succeeded. Nothing tries `paths.probe` before the first fault. */
function doubtOfProbe({ faults, manifest }: Outage): string | undefined {
  const hasWorked =
    manifest.paths?.probe === undefined || faults.some(({ serviceRecoveredAt }) => serviceRecoveredAt !== undefined);
  return hasWorked ? undefined : '`paths.probe` has never succeeded';
}
