/** `cluster sync-status` and `cluster resync`: show and repair a follower that lags. */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import {
  durationLiteral,
  EXIT,
  type ExitCode,
  GamedayError,
  note,
  pathWord,
  print,
  printJson,
  type Verification,
} from '../../../orchestrator/index.ts';
import type { FollowerSync, SyncStatus } from '../api.ts';
import { chooseNodes } from './cluster_commands.ts';
import type { BombarderContext } from './context.ts';
import { NodeClient } from './node_client.ts';
import { isUnheard, syncLines } from './sync_lines.ts';
import { verify } from './verify.ts';

const FIND_WITHIN_MS = 5000;
const RESYNC_WITHIN_MS = 30_000;
const POLL_MS = 100;

export async function syncStatusCommand(
  context: BombarderContext,
  flags: { readonly leader?: string; readonly json: boolean },
): Promise<ExitCode> {
  const { sync, leader } = await findSync(context, flags.leader);
  if (flags.json) {
    printJson(context, { leader_url: leader.url, ...sync });
    return EXIT.pass;
  }
  const { term, commit_index, leader_id } = sync;
  print(context, `Leader ${leader.address} (node ${leader_id}), term ${term}, commit index ${commit_index}`);
  for (const line of syncLines(sync.followers, context.terminal.outColors)) print(context, line);
  for (const follower of sync.followers) {
    const hint = adviceFor(follower, leader.url);
    if (hint !== undefined) note(context, hint);
  }
  return EXIT.pass;
}

function adviceFor(follower: FollowerSync, leader: string): string | undefined {
  const { address, status, last_contact_ms, snapshot } = follower;
  if (status === 'desynced') {
    const silent = last_contact_ms === null ? null : durationLiteral(round(last_contact_ms));
    const heard = isUnheard(follower) ? `has not answered this leader for ${silent}` : `last responded ${silent} ago`;
    const since = silent === null ? 'has never responded' : heard;
    return `${address} ${since}. If it is down, start it: it catches up by itself. If it is running: \`bombarder cluster resync --leader ${leader} --target ${address}\``;
  }
  if (snapshot !== undefined)
    return `${address} is receiving a snapshot: ${snapshot.bytes_sent} of ${snapshot.bytes_total} bytes`;
  return undefined;
}

function round(milliseconds: number): number {
  return Math.round(milliseconds / 100) * 100;
}

export async function resyncCommand(
  context: BombarderContext,
  flags: { readonly leader?: string; readonly target: string; readonly json: boolean },
): Promise<ExitCode> {
  const { leader } = await findSync(context, flags.leader);
  const target = new NodeClient(`http://${flags.target}`);
  const before = { received: await received(target), sent: await sent(leader) };
  if (before.received === undefined) {
    throw new GamedayError('UNREACHABLE', `${target.address} does not answer: start it, and it catches up by itself`);
  }
  const startedAt = performance.now();
  const accepted = await leader.forceResync(target.address);
  if (accepted === undefined)
    throw new GamedayError(
      'UNREACHABLE',
      `${leader.address} did not answer: it may no longer be the leader, try again`,
    );
  if ('error' in accepted) throw new GamedayError('RESYNC_REFUSED', `${leader.address} refused: ${accepted.error}`);
  note(context, `sending a snapshot at index ${accepted.snapshot_index} to ${target.address}`);
  const counts = { received: before.received, sent: before.sent ?? 0 };
  const end = await untilResynced(context, { leader, target, counts });
  const seconds = Math.round(performance.now() - startedAt) / 1000;
  const { result } = await verify([leader.url, target.url], context.signals.signal);
  const good = end.how !== 'missing' && end.follower?.status === 'healthy' && result === 'equal';
  if (flags.json) printJson(context, { ...accepted, ...end, state: result, resynced: good, seconds });
  else print(context, resyncSentence(context, { target: target.address, end, state: result, seconds }));
  return good ? EXIT.pass : EXIT.fail;
}

export interface ResyncEnd {
  /** This is `needless` if the node already had all that the snapshot holds, and told the leader so. */
  readonly how: 'installed' | 'needless' | 'missing';
  readonly follower: FollowerSync | null;
}

