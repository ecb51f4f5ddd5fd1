/** docs/reference/generated/gameday.schema.json: `run.json`, and the documents that commands print with `--json`. */
import { z } from 'zod';
import { AVALANCHE_DOCUMENTS } from './json_schema/avalanche.ts';
import {
  exitCode,
  flag,
  labels,
  list,
  number,
  numbers,
  optional,
  result,
  text,
  texts,
  time,
  unlisted,
} from './json_schema/fields.ts';
import { HISTORY_DOCUMENTS } from './json_schema/histories.ts';
import { KV_DOCUMENTS } from './json_schema/kv.ts';
import { MEASUREMENT_DOCUMENTS } from './json_schema/measurements.ts';
import { SEARCH_DOCUMENTS } from './json_schema/search.ts';

const span = { from: time, to: time };
const intervals = list({
  ...span,
  labels,
  peak: number.nullable(),
  ...optional({ limit: number.describe('What the rule compared the peak with.') }),
}).meta({ id: 'intervals' });
const moments = list({ ...span, count: number }).meta({ id: 'moments' });
const notJudged = list({ alert: text, reason: text });
const problems = list({
  severity: z.enum(['error', 'warning']),
  file: text,
  line: number,
  column: number,
  message: text,
}).meta({ id: 'problems' });
const error = {
  code: text.describe("One of Gameday's codes, such as USAGE, or that of a failed system call, such as ENOSPC."),
  message: text,
  hint: text.describe('The next step.').optional(),
};

const expectation = {
  alert: text,
  expect: z.enum(['silent', 'firing']),
  ...optional({ during: text, outside: text, withinMs: number, stretch: number, byDefault: flag }),
};

const verdict = z.object({
  result,
  reasons: texts.describe('Why the result is not "pass", the gravest first.'),
  criteria: list({
    ...expectation,
    result,
    reason: text,
    window: z.object(span),
    pending: intervals,
    firing: intervals,
    alertsSeries: intervals,
    faultsActive: texts,
    expr: text,
    for: number.describe('Milliseconds.'),
    annotations: labels,
    labels,
    ...optional({
      couldFire: flag,
      stretched: list({ factor: number, labels, expr: text, for: number }).describe(
        'With `stretch: auto`: each stretched rule of the alert, as it was evaluated.',
      ),
      subjects: z.array(labels).describe('The label sets of the firings that the reason is about.'),
      provenBy: z.object({ ...span, nodes: numbers, ...optional({ moments }) }),
    }),
  }),
  judgedAt: time,
  ...optional({
    notJudged,
    evidence: list({ kind: text, result, findings: list({ result, text }) }),
    failures: number.describe('How many of the reasons make the run fail.'),
    slowTraces: z.array(unlisted('The slowest traces behind failed criteria.')),
  }),
});

const scenario = z.object({
  id: text,
  title: text,
  system: text,
  nodes: number,
  load: z.object({
    script: text,
    profile: text,
    ratePerSecond: number,
    durationMs: number,
    deadlineMs: number,
    ...optional({
      history: flag,
      workload: text,
      sendTo: z.enum(['leader', 'any']),
      keys: number,
      valueBytes: number,
      mix: z.record(text, number),
      clients: number,
      ofPeak: number,
      hasOwnCore: flag,
      segmentMs: number,
      closed: z.object({
        count: number,
        concurrency: number,
        burst: z.object({ size: number, pauseMs: number }).optional(),
      }),
      readShare: number,
      via: texts,
      readsMayLag: flag,
    }),
  }),
  objectives: z.record(text, z.object({ unit: z.enum(['seconds', 'ratio', 'per_second']), value: number })),
  faults: z.array(unlisted('A fault as it was planned.')),
  criteria: list({ ...expectation, stretch: z.union([number, z.literal('auto')]).optional() }),
  settleMs: number,
  overlay: z.enum(['none', 'ci']),
  timeScale: number,
  ...optional({
    version: number,
    hostNodes: number,
    cores: number,
    backing: number,
    parameters: labels,
    startFrom: text,
    simulator: unlisted('The network, mode and machines of a run in virtual time.'),
    inPods: flag,
    lookBackMs: z.record(text, number),
    others: z.object({ expect: text, ...optional({ outside: text, stretch: z.literal('auto') }) }),
    notJudged,
  }),
});

