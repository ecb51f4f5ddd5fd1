/** Builds evidence input for tests: a run of 120 iterations in 6 s on one node, healthy by default. */

import { parseSelector } from '../../inputs/rules/expression.ts';
import type { FaultRecord, LoadRecord, RunRecord } from '../../model/record.ts';
import { withTerms } from '../../model/terms.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { parseLoadSummary } from '../../programs/k6/summary.ts';
import type { AlertFacts, EvidenceInput, RawFinding } from '../evidence/inputs.ts';
import type { Requests, Traffic } from '../traffic.ts';

export interface Given {
  /** The metrics of k6's summary. */
  readonly metrics?: object;
  readonly checks?: readonly { path: string; passes: number; fails: number }[];
  readonly requests?: readonly Partial<Requests>[];
  readonly traffic?: Partial<Traffic>;
  readonly thrown?: number;
  readonly redirectLoops?: number;
  readonly load?: Partial<LoadRecord>;
  readonly faults?: readonly Partial<FaultRecord>[];
  readonly scenario?: object;
  readonly record?: object;
  /** By default each alert is one of the system's own and was silent. */
  readonly alerts?: readonly (Partial<CriterionResult> &
    Partial<Omit<AlertFacts, 'selectors'>> & { readonly alert: string; readonly selectors?: readonly string[] })[];
}

export const NODE_URL = 'http://127.0.0.1:8080';

export function inputOf(given: Given = {}): EvidenceInput {
  const { metrics, checks = [], requests = [{ all: 120 }], thrown = 0, faults = [], alerts = [{ alert: 'A' }] } = given;
  const root_group = { checks: checks.map((check) => ({ ...check, name: check.path.split('::').at(-1) })) };
  const summary = parseLoadSummary(
    JSON.stringify({ metrics: { iterations: { count: 120 }, ...metrics }, root_group }),
  )!;
  const traffic: Traffic = {
    requests: requests.map(({ all = 0, ...row }) => ({
      protocol: 'HTTP',
      address: NODE_URL,
      scenario: 'default',
      outcome: 'served',
      hasThreshold: false,
      all,
      calm: all,
      ...row,
    })),
    outsideLoad: [],
    iterations: { all: 120, calm: 120 },
    attempts: new Map(),
    latencies: {},
    isTagged: false,
    ...given.traffic,
  };
  const record = {
    scenario: withTerms({
      load: { durationMs: 6000 },
      objectives: {},
      faults,
      criteria: alerts,
      ...given.scenario,
    } as never),
    phases: [{ name: 'settling', from: 7200, to: 9000 }],
    nodes: [{ index: 0, url: NODE_URL, ports: { http: 8080, grpc: 9090 } }],
    load: { planned: 120, exitCode: 0, from: 1000, to: 7200, logPath: 'logs/k6.log', ...given.load },
    faults,
    inconclusive: [],
    ...given.record,
  };
  return {
    record: record as unknown as RunRecord,
    results: alerts.map(
      (alert) =>
        ({ result: 'pass', byDefault: true, expr: '', annotations: {}, firing: [], ...alert }) as CriterionResult,
    ),
    alerts: alerts.map(({ alert, selectors = [], isOwn = true, dependsOnSpeed }) => ({
      name: alert,
      selectors: selectors.map(parseSelector),
      isOwn,
      dependsOnSpeed,
    })),
    load: {
      summary,
      traffic,
      crossed: [],
      thrown,
      redirectLoops: given.redirectLoops ?? 0,
      exception: 'TypeError: no id',
    },
  };
}

/** The texts of the findings that do not pass. */
export function objections(findings: readonly RawFinding[]): string[] {
  return findings.filter(({ result }) => result !== 'pass').map(({ text }) => text);
}