/** Waits until the target has installed the snapshot or declined it, and is healthy again. */
async function untilResynced(
  context: BombarderContext,
  given: {
    readonly leader: NodeClient;
    readonly target: NodeClient;
    readonly counts: { readonly received: number; readonly sent: number };
  },
): Promise<ResyncEnd> {
  const { leader, target, counts } = given;
  const deadline = performance.now() + RESYNC_WITHIN_MS;
  for (;;) {
    context.signals.signal.throwIfAborted();
    const [atTarget, atLeader, sync] = await Promise.all([received(target), sent(leader), leader.syncStatus()]);
    const follower = sync?.followers.find(({ address }) => address === target.address) ?? null;
    const installed = (atTarget ?? 0) > counts.received;
    const done = installed || (atLeader ?? 0) > counts.sent;
    const how = installed ? 'installed' : done ? 'needless' : 'missing';
    if ((done && follower?.status === 'healthy') || performance.now() > deadline) return { how, follower };
    await delay(POLL_MS);
  }
}

async function received(node: NodeClient): Promise<number | undefined> {
  return (await node.resyncStats())?.snapshots_received;
}

async function sent(node: NodeClient): Promise<number | undefined> {
  return (await node.resyncStats())?.snapshots_sent;
}

function resyncSentence(
  context: BombarderContext,
  given: { target: string; end: ResyncEnd; state: Verification['result']; seconds: number },
): string {
  const { outColors } = context.terminal;
  const { target, end, state, seconds } = given;
  const { how, follower } = end;
  const within = `(${seconds.toFixed(1)} s)`;
  if (how === 'missing') return outColors.red(`✘ ${target} did not install the snapshot ${within}: see its log`);
  const what = how === 'installed' ? 'installed the snapshot' : 'already had everything in the snapshot';
  if (follower?.status !== 'healthy')
    return outColors.yellow(
      `? ${target} ${what} and is ${follower?.status ?? 'not a member'} ${within}: check again with sync-status`,
    );
  const held = `${target} ${what}, is healthy, lag ${follower.lag}`;
  switch (state) {
    case 'equal':
      return outColors.green(`✔ ${held}, with the same state as the leader ${within}`);
    case 'different':
      return outColors.red(
        `✘ ${held}, but its STATE DIFFERS from the leader's: a snapshot does not replace what a node has applied. ` +
          'Keep its data to find the cause, and start it with an empty directory under a new id, see ' +
          pathWord(context, join(context.root, 'services/kv/README.md')),
      );
    case 'inconclusive':
      return outColors.yellow(`? ${held}; its state could not be compared with the leader's ${within}`);
  }
}

/** Finds the leader and its sync status through `url`, which may be a follower, or through the known nodes. Waits for an election. */
async function findSync(
  context: BombarderContext,
  url: string | undefined,
): Promise<{ readonly sync: SyncStatus; readonly leader: NodeClient }> {
  const local = await chooseNodes(context, undefined);
  // If `url` is a node of the local cluster, ask all its nodes, since that node may be down.
  const known = url === undefined || local.includes(url) ? local : [url];
  if (url !== undefined && local.includes(url) && (await new NodeClient(url).status()) === undefined)
    note(context, `${new URL(url).host} does not answer; asking the other nodes`);
  const deadline = performance.now() + FIND_WITHIN_MS;
  for (;;) {
    context.signals.signal.throwIfAborted();
    const statuses = await Promise.all(known.map((each) => new NodeClient(each).status()));
    if (statuses.every((status) => status === undefined)) throw unreachable(known, url);
    const leaderUrl = statuses.find((status) => status?.leader_url)?.leader_url;
    const found = leaderUrl ? await askLeader(new NodeClient(leaderUrl)) : undefined;
    if (found !== undefined) return found;
    if (performance.now() > deadline) throw noLeader(known);
    await delay(POLL_MS);
  }
}

/** Resolves with undefined if the node is no longer the leader. */
async function askLeader(leader: NodeClient) {
  const [status, sync] = await Promise.all([leader.status(), leader.syncStatus()]);
  return status?.is_leader && sync !== undefined ? { sync, leader } : undefined;
}

function unreachable(known: readonly string[], url: string | undefined): GamedayError {
  const hosts = known.map((each) => new URL(each).host).join(', ');
  const remedy =
    url === undefined ? 'run `bombarder cluster start`' : 'give the URL of a running node; any of them will do';
  return new GamedayError('UNREACHABLE', `no answer from ${hosts}: ${remedy}`);
}

function noLeader(known: readonly string[]): GamedayError {
  const hosts = known.map((each) => new URL(each).host).join(', ');
  return new GamedayError(
    'NO_LEADER',
    `${hosts}: no leader for ${FIND_WITHIN_MS / 1000} s. A majority of the nodes must be running: see \`bombarder cluster status\``,
  );
}
