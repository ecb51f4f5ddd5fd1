import { LIMITS } from '../../../services/avalanche/core/limits.ts';
import { consensusRules } from '../../../services/avalanche/core/rules.ts';
import { idOf, type SignedStatement, withSignature } from '../../../services/avalanche/core/statements.ts';
import type { Height, NodeIndex } from '../../../services/avalanche/core/types.ts';
import { Ballots, type BallotsParts, type Cast } from '../../../services/avalanche/core/voter/ballots.ts';
import type { AvalancheVariation } from '../types.ts';
import { type Candidate, DIGEST, finalAt, HEIGHT, OneLeader, SIGNATURE, STAKES } from './content.ts';

/** Anything that a caller does with the voter. */
export type Call = (voter: Ballots) => unknown;

/** A call that asks for a ballot or a proposal. */
export interface Request {
  readonly name: string;
  readonly candidate?: Candidate;
  readonly call: (voter: Ballots) => Cast | null;
}

/** An honest process as a value. Its voter is made anew from the last start and the calls since then. */
export interface Process {
  readonly node: NodeIndex;
  readonly disk: readonly SignedStatement[];
  readonly start: { readonly height: Height; readonly disk: readonly SignedStatement[] };
  readonly calls: readonly Call[];
}

/** @param height that is being agreed on */
export function started(node: NodeIndex, disk: Process['disk'] = [], height = HEIGHT): Process {
  return { node, disk, start: { height, disk }, calls: [] };
}

export function sign({ statement }: Cast): SignedStatement {
  return withSignature(statement as SignedStatement, SIGNATURE);
}

export function keyOfAll(statements: readonly SignedStatement[]): string {
  return statements.map(idOf).sort().join();
}

/** Makes the real voters of a search, and the requests to them. */
export class Voters {
  readonly #variation: AvalancheVariation;
  readonly #leader: NodeIndex;
  readonly #parts: readonly BallotsParts[];
  readonly views: readonly number[];

  constructor(variation: AvalancheVariation, leader: NodeIndex, views: number) {
    const rules = { ...consensusRules, ...variation.rules };
    const electorate = new OneLeader(STAKES, rules);
    electorate.leader = leader;
    this.#variation = variation;
    this.#leader = leader;
    this.#parts = STAKES.map((_, index) => ({ config: { index, limits: LIMITS }, digest: DIGEST, electorate, rules }));
    this.views = Array.from({ length: views }, (_, view) => view);
  }

  of({ node, start: { height, disk }, calls }: Process): Ballots {
    const { ballots: Voter = Ballots, remembers = true } = this.#variation;
    const chain = { height: height - 1, last: finalAt(height - 1) };
    const voter = new Voter(this.#parts[node]!, chain, remembers ? disk : []);
    for (const call of calls) call(voter);
    return voter;
  }

  /** What a voter takes itself to be free to do. */
  recordOf(voter: Ballots): string {
    let record = '';
    for (const view of this.views) {
      const { propose, notarize, skip, finalize } = voter.viewAt(view);
      record += `${propose.length}${notarize.length}${skip.length}${finalize.length}`;
    }
    return record;
  }

  toNotarize(candidates: readonly Candidate[]): Request[] {
    return this.views.flatMap((view) =>
      candidates.map((candidate): Request => {
        const { checkpoint, reports } = candidate;
        const proposal = { id: '', leader: this.#leader, view, checkpoint, signature: SIGNATURE };
        const isSwapped = reports.map(({ id }) => id).join() !== checkpoint.reports.join();
        const name = `notarize ${checkpoint.id} in view ${view}${isSwapped ? ', with other reports' : ''}`;
        return { name, candidate, call: (voter) => voter.notarize(proposal, reports) };
      }),
    );
  }

  toPropose(candidates: readonly Candidate[]): Request[] {
    return this.views.flatMap((view) =>
      candidates.map(
        ({ checkpoint }): Request => ({
          name: `propose ${checkpoint.id} in view ${view}`,
          call: (voter) => voter.propose(view, checkpoint),
        }),
      ),
    );
  }

  toEndViews(): Request[] {
    return this.views.flatMap((view): Request[] => [
      { name: `skip view ${view}`, call: (voter) => voter.skip(view) },
      { name: `finalize view ${view}`, call: (voter) => voter.finalize(view) },
    ]);
  }
}
