/** An invented run in progress, for tests of the live page. */

import type { Firing } from '../../../model/firing.ts';
import type { FaultRecord, RunRecord } from '../../../model/record.ts';
import type { Grid } from '../../../model/verdict.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import type { Monitoring, Subject } from '../subject.ts';
import type { Traffic } from '../traffic.ts';

/** A run whose load began at `from`, with one fault that is planned, but not yet injected. */
export function runningRecord(from: number, fault: Partial<FaultRecord> = {}): RunRecord {
  const { verdict: _, ...record } = syntheticRecord('pass');
  return {
    ...record,
    phases: [{ name: 'loading', from }],
    load: { script: 'kv/steady.ts', from, summaryPath: '', logPath: '' },
    faults: [{ name: 'leader-kill', kind: 'kill', target: 'leader', ...fault }],
  };
}

export function firingOf(alert: string, from: number, more: Partial<Firing> = {}): Firing {
  return {
    alert,
    from,
    last: from,
    severity: 'critical',
    nodes: [],
    summary: `${alert} is bad.`,
    description: '',
    ...more,
  };
}

export function forbiddenFiring(alert: string, from: number, more: Partial<Firing> = {}): Firing {
  const expectation = { kind: 'forbidden', because: 'it must stay silent' } as const;
  return firingOf(alert, from, { forbiddenAt: from, expectation, ...more });
}

const STEADY: Traffic = {
  of: 'operations',
  description: 'one a second',
  intervalMs: 1000,
  rates: async (_, { fromMs, toMs, stepMs }) =>
    Array.from({ length: (toMs - fromMs) / stepMs + 1 }, () => ({ succeeded: 1, failed: 0, latencies: [1, 1, 1] })),
};

export function subjectOf(record: RunRecord, more: Partial<Subject> = {}): Subject {
  return {
    system: 'kv',
    title: record.scenario.title,
    facts: [],
    dashboards: [],
    drawsOwnMetrics: false,
    runbooks: [],
    scrapeIntervalMs: 1000,
    traffic: async () => STEADY,
    record: () => record,
    faults: () => record.faults,
    ...more,
  };
}

/** A Prometheus in which every expression is 1, except those about failures. It keeps the queries that it got. */
export class SteadyMonitoring implements Monitoring {
  readonly asked: string[] = [];
  readonly firings: Firing[] = [];
  /** Set it to make Prometheus silent from then on. */
  silentSince: number | undefined;

  readonly api: Monitoring['api'] = {
    query: async (expr) => {
      this.asked.push(expr);
      return /failed|dropped/.test(expr) ? [] : [{ labels: { node: '0' }, timeMs: Date.now(), value: 1 }];
    },
    queryRange: async (expr, { fromMs, toMs, stepMs }: Grid) => {
      this.asked.push(expr);
      const points = Array.from(
        { length: (toMs - fromMs) / stepMs + 1 },
        (_, at) => [fromMs + at * stepMs, 1] as const,
      );
      return /failed|dropped|ALERTS/.test(expr) ? [] : [{ labels: { node: '0' }, points, histograms: [] }];
    },
  };

  readonly alerts = this;
  readonly pending = [];

  get answeredAt(): number {
    return this.silentSince ?? Date.now();
  }
}
