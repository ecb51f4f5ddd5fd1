/** A run and a rule for tests of the evaluator. */
import type { Criterion } from '../../model/scenario.ts';
import type { Interval, Span } from '../../model/verdict.ts';
import { judgeCriterion } from '../evaluate.ts';
import type { RuleData, RuleFacts, RunFacts } from '../inputs.ts';

export const s = (seconds: number): number => seconds * 1000;

/**
 * A load of 60 s, settling for 10 s, a fault from 20 s to 30 s; one evaluation a second. Times below are in seconds.
 */
export const RUN: RunFacts = {
  window: { from: 0, to: s(70) },
  loading: { from: 0, to: s(60) },
  faults: [{ name: 'kill', from: s(20), to: s(30) }],
  objectives: { p99: { unit: 'seconds' as const, value: 0.25 } },
  scrapeGaps: [],
  scrapeIntervalMs: 1000,
  interrupted: false,
};

/** Reacts after 5 s of range + 3 s of `for` + 2 evaluations = 10 s, so the fault's shadow is 20 s to 40 s. */
export const RULE: RuleFacts = {
  expr: 'x > 1',
  forMs: s(3),
  keepFiringForMs: 0,
  spanMs: s(5),
  intervalMs: s(1),
  lowIsBad: false,
  dependsOnSpeed: 'never',
  labels: { severity: 'critical' },
  annotations: { summary: 'x is high' },
};

export const during = (from: number, to: number, peak: number | null = 7): Interval => ({
  from: s(from),
  to: s(to),
  labels: { i: 'a' },
  peak,
});

export const QUIET: RuleData = {
  grid: { fromMs: s(-5), toMs: s(70), stepMs: s(1) },
  life: { pending: [], firing: [] },
  recorded: [],
  disagreement: null,
  missing: [],
  evidence: [[{ from: s(-5), to: s(71) }]],
  missedEvaluations: [],
};

export interface Case {
  readonly firing?: Interval[];
  readonly pending?: Interval[];
  readonly data?: Partial<RuleData>;
  readonly rule?: Partial<RuleFacts>;
  readonly run?: Partial<RunFacts>;
}

export function conclude(criterion: Omit<Criterion, 'alert'>, c: Case = {}) {
  const life = { pending: c.pending ?? [], firing: c.firing ?? [] };
  return judgeCriterion(
    { alert: 'A', ...criterion },
    { ...RULE, ...c.rule },
    { ...QUIET, life, ...c.data },
    { ...RUN, ...c.run },
  );
}

export const SILENT = { expect: 'silent' } as const;
export const OUTSIDE = { expect: 'silent', outside: 'faults' } as const;
export const SILENT_DURING = { expect: 'silent', during: 'kill' } as const;
export const FIRING = { expect: 'firing' } as const;
export const FIRING_DURING = { expect: 'firing', during: 'kill' } as const;
export const gap = (from: number, to: number): Span => ({ from: s(from), to: s(to) });

export type Row = [what: string, criterion: Omit<Criterion, 'alert'>, c: Case, result: string, reason: string];
