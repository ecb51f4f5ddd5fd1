/**
 * Decides whether the replicas of a run must converge, and how long they may take. They need not while a fault lasts.
 */
import type { Claims } from '../../../api/system.ts';
import { LEADER } from '../../model/bridge.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { lostNodes } from '../../model/permanent_faults.ts';
import type { FaultRecord } from '../../model/record.ts';
import type { ReadNode } from '../final_reads.ts';
import type { Terms } from './watch.ts';

/** The time that nodes get to catch up after the last fault is healed. No scenario's objective allows a longer recovery. */
export const EQUAL_WITHIN_MS = 30_000;

/** TCP waits twice as long after each lost packet, and at most this long. */
const RETRANSMISSION_MS_MAX = 120_000;
const AFTER_RETRANSMISSION_MS = 10_000;

export interface TermsInput {
  /** The nodes, without those that a fault has removed permanently. */
  readonly nodes: readonly ReadNode[];
  /** The number of all nodes. Default: that of `nodes`. */
  readonly clusterSize?: number;
  /** The number of nodes that are members in the end. Default: `clusterSize`. */
  readonly memberCount?: number;
  readonly faults?: readonly FaultRecord[];
  readonly claims: Claims;
  readonly equalWithinMs: number;
}

export interface RunTerms extends Terms {
  /** Why no replica is expected to converge in this run; undefined if they are. */
  readonly exemption: string | undefined;
}

export function convergenceTerms(input: TermsInput): RunTerms {
  const { nodes, clusterSize = nodes.length, memberCount = clusterSize } = input;
  const exemption = whyExempt(input);
  return {
    stuckAfterMs: stuckAfter(input),
    exemption,
    async leaders() {
      const leads = await Promise.all(nodes.map((node) => node.hasRole?.(LEADER).catch(() => false)));
      return nodes.filter((_, place) => leads[place]).map(({ index }) => index);
    },
    excuse(seen, leaders, replicas = memberCount) {
      if (exemption !== undefined || seen.length === replicas) return exemption;
      const left = `only ${seen.length} of ${replicas} nodes answer`;
      if (2 * seen.length <= replicas) return left;
      return leaders.some((leader) => seen.includes(leader))
        ? undefined
        : `${left}, and none of them is known to be the leader`;
    },
  };
}

function whyExempt({ claims, faults = [], nodes, clusterSize = nodes.length }: TermsInput): string | undefined {
  if (claims.convergesWithinSeconds === 'never') return 'the manifest does not claim that they converge';
  if ([...lostNodes(faults)].some((position) => position >= clusterSize)) return 'a backing server is gone for good';
  // A misbehaving node is a defect of the system itself, so the replicas must still converge.
  const lasting = faults.find(
    ({ kind, isPermanent, injectedAt }) =>
      isPermanent && injectedAt !== undefined && FAULTS[kind].unhealed === 'serving' && kind !== 'misbehave',
  );
  return lasting && `the fault ${lasting.name} is never healed`;
}

/**
 * Returns how long the replicas may stay unchanged. After a long network fault, a TCP connection may stay silent for as
 * long again.
 */
function stuckAfter({ claims: { convergesWithinSeconds }, faults = [], equalWithinMs }: TermsInput): number {
  if (equalWithinMs === 0) return 0;
  const ofNetwork = faults.filter(({ kind }) => ['link', 'network'].includes(FAULTS[kind].family));
  const times = ofNetwork.flatMap(({ injectedAt, healedAt }) => (injectedAt && healedAt ? [injectedAt, healedAt] : []));
  const disturbedMs = Math.min(Math.max(...times) - Math.min(...times), RETRANSMISSION_MS_MAX);
  const claimedMs = typeof convergesWithinSeconds === 'number' ? convergesWithinSeconds * 1000 : equalWithinMs;
  return times.length === 0 ? claimedMs : Math.max(claimedMs, disturbedMs + AFTER_RETRANSMISSION_MS);
}