const injection = z.object({
  name: text,
  kind: text,
  target: text,
  ...optional({
    injection: number,
    node: number,
    nodes: numbers,
    groups: z.array(numbers),
    parameters: unlisted('The parameters of this kind of fault.'),
    hasLeader: flag,
    isPermanent: flag,
    lost: numbers.describe('The nodes that a fault which is never healed took out of the cluster.'),
    undoneAt: time,
    lateMs: number,
    injectedAt: time,
    healedAt: time,
    serviceRecoveredAt: time,
    recoveredAt: time,
    healthBefore: text,
    healthAfter: text,
    rivalLeaders: z.array(number).describe('The nodes that each said they lead, and so delayed the recovery.'),
    error: text,
    effect: text,
    noEffect: text,
    deviation: text,
  }),
});

const answer = z.union([flag, z.literal('unknown')]);
const checked = {
  reason: text.nullable(),
  keys: number,
  seconds: number,
  occurrences: z
    .object({ ...span, nodes: numbers, moments })
    .meta({ id: 'occurrences', description: 'When the operations behind all findings happened.' })
    .optional(),
};
const examples = z.array(unlisted('One finding, with the operations that prove it.'));
const checkers = z.object({
  model: text.optional(),
  history: z.object({ operations: number, files: number, truncatedLines: number, clockSteps: z.array(z.unknown()) }),
  linearizability: z
    .object({
      linearizable: answer,
      ...checked,
      operations: number,
      violatingKeys: number,
      violations: examples,
      ...optional({ isSeenOnlyAfterLoad: flag }),
    })
    .nullable(),
  reads: z
    .object({
      possible: answer,
      ...checked,
      operations: number,
      reads: number,
      impossibleReads: number,
      impossible: examples,
      ...optional({ unwritten: number }),
    })
    .nullish(),
  durability: z
    .object({
      durable: answer,
      ...checked,
      writes: number,
      lostWrites: number,
      lost: examples,
      ...optional({ isExact: flag, unknownWrites: number, unknownStored: number }),
    })
    .nullable(),
  finalReads: text.optional().describe('For a system with connect: the nodes whose entries were judged.'),
  states: z
    .object({
      result: z.enum(['equal', 'different', 'not comparable']),
      index: number.nullable(),
      distinct: number.nullable(),
      odd: numbers,
      states: list({ node: number, index: number, hash: text }),
      reason: text,
    })
    .nullable(),
  problems: labels.describe('Why a checker has no result, by its name.'),
});

const record = z.object({
  version: z.literal(1),
  id: text,
  scenario,
  scenarioPath: text,
  system: text,
  seed: number,
  gamedayVersion: text,
  tools: labels,
  runtime: z.object({ node: text, platform: text, cpus: number, cores: number.optional(), memoryBytes: number }),
  startedAt: time,
  phases: list({ name: text, from: time, to: time.optional() }),
  nodes: list({
    index: number,
    url: text,
    ports: z.record(text, number),
    ...optional({ pid: number, log: text, scraped: flag }),
  }),
  faults: z.array(injection),
  load: z
    .object({
      script: text,
      from: time,
      summaryPath: text,
      logPath: text,
      ...optional({
        to: time,
        segmentEnds: numbers,
        namedStatuses: numbers,
        connectedNodes: numbers,
        planned: number,
        exitCode: number.describe("k6's own; 99 means that a threshold was crossed."),
        earlierSummaryPaths: texts,
      }),
    })
    .nullable(),
  inconclusive: texts,
  ...optional({
    verdict,
    checkers,
    error: z.object(error),
    interrupted: z.object({ signal: text, at: time }),
    backend: text.describe('Where the nodes ran.'),
    arguments: texts.describe('The arguments that repeat the run.'),
    repeat: text.describe('The command that repeats the run, in the folder in which it was started.'),
    backendFacts: z.array(z.tuple([text, text])).describe('Labels and texts that the backend adds to the report.'),
    home: text,
    files: unlisted("The manifest's files."),
    manifestFile: text,
    scrapeIntervalMs: number,
    slowPages: texts,
    release: text,
    programs: list({ name: text, version: text.optional(), source: text, folder: text }),
    limits: texts,
    changes: list({ text, alerts: texts.optional() }),
    startedFrom: z.object({ version: text, ref: text }),
    pauses: list({ ...span, killedAt: time }),
    peak: unlisted('The peak that was measured before a load with of_peak.'),
    observed: unlisted('With --prometheus: what was read.'),
    bridge: z
      .object({ url: text, bottleneck: text.optional(), setsPace: flag.optional(), delay: text.optional() })
      .describe("The process that served the manifest's `connect`, and how it held the load up."),
    kubernetes: z.object({
      context: text,
      namespace: text,
      image: text,
      overlay: text,
      version: text,
      cleanUp: text.optional(),
    }),
    simulated: text,
    traceHash: text,
    remoteWrite: z.object({ url: text, sent: number, missing: number, reason: text.optional() }),
    paging: unlisted('With drill --page: what Alertmanager did.'),
  }),
});
z.globalRegistry.add(record, { id: 'record' });

