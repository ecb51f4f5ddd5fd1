/**
 * Finds the nodes that have not come back after the faults, and says whether reads from the others show all that the cluster
 * holds.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { SystemManifest } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import { isProbed } from '../inputs/manifest/connected.ts';
import { LEADER } from '../model/bridge.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, injectionName } from '../model/record.ts';
import { hasFailedToHeal } from '../model/safety.ts';
import { exitText } from '../programs/process/exit_status.ts';
import { causeIn } from '../programs/process/log_cause.ts';
import { LOG_LINES } from './readiness.ts';
import { isAnyServing } from './serving.ts';
import type { ClusterNode } from './types.ts';

const POLL_MS = 50;
const PROBE_MS = 2000;
/** A node is asked at least this often, even after the time for its recovery, because it may miss one request on a busy machine. */
const TRIES_MIN = 3;

type Member = Pick<ClusterNode, 'index' | 'name' | 'state' | 'logTail' | 'readiness' | 'hasRole' | 'serves'> &
  Partial<Pick<ClusterNode, 'label' | 'service' | 'hasFinished' | 'exitStatus'>>;

export interface FinalHealth<Node> {
  /** A sentence for each node or backing server that has ended by itself, or is not ready. */
  readonly missing: readonly string[];
  /** The nodes that are ready. */
  readonly nodes: readonly Node[];
  /** Why final reads from these nodes would prove nothing; undefined if they are conclusive. */
  readonly unreadable: string | undefined;
  /** Whether all are ready, and yet none answers the manifest's probe. */
  readonly servesNobody: boolean;
}

/** Waits until `giveUpAt` (epoch milliseconds) for members that run and are not ready, and for a client to be served. */
export async function checkFinalHealth<Node extends Member>(
  members: readonly Node[],
  faults: readonly FaultRecord[],
  manifest: SystemManifest,
  giveUpAt: number,
  signal: AbortSignal,
): Promise<FinalHealth<Node>> {
  const expected = remainingNodes(members, faults).filter(({ hasFinished }) => !hasFinished);
  const absences = await Promise.all(expected.map((member) => whyNotReady(member, giveUpAt, signal)));
  const absent = expected.filter((_, position) => absences[position] !== undefined);
  const nodes = expected.filter((member) => member.service === undefined && !absent.includes(member));
  const missing = absences.filter((absence) => absence !== undefined);
  const found = { missing, nodes, unreadable: undefined, servesNobody: false };
  const unhealed = faults.find(hasFailedToHeal);
  if (unhealed !== undefined)
    return { ...found, unreadable: `the fault "${injectionName(unhealed)}" may still be in force` };
  if (absent.length === 0)
    return { ...found, servesNobody: isProbed(manifest) && !(await waitUntilServing(nodes, giveUpAt, signal)) };
  if (await hasServingLeader(nodes, manifest, signal)) return found;
  const names = listText(absent.map(({ name, label = name }) => label));
  return { ...found, unreadable: `${names} may hold data that the others are missing, and no leader serves clients` };
}

/**
 * Waits until a client is served. A fault's recovery does not prove this, because a system may serve during the fault and hang
 * when a node comes back.
 */
export async function waitUntilServing(
  nodes: readonly Pick<Member, 'serves'>[],
  giveUpAt: number,
  signal: AbortSignal,
): Promise<boolean> {
  for (let tries = 1; !(await isAnyServing(nodes, PROBE_MS, signal)); tries += 1) {
    if (tries >= TRIES_MIN && Date.now() >= giveUpAt) return false;
    await delay(POLL_MS, undefined, { signal });
  }
  return true;
}

async function whyNotReady(member: Member, giveUpAt: number, signal: AbortSignal): Promise<string | undefined> {
  const { label = member.name } = member;
  for (let tries = 1; member.state === 'running'; tries += 1) {
    const answer = await member.readiness();
    if (answer === true) return undefined;
    if (tries >= TRIES_MIN && Date.now() >= giveUpAt)
      return `${label} did not become ready again before the run ended (${answer})${causeFromLog(member)}`;
    await delay(POLL_MS, undefined, { signal });
  }
  const { state, exitStatus } = member;
  if (exitStatus === undefined) return `${label} was still ${state} when the run ended`;
  return `${label} stopped unexpectedly (it ${exitText(exitStatus)})${causeFromLog(member)}`;
}

function causeFromLog(member: Member): string {
  const cause = causeIn(member.logTail(LOG_LINES));
  return cause === undefined ? '' : `: ${cause}`;
}

/** Whether a leader serves clients. If so, a write that it lacks is lost to them, even if the disk of a dead node has it. */
async function hasServingLeader(
  nodes: readonly Member[],
  { roles }: Pick<SystemManifest, 'roles'>,
  signal: AbortSignal,
): Promise<boolean> {
  if (roles?.[LEADER] === undefined) return false;
  const serving = nodes.map(async (node) => (await node.hasRole(LEADER)) && node.serves(PROBE_MS, signal));
  return (await Promise.all(serving)).includes(true);
}
