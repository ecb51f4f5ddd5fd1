import { BEGINNING, Chain } from '../../../services/avalanche/core/chain.ts';
import { resolve } from '../../../services/avalanche/core/resolve.ts';
import type { Certificate, ChainSnapshot, Id, Report, Spending } from '../../../services/avalanche/core/types.ts';
import type { Scope } from './scopes.ts';

/** Node 0 is the voter. The adversary has the other three, and so can certify what it likes. */
export const STAKES = [1, 1, 1, 1];
const OTHERS = [1, 2, 3];
const SIGNATURE = Uint8Array.of(1);

export interface Certified {
  readonly certificate: Certificate;
  readonly reports: readonly Report[];
  readonly after: ChainSnapshot;
  readonly outcome: string;
}

/** Every series of checkpoints whose reports each have at most one tip, once for each outcome. */
export function chainsOf(scope: Scope, before = BEGINNING): Certified[][] {
  if (before.height === scope.checkpoints) return [[]];
  const chain = new Chain(scope.limits, before);
  const tips = [[], ...scope.vertices.filter((vertex) => !chain.isPremature(vertex)).map(({ id }) => [id])];
  const byOutcome = new Map<string, Certified>();
  for (const shown of tips.flatMap((a) => tips.flatMap((b) => tips.map((c) => [a, b, c])))) {
    const certified = certify(scope, before, shown);
    // Once all transactions are decided, it no longer matters which vertices are settled when.
    const isIdle = scope.vertices.every((it) => it.transactions.every((each) => chain.stateOf(each) === 'spent'));
    if (!byOutcome.has(certified.outcome) && !(isIdle && byOutcome.size > 0))
      byOutcome.set(certified.outcome, certified);
  }
  return [...byOutcome.values()].flatMap((first) => chainsOf(scope, first.after).map((rest) => [first, ...rest]));
}

/** Resolves reports by the real rules, with all vertices at hand. */
export function resolveIn({ vertices }: Scope, chain: Chain, reports: readonly Report[]) {
  const vertexOf = (id: Id) => vertices.find((vertex) => vertex.id === id && !chain.isVoid(vertex));
  return resolve(reports, chain, STAKES, vertexOf);
}

function certify(scope: Scope, before: ChainSnapshot, tips: readonly Id[][]): Certified {
  const height = before.height + 1;
  const id = `checkpoint ${height}`;
  const signed = { height, signature: SIGNATURE };
  const reports = OTHERS.map((reporter, i) => ({ ...signed, id: `${reporter}`, reporter, tips: tips[i]!, loose: [] }));
  const ballots = OTHERS.map((voter) => ({ ...signed, id, voter, kind: 'finalize' as const, view: 0, checkpoint: id }));
  const checkpoint = { id, height, previous: before.last, reports: reports.map((report) => report.id) };
  const chain = new Chain(scope.limits, before);
  const { final, contested, settled } = resolveIn(scope, chain, reports);
  chain.advance(id, { contested, settled });
  const ids = (transactions: readonly Spending[]) => transactions.map((each) => each.id);
  const changes = Object.entries({ final: ids(final), contested: ids(contested), settled })
    .filter(([, list]) => list.length > 0)
    .map(([change, list]) => `${list.toSorted().join(' and ')} ${change}`);
  const outcome = changes.join(', ') || 'nothing';
  return { certificate: { checkpoint, ballots }, reports, after: chain.snapshot(), outcome };
}
