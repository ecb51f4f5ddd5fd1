/** Avalanche's sampled polls in a loop without messages: nodes ask each other which of two rivals they prefer, until all have accepted one. */
import { Prng } from '../../../basics/prng.ts';
import { StakeSampler } from '../../../simulator/avalanche/polling/sampler.ts';
import { Snowflake } from '../../../simulator/avalanche/polling/snowflake.ts';

/** The defaults of avalanchego, `snow/consensus/snowball/parameters.go`. */
const PARAMETERS = { sampleSize: 20, alphaPreference: 15, alphaConfidence: 15, beta: 20 };

export interface Agreement {
  /** Preferences that were sampled. */
  readonly queries: number;
  /** In each, every node that has not accepted polls once. */
  readonly rounds: number;
}

/** From an even split until the last node has accepted. @throws when two nodes have accepted different rivals */
export function agree(nodes: number, random: Prng): Agreement {
  const voters = Array.from({ length: nodes }, (_, node) => new Snowflake(PARAMETERS, node % 2 === 0 ? 0 : 1));
  const sampler = new StakeSampler(voters.map(() => 1));
  let polls = 0;
  let rounds = 0;
  for (let undecided = voters; undecided.length > 0; rounds++) {
    polls += undecided.length;
    undecided = undecided.filter((asker) => !poll(asker, voters, sampler, random));
  }
  if (voters.some(({ preference }) => preference !== voters[0]!.preference)) throw new Error('rivals were accepted');
  return { queries: polls * PARAMETERS.sampleSize, rounds };
}

/** @returns whether the asker has accepted one of the two by this */
function poll(asker: Snowflake, voters: readonly Snowflake[], sampler: StakeSampler, random: Prng): boolean {
  let second = 0;
  for (const node of sampler.draw(PARAMETERS.sampleSize, random)) second += voters[node]!.preference;
  asker.record(PARAMETERS.sampleSize - second, second);
  return asker.isAccepted;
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
  for (const before = process.cpuUsage(); spent < seconds;) {
    const agreement = agree(nodes, random);
    queries += agreement.queries;
    rounds.push(agreement.rounds);
    const { user, system } = process.cpuUsage(before);
    spent = (user + system) / 1e6;
  }
  return { queriesPerSecond: queries / spent, rounds };
}
