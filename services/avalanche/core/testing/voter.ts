import { Electorate } from '../agreement.ts';
import { BEGINNING } from '../chain.ts';
import { LIMITS } from '../limits.ts';
import { Resolver } from '../resolve.ts';
import { consensusRules } from '../rules.ts';
import { UNSIGNED } from '../statements.ts';
import type { Certificate, ChainSnapshot, Limits, Report, Statement, Vertex } from '../types.ts';
import { Voter } from '../voter/voter.ts';
import { digest, report } from './content.ts';

const STAKES = [1, 1, 1, 1];

interface Start {
  readonly chain?: Partial<ChainSnapshot>;
  readonly statements?: readonly Statement[];
  readonly limits?: Partial<Limits>;
}

/** The voter of nodes 0 and 1 of four. */
export function startVoter({ chain, statements = [], limits }: Start = {}): Voter {
  const config = { index: 0, nodes: [0, 1], stakes: STAKES, limits: { ...LIMITS, ...limits } };
  const parts = { config, digest, electorate: new Electorate(STAKES, consensusRules), resolver: new Resolver() };
  return new Voter(parts, { chain: { ...BEGINNING, ...chain }, statements });
}

/** A certificate for the voter's next checkpoint. */
export function certify({ chain }: Voter, reports: readonly Report[]): Certificate {
  const height = chain.height + 1;
  const checkpoint = { id: `checkpoint ${height}`, height, previous: chain.last, reports: reports.map(({ id }) => id) };
  const ballot = { kind: 'finalize', height, view: 0, checkpoint: checkpoint.id, signature: UNSIGNED } as const;
  return { checkpoint, ballots: [1, 2, 3].map((voter) => ({ ...ballot, id: `of ${voter}`, voter })) };
}

/** Gives the voter a checkpoint with one report for each of these vertices. */
export function advance(voter: Voter, ...shown: Vertex[]): void {
  const reports = shown.map(({ id }, reporter) => report(reporter, [id]));
  voter.advance(certify(voter, reports), reports, (id) => shown.find((vertex) => vertex.id === id));
}
