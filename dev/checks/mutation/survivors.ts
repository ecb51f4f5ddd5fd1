/** The mutants that no test can notice, each with the reason why it changes nothing. All others must fail a test. */

interface Survivors {
  readonly reason: string;
  /** As `mutants.long.test.ts` prints them. Each stands for one mutant. */
  readonly changes: readonly string[];
}

/** By file below the core. */
export const SURVIVORS: Readonly<Record<string, readonly Survivors[]>> = {
  'agreement.ts': [
    {
      reason: 'no tally is for an undefined checkpoint, so its quorum is empty',
      changes: ['notarized !== undefined → true'],
    },
    {
      reason: 'it only saves a look-up of the same tally',
      changes: ['view.latest?.kind === kind && view.latest.checkpoint === checkpoint → false'],
    },
    {
      reason: '`record` has dropped a second ballot of the same kind and checkpoint before it looks for evidence',
      changes: ['a.checkpoint !== b.checkpoint → true'],
    },
  ],
  'voter/ballots.ts': [
    {
      reason: 'it only frees memory: a statement binds at its own height, and heights only grow',
      changes: [
        'this.#stored.filter((each) => heightOf(each) > height) → this.#stored',
        'heightOf(each) > height → true',
        'heightOf(each) > height → heightOf(each) >= height',
      ],
    },
  ],
  'voter/proposals.ts': [
    {
      reason: 'two reports of one reporter name a node twice, which the next lines refuse',
      changes: ['report.reporter < reports[place - 1]!.reporter → report.reporter <= reports[place - 1]!.reporter'],
    },
  ],
};