const drill = { alert: text, scenario: text, fault: text };
const drillOutcome = z.object({
  ...drill,
  result,
  reason: text,
  detectMs: number.nullable(),
  resolveMs: number.nullable(),
  stays: flag,
  healthy: result.nullable(),
  at: time,
  runId: text,
  ...optional({ staysBecause: text, stretch: number, paged: z.object({ notified: texts, heldBackBy: texts }) }),
  runbook: z
    .object({
      file: text,
      steps: list({ text, result: z.enum(['pass', 'fail', 'inconclusive', 'not run']), reason: text.optional() }),
    })
    .optional(),
});
const variables = z.record(text, z.union([text, texts]));
const rule = { alert: text, expr: text, forMs: number, labels, annotations: labels, place: text };
const server = { url: text, pid: number.nullable(), ready: flag };
const servers = list({ name: text, ...server });
const compared = { name: text, a: text, b: text };

/** Each document by its name under `$defs`. */
export const DOCUMENTS = {
  record,
  error: z.object({ exitCode, error: z.object({ ...error, problems: problems.optional() }) }),
  run: z.object({ exitCode, runs: list({ exitCode, directory: text, report: text, record }) }),
  recheck: z.object({ exitCode, directory: text, record }),
  comparison: z.object({
    a: text,
    b: text,
    setup: list(compared),
    criteria: list({
      alert: text,
      expected: text,
      a: result.nullable(),
      b: result.nullable(),
      worse: z.enum(['A', 'B']).nullable(),
      reason: text.nullable(),
    }),
    figures: list({ ...compared, difference: text, trend: z.enum(['better', 'worse']).nullable() }),
    page: text,
  }),
  scenarios: z.object({ scenarios: list({ name: text, file: text, id: text, title: text, system: text }) }),
  runs: z.object({
    runs: list({
      id: text,
      scenario: text.nullable(),
      system: text.nullable(),
      startedAt: text.describe('ISO 8601, UTC.').nullable(),
      verdict: z.enum([...result.options, 'running', 'none', 'unreadable']),
      seconds: number.nullable(),
      directory: text,
    }),
  }),
  check: z.object({ checked: texts, problems, limits: texts }),
  drill: z.object({ exitCode, drills: z.array(drillOutcome), directories: texts }),
  drills: z.object({ drills: list(drill) }),
  explain: z.object({
    ...rule,
    rules: list(rule).optional(),
    runbook: text.nullable(),
    lastDrill: drillOutcome.nullable(),
    now: text.nullable(),
    clusters: list({
      system: text,
      state: z.enum(['firing', 'pending', 'silent', 'unknown']),
      reason: text.optional(),
      alerts: list({ labels, state: z.enum(['firing', 'pending']), activeAt: text, variables }),
      variables,
    }),
  }),
  status: z.object({
    systems: list({
      system: text,
      nodes: list({ node: number, ...server, roles: texts, cause: text.optional() }),
      ...optional({
        backing: servers,
        bridge: z.object({ name: text, ...server }).describe("The process that serves the manifest's `connect`."),
        observers: list({
          name: text,
          ...server,
          link: text.optional().describe('The page to open, if it is not `url`.'),
        }),
      }),
    }),
  }),
  doctor: z.object({ findings: list({ subject: text, state: z.enum(['ok', 'note', 'missing']), detail: text }) }),
  faults: z.object({
    faults: list({
      kind: text,
      available: z.union([z.literal(true), text]).describe('True, or the reason why the fault cannot be injected.'),
      parameters: text.describe('The flags of `fault inject`; optional ones are in brackets.'),
    }),
  }),
  ...MEASUREMENT_DOCUMENTS,
  ...HISTORY_DOCUMENTS,
  ...SEARCH_DOCUMENTS,
  ...AVALANCHE_DOCUMENTS,
  ...KV_DOCUMENTS,
};

export type DocumentName = keyof typeof DOCUMENTS;

/**
 * The schema. Its root describes `run.json`.
 * @param unknownFields the published schema allows them, since later releases add fields; tests refuse them
 */
export function jsonSchema(unknownFields: 'allowed' | 'refused'): object {
  const io = unknownFields === 'allowed' ? 'input' : 'output';
  const { $schema, $defs, properties } = z.toJSONSchema(z.object(DOCUMENTS), { io });
  return { $schema, title: 'run.json of Gameday', $ref: '#/$defs/record', $defs: { ...properties, ...$defs } };
}

export function jsonSchemaFile(): string {
  return `${JSON.stringify(jsonSchema('allowed'), null, 2)}\n`;
}
