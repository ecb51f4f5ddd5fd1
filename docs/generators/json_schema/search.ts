/** The JSON of `search`. */
import { z } from 'zod';
import { exitCode, flag, list, number, text, texts } from './fields.ts';

const counts = z.record(text, number);
const incidents = list({
  trial: number,
  text,
  scenario: text,
  seed: number,
  directory: text.describe('Its history and logs, which only the first ones keep.').optional(),
});

const finding = z.object({
  checker: text,
  alert: text,
  text,
  trial: number,
  secondsToFinding: number,
  hasRepeated: flag.describe('Null if that was not settled.').nullable(),
  reproduces: z.object({ objected: number, trials: number }),
  steps: texts.describe('What made the scenario smaller.'),
  isSmallest: flag,
  scenario: text,
  report: text.nullable(),
  original: text.describe('The scenario of the trial that objected first.'),
  directory: text.describe('The history and logs of that trial.'),
});

export const SEARCH_DOCUMENTS = {
  search: z.object({
    exitCode,
    result: z.enum(['finding', 'no finding', 'inconclusive']),
    reason: text.describe('Why the search is inconclusive.').optional(),
    interrupted: text.describe('The signal that ended it.').optional(),
    system: text,
    seed: number,
    seconds: number.describe('Until the finding, like the counts and rates of trials.'),
    trials: number,
    judgedTrials: number,
    trialsPerMinute: number,
    faultsPerMinute: number,
    finding: finding.nullable(),
    covered: z.object({
      operations: number,
      faults: counts.describe('Injections by kind. The other counts are trials.'),
      loads: counts,
      operationKinds: counts,
      nodes: counts,
      parameters: counts,
      checkers: counts,
    }),
    notCovered: z.object({
      untried: texts,
      leftOut: texts.describe('What could not be tried, each with the reason.'),
      undecided: z.record(text, z.object({ trials: number, reason: text })),
    }),
    casualties: incidents,
    unjudged: incidents,
  }),
};
