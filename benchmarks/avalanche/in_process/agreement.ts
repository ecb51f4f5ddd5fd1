/** The core's own parts in a loop without messages: nodes ask each other which of two rivals they prefer, until all have accepted one. */
import { Prng } from '../../../kit/prng.ts';
import { type Candidate, Conflicts } from '../../../services/avalanche/core/conflicts.ts';
import { StakeSampler } from '../../../services/avalanche/core/sampler.ts';
import type { Transaction } from '../../../services/avalanche/core/types.ts';

/** The defaults of avalanchego, `snow/consensus/snowball/parameters.go`. */
const SAMPLE_SIZE = 20;
const THRESHOLDS = { alphaPreference: 15, alphaConfidence: 15, beta: 20 };

const EMPTY = new Uint8Array(0);
const [RED, BLUE] = ['red', 'blue'].map(
  (id): Transaction => ({ id, account: '', sequences: [0], payload: EMPTY, publicKey: EMPTY, signature: EMPTY }),
) as [Transaction, Transaction];

/** One node's view of the two. */
interface Voter {
  readonly conflicts: Conflicts;
  readonly red: Candidate;
  readonly blue: Candidate;
}

export interface Agreement {
  /** Preferences that were sampled. */
  readonly queries: number;
  /** In each, every node that has not accepted polls once. */
  readonly rounds: number;
}

/** From an even split until the last node has accepted. @throws when one node has accepted red and another one blue */
export function agree(nodes: number, random: Prng): Agreement {
  const voters = Array.from({ length: nodes }, (_, node) => voter(node % 2 === 0));
  const sampler = new StakeSampler(voters.map(() => 1));
  let polls = 0;
  let rounds = 0;
  for (let undecided = voters; undecided.length > 0; rounds++) {
    polls += undecided.length;
    undecided = undecided.filter((asker) => !poll(asker, voters, sampler, random));
  }
  if (voters.some(({ red }) => red.isAccepted !== voters[0]!.red.isAccepted)) throw new Error('rivals were accepted');
  return { queries: polls * SAMPLE_SIZE, rounds };
}

function voter(heardOfRedFirst: boolean): Voter {
  const conflicts = new Conflicts(THRESHOLDS);
  const first = conflicts.add(heardOfRedFirst ? RED : BLUE);
  const second = conflicts.add(heardOfRedFirst ? BLUE : RED);
  return heardOfRedFirst ? { conflicts, red: first, blue: second } : { conflicts, red: second, blue: first };
}

/** @returns whether the asker has accepted one of the two by this */
function poll({ conflicts, red, blue }: Voter, voters: readonly Voter[], sampler: StakeSampler, random: Prng): boolean {
  let reds = 0;
  let blues = 0;
  for (const node of sampler.draw(SAMPLE_SIZE, random)) {
    const asked = voters[node]!;
    if (asked.red.isPreferred && asked.red.isStored) reds += 1;
    if (asked.blue.isPreferred && asked.blue.isStored) blues += 1;
  }
  const isRed = conflicts.record(red, reds);
  const isBlue = conflicts.record(blue, blues);
  // There is no disk here, so a node's writes are durable at once.
  for (const id of conflicts.takeRemembered()) conflicts.stored(id);
  return isRed || isBlue;
}

export interface Speed {
  /** Per second of this process's CPU time, so that other work on the machine does not count. */
  readonly queriesPerSecond: number;
  /** The number of rounds that each agreement took. */
  readonly rounds: readonly number[];
}

/** Runs one agreement after another for at least `seconds`. */
export function agreeRepeatedly(nodes: number, seconds: number, seed: number): Speed {
  const random = new Prng(seed);
  const rounds: number[] = [];
  let queries = 0;
  let spent = 0;
  for (const before = process.cpuUsage(); spent < seconds; ) {
    const agreement = agree(nodes, random);
    queries += agreement.queries;
    rounds.push(agreement.rounds);
    const { user, system } = process.cpuUsage(before);
    spent = (user + system) / 1e6;
  }
  return { queriesPerSecond: queries / spent, rounds };
}
