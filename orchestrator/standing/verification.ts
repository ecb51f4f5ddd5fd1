/** Compares the states of all nodes at one applied index, for any system. */

import { setTimeout as delay } from 'node:timers/promises';
import type { ReportedState } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import { type Agreement, StateAgreement } from './agreement.ts';

/** How long to wait for an index at which every node has been seen. */
const WITHIN_MS = 10_000;
/** How long to wait for a node that does not answer. A node that was just started by hand is up by then. */
const SILENCE_MS = 3000;
const POLL_MS = 100;

/** Reads one node's state. Resolves with undefined when the node does not answer. */
export type ReadState = (url: string) => Promise<ReportedState | undefined>;

export interface Verification {
  readonly result: 'equal' | 'different' | 'inconclusive';
  /** The applied index of the comparison; null when there was none. */
  readonly index: number | null;
  readonly sentence: string;
  readonly nodes: readonly VerifiedNode[];
}

export interface VerifiedNode {
  readonly node: number | null;
  readonly url: string;
  readonly reachable: boolean;
  readonly role: string | null;
  readonly applied_index: number | null;
  readonly entries: number | null;
  /** The hash at the index of the comparison. */
  readonly state_hash: string | null;
}

/** Polls the nodes until all their states can be compared, or the time is over. */
export async function compareStates(
  urls: readonly string[],
  read: ReadState,
  signal: AbortSignal,
  withinMs = WITHIN_MS,
): Promise<Verification> {
  const agreement = new StateAgreement(urls.length);
  const all = urls.map((_, node) => node);
  const startedAt = performance.now();
  for (;;) {
    signal.throwIfAborted();
    const states = await Promise.all(urls.map((url) => read(url)));
    for (const [node, state] of states.entries()) if (state !== undefined) recordState(agreement, node, state);
    const answering = all.filter((node) => states[node] !== undefined);
    const allAnswer = answering.length === all.length;
    const found = answering.length === 0 ? ({ result: 'unknown' } as const) : agreement.among(answering);
    const isTimeOver = performance.now() - startedAt > (allAnswer ? withinMs : Math.min(withinMs, SILENCE_MS));
    // After a difference, wait until all nodes were seen at its index: only then is the majority known.
    const isComplete = allAnswer && found.result !== 'unknown' && seenByAll(agreement, all, found.index);
    if (isComplete || isTimeOver) return describe(urls, states, found, agreement);
    await delay(POLL_MS);
  }
}

/** Records a node's current hash, and the hash at its last checkpoint. */
export function recordState(
  agreement: StateAgreement,
  node: number,
  { appliedIndex, hash, checkpoint }: ReportedState,
): void {
  agreement.see(node, { index: appliedIndex, hash });
  // Index 0 means that the node has taken no checkpoint yet.
  if (checkpoint !== undefined && checkpoint.index > 0) agreement.see(node, checkpoint);
}

function seenByAll(agreement: StateAgreement, all: readonly number[], index: number): boolean {
  return all.every((node) => agreement.at(node, index) !== undefined);
}

function describe(
  urls: readonly string[],
  states: readonly (ReportedState | undefined)[],
  found: Agreement,
  agreement: StateAgreement,
): Verification {
  const index = found.result === 'unknown' ? null : found.index;
  const nodes = urls.map((url, position): VerifiedNode => {
    const state = states[position];
    return {
      url,
      node: state === undefined ? null : (state.nodeId ?? position),
      reachable: state !== undefined,
      role: state === undefined ? null : (state.role ?? '–'),
      applied_index: state?.appliedIndex ?? null,
      entries: state?.entries ?? null,
      state_hash: index === null || state === undefined ? null : (agreement.at(position, index) ?? null),
    };
  });
  return { ...conclusion(nodes, found), index, nodes };
}

function conclusion(nodes: readonly VerifiedNode[], found: Agreement): Pick<Verification, 'result' | 'sentence'> {
  const silent = nodes.filter(({ reachable }) => !reachable);
  const others = nodes.length - silent.length;
  switch (found.result) {
    case 'different':
      return { result: 'different', sentence: difference(nodes, found) };
    case 'equal': {
      if (silent.length === 0) {
        const all = nodes.length === 2 ? 'both nodes' : `all ${nodes.length} nodes`;
        const same = nodes.length === 1 ? 'one node, with the state' : `${all} have the same state,`;
        return { result: 'equal', sentence: `${same} ${found.hash} at index ${found.index}` };
      }
      const rest = others === 1 ? 'only one node answers, so there is nothing to compare' : `the other ${others} agree`;
      return { result: 'inconclusive', sentence: `${silence(silent)}; ${rest}` };
    }
    case 'unknown': {
      if (silent.length > 0) return { result: 'inconclusive', sentence: silence(silent) };
      const indices = nodes.map((node) => `${name(node)} ${node.applied_index}`).join(', ');
      return { result: 'inconclusive', sentence: `the nodes were never at the same index; last applied: ${indices}` };
    }
  }
}

function difference(nodes: readonly VerifiedNode[], { odd, index }: Agreement & { result: 'different' }): string {
  if (odd.length === 0) return `the states differ at index ${index}, and there is no majority`;
  const who = odd.map((position) => `${name(nodes[position]!)} has ${nodes[position]!.state_hash}`).join(', ');
  const right = nodes.find((node, position) => node.state_hash !== null && !odd.includes(position))?.state_hash;
  return `${who} at index ${index}, where the majority has ${right}`;
}

function silence(silent: readonly VerifiedNode[]): string {
  const hosts = silent.map(({ url }) => new URL(url).host);
  return `${listText(hosts)} ${hosts.length === 1 ? 'does' : 'do'} not answer`;
}

function name({ node, url }: VerifiedNode): string {
  return `node ${node} (${new URL(url).host})`;
}
