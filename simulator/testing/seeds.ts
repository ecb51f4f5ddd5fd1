import { availableParallelism } from 'node:os';
import { describe, expect, test } from '@jest/globals';
import { unreachedBranches } from '../coverage.ts';
import { EMPTY_TALLY, type Found, runFleet } from '../fleet.ts';
import type { PlantedBug } from '../planted.ts';
import { formatRepetition } from '../repetition.ts';
import { simulatedSystem } from '../systems.ts';
import type { Failure } from '../types.ts';

const SEEDS = 25;
const MANY_SEEDS = 1000;
const LONG_TIMEOUT_MS = 1_800_000;

/**
 * The minimum mean count per run of each event, by its name in `Outcome.stats`. A run in which nothing happens is
 * always safe, so it proves nothing.
 */
type Means = Readonly<Record<string, number>>;

/** Defines the test that the first seeds of a simulated system hold. */
export function testSeeds(system: string, means: Means): void {
  test(`${SEEDS} seeds are safe, and well again when everything is mended`, async () => {
    const { plan, run } = simulatedSystem(system);
    const stats = new Map<string, number>();
    for (let seed = 1; seed <= SEEDS; seed++) {
      const outcome = await run(plan(seed), { bug: null });
      if (outcome.failure) throw new Error(describeFailure(system, seed, outcome.failure));
      for (const [name, count] of Object.entries(outcome.stats)) stats.set(name, (stats.get(name) ?? 0) + count);
    }
    for (const [stat, least] of Object.entries(means)) expect(stats.get(stat)! / SEEDS).toBeGreaterThan(least);
  });
}

function describeFailure(system: string, seed: number, { kind, invariant, message }: Failure): string {
  const repeat = `npx ${formatRepetition({ system, seed, bug: null, reduction: {} })}`;
  return `${kind}, ${invariant}: ${message}\nrepeat: ${repeat}`;
}

/**
 * Defines the tests that a thousand seeds hold, and reach what a few may not.
 * @param rare moments that no run must have, but some
 */
export function testManySeeds(system: string, means: Means, rare: readonly string[]): void {
  describe(`${MANY_SEEDS} seeds`, () => {
    let tally = EMPTY_TALLY;

    test(
      'are safe, and well again when everything is mended',
      async () => {
        const workers = availableParallelism();
        tally = await runFleet({
          system,
          bug: null,
          keepGoing: false,
          from: 1,
          count: MANY_SEEDS,
          workers,
          coverage: true,
        });
        for (const { seed, failure } of tally.failures) throw new Error(describeFailure(system, seed, failure));
        expect(tally.seeds).toBe(MANY_SEEDS);
        for (const [stat, least] of Object.entries(means)) {
          expect(tally.stats[stat]! / MANY_SEEDS).toBeGreaterThan(least);
        }
      },
      LONG_TIMEOUT_MS,
    );

    test('reach every branch of the core that a seed can reach', () => {
      expect(unreachedBranches(system, tally.reached!).filter(({ reason }) => reason === undefined)).toEqual([]);
    });

    test.each(rare)('%s is reached', (name) => {
      expect(tally.stats[name]).toBeGreaterThan(0);
    });
  });
}

type Bug = Omit<PlantedBug<unknown>, 'variation'>;

/** The first seed from 1 on whose run fails, within the bound that the bug states. */
export async function firstCatch(system: string, bug: Bug): Promise<Omit<Found, 'traceHash'>> {
  const found = isSoonNoticed(bug) ? await firstHere(system, bug) : await firstOfFleet(system, bug);
  if (found === undefined) throw new Error(`${bug.name}: not noticed in seeds 1 to ${bug.seedsMax}`);
  return found;
}

/** Most bugs show within a few seeds: before a worker thread has loaded the core. */
async function firstHere(system: string, { name, seedsMax }: Bug) {
  const { plan, run } = simulatedSystem(system);
  for (let seed = 1; seed <= seedsMax; seed++) {
    const { failure } = await run(plan(seed), { bug: name });
    if (failure) return { seed, failure };
  }
  return undefined;
}

async function firstOfFleet(system: string, { name, seedsMax }: Bug) {
  const workers = availableParallelism();
  const { failures } = await runFleet({ system, bug: name, keepGoing: false, from: 1, count: seedsMax, workers });
  return failures[0];
}

/** Defines the tests that each of these planted bugs is noticed, and by the invariant that forbids it. */
export function testPlantedBugs(system: string, bugs: readonly Bug[]): void {
  test.each(bugs)('$name: a program in which $mistake is noticed', async (bug) => {
    const { seed, failure } = await firstCatch(system, bug);
    const repeat = `npx ${formatRepetition({ system, seed, bug: bug.name, reduction: {} })}`;
    expect({ repeat, message: failure.message, invariant: failure.invariant }).toMatchObject({
      invariant: expect.stringMatching(new RegExp(`^(${bug.caughtBy.join('|')})$`)),
    });
    // No false alarm: the same run without the bug.
    const { plan, run } = simulatedSystem(system);
    expect((await run(plan(seed), { bug: null })).failure).toBeNull();
  });
}

/** The others take hundreds of seeds, for which `npm test` has no time. */
export function isSoonNoticed({ seedsMax }: Pick<PlantedBug<unknown>, 'seedsMax'>): boolean {
  return seedsMax < 400;
}
