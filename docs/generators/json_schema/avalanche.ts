/** The JSON of `scale` and `plan`. */
import { z } from 'zod';
import { exitCode, flag, labels, list, number, numbers, optional, result, text, texts, unlisted } from './fields.ts';

const fit = z
  .object({ points: z.array(numbers).describe('Pairs of x and y.'), slope: number, intercept: number, r2: number })
  .meta({ id: 'fit' });

const scale = z.object({
  version: z.literal(1),
  exitCode,
  directory: text,
  result,
  sentence: text,
  reasons: texts,
  fits: z.object(optional({ throughput: fit, throughputByCores: fit, latency: fit, confirmedLatency: fit })),
  firing: list({ alert: text, labels, value: number }),
  runs: list({
    name: text,
    result: z.enum([...result.options, 'error']),
    reasons: texts,
    wallSeconds: number,
    ...optional({
      isComparison: flag,
      directory: text,
      traceHash: text,
      figures: unlisted("The run's simulation.json, without its timeline."),
    }),
  }),
});

const bill = z
  .object({
    machines: number,
    runner: number,
    volumes: number,
    onDemand: number,
    spot: number,
    spotSaves: number,
    threeZonesAdd: number,
  })
  .meta({ id: 'bill', description: 'US dollars.' });

const sizing = z.object({
  scenario: text,
  nodes: number,
  hostNodes: number,
  load: z.object({ profile: text, ratePerSecond: number, durationMs: number }),
  settleMs: number,
  pods: number,
  requests: z.object({ cores: number, memoryGiB: number }),
  rateOffered: number,
  ratePeak: number,
  use: z.object({ cores: number, memoryBytes: number, sentBytesPerSecond: number, writtenBytesPerSecond: number }),
  sentBytes: number,
  volumeGiB: number,
  hours: number,
  extrapolations: texts,
});

const plan = z.object({
  version: z.literal(1),
  figuresFrom: z.literal('simulator'),
  run: sizing,
  budget: z.object({
    cycle: number.describe('US dollars.'),
    phase: number.describe('US dollars.'),
    phaseNodes: number,
  }),
  programme: list({ scenario: text, hours: number }),
  clouds: list({
    name: text,
    region: text,
    machine: z.object({ type: text, cores: number, memory_gib: number }),
    runner: text,
    volume: text,
    limits: z.object({
      network_mb_per_second: number,
      machine_disk_mb_per_second: number,
      volume_mb_per_second: number,
      volume_gib: number,
      source: text,
    }),
    prices: z.record(text, z.object({ usd: number, ...optional({ date: text, source: text, assumed: text }) })),
    machines: z.object({ count: number, podsEach: number, cores: number }),
    run: bill,
    programme: bill,
    priceAgeDays: z.object({ min: number, max: number }).nullable(),
  }),
  warnings: texts,
});

export const AVALANCHE_DOCUMENTS = { scale, plan };
