/** The JSON of `gate`, `simulate` and `bench`. */
import { z } from 'zod';
import type { BenchResult } from '../../../orchestrator/model/benchmark.ts';
import { FIGURES, type GateRecord } from '../../../orchestrator/model/gate.ts';
import type { Failure } from '../../../simulator/types.ts';
import { exitCode, flag, list, number, optional, result, text, texts, time } from './fields.ts';
import { mirror } from './mirror.ts';

const trials = list(
  optional({
    throughput: number.describe('Operations per second.'),
    cpu: number.describe("The nodes' CPU seconds per operation."),
    p50: number.describe('Seconds.'),
    p95: number.describe('Seconds.'),
    mean: number.describe('Seconds.'),
    control: number.describe('The seconds that a fixed computation took while no node was running.'),
    others: number.describe('The share of the processors that other programs used.'),
    isSaturated: flag,
    isCutShort: flag,
  }),
).meta({ id: 'trials' });
const side = z.object({ name: text, commit: text.optional() });
const pace = { operations: number, ratePerSecond: number };

const gateRecord = mirror<GateRecord>()(
  z.object({
    version: z.literal(1),
    id: text,
    startedAt: time,
    machine: text,
    sides: z.object({ base: side, head: side }),
    expected: text.describe('The commit or the flag that declared a regression to be expected.').optional(),
    systems: list({
      system: text,
      result: z.enum([...result.options, 'skipped', 'error']),
      reason: text,
      rounds: list({ base: trials, head: trials, isPaired: flag }),
      figures: list({
        figure: z.enum(FIGURES),
        base: number,
        head: number,
        change: number.describe('How much worse the head is: 0.1 is 10 % more time for the same work.'),
        lower: number,
        upper: number,
      }),
      ...optional({
        doubts: texts,
        workload: text,
        load: z.object({
          ...pace,
          turnMs: number,
          scenarios: z.record(text, z.object({ ...pace, pausingSeconds: number.optional() })).optional(),
        }),
      }),
    }),
  }),
);

const failure = mirror<Failure>()(
  z.object({
    kind: z.enum(['safety', 'liveness']),
    invariant: text,
    message: text,
    atUs: number.describe('Microseconds of simulated time.'),
    step: number,
  }),
);
const reproduction = { failure, traceHash: text, repeat: text.describe('The command that repeats the failure.') };

const simulate = z.object({
  exitCode,
  system: text,
  bug: text.nullable(),
  from: number.describe('The first seed.'),
  seeds: number,
  messages: number,
  events: number,
  stats: z.record(text, number),
  simulatedSeconds: number,
  seconds: number,
  seedsPerSecond: number,
  messagesPerSecond: number,
  interrupted: text.describe('The signal that ended the command.').nullable(),
  traceHash: text.describe('Only with --seed.').nullable(),
  failures: list({
    seed: number,
    ...reproduction,
    shrunk: z.object({ ...reproduction, faults: number, operations: number, runs: number }).nullable(),
  }),
  unreached: list({ file: text, line: number, text, reason: text.describe('Why no seed can reach it.').optional() })
    .describe('With --coverage: the branches that no seed has reached.')
    .optional(),
});

const exhaustive = z.object({
  exitCode,
  system: text,
  bug: text.nullable(),
  seconds: number,
  interrupted: text.describe('The signal that ended the command.').nullable(),
  spaces: list({
    name: text,
    bounds: text,
    states: number,
    moves: number,
    isComplete: flag,
    counterexample: z.object({ invariant: text, message: text, moves: texts }).nullable(),
  }),
});

const bench = mirror<BenchResult>()(
  z.object({
    bench: text,
    metrics: list({
      name: text,
      value: number,
      unit: text,
      peer: text.describe('The system that the figure is compared with.').nullable(),
      peer_value: number.nullable(),
      ratio: number.describe('value / peer_value').nullable(),
    }),
    notes: texts,
  }),
);

export const MEASUREMENT_DOCUMENTS = {
  gate: z.object({ exitCode, directory: text, record: gateRecord }),
  simulate,
  exhaustive,
  bench,
  benches: z.object({ benches: list({ name: text, summary: text }) }),
};
