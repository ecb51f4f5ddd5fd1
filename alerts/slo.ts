/**
 * Generates `slo.rules.yml`, the error budget of a run of any system, and `kv_slo.rules.yml`, multiwindow multi-burn-rate alerts of
 * the key-value store for soaks and for on-call (Google, The Site Reliability Workbook, chapter 5). `node alerts/slo.ts` writes them; a test
 * checks that they are current.
 */
import { writeFileSync } from 'node:fs';
import { argv } from 'node:process';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';

/** Share of operations that must succeed over 30 days. */
const OBJECTIVE = '0.999';
/** The same as `OPERATIONS_MIN` in `loadtests/lib/objectives.ts`, which gives the reason. */
const OPERATIONS_MIN = 1000;

/** The counters of a system's errors and of all its requests. `errors` and `all` are selectors without a range. */
interface Indicator {
  readonly slo: string;
  readonly system: string;
  readonly errors: string;
  readonly all: string;
}

const INDICATORS: readonly Indicator[] = [
  {
    // For soaks: the outcomes that clients see, retries included.
    slo: 'kv-client',
    system: 'kv',
    errors: 'k6_operations_total{outcome="failed"}',
    all: 'k6_operations_total',
  },
  {
    // For production, where no k6 runs: the nodes' responses. A request that no node answers is not counted.
    slo: 'kv-server',
    system: 'kv',
    errors: 'http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}',
    all: 'http_requests_total{job="kv", route=~"/api/kv.*"}',
  },
];

interface BurnRate {
  readonly alert: string;
  /** How many times as fast as allowed the budget of 30 days is spent. */
  readonly factor: number;
  readonly long: string;
  /** A twelfth of the long window: the alert ends soon after the failures do. */
  readonly short: string;
  /** Share of the budget of 30 days that is gone when the long window has burned at the factor. */
  readonly spent: string;
  readonly for: string;
  readonly severity: 'critical' | 'warning';
  readonly route: 'page' | 'ticket';
}

const BURN_RATES: readonly BurnRate[] = [
  {
    alert: 'ErrorBudgetBurn1h',
    factor: 14.4,
    long: '1h',
    short: '5m',
    spent: '2 %',
    for: '2m',
    severity: 'critical',
    route: 'page',
  },
  {
    alert: 'ErrorBudgetBurn6h',
    factor: 6,
    long: '6h',
    short: '30m',
    spent: '5 %',
    for: '15m',
    severity: 'critical',
    route: 'page',
  },
  {
    alert: 'ErrorBudgetBurn1d',
    factor: 3,
    long: '1d',
    short: '2h',
    spent: '10 %',
    for: '1h',
    severity: 'warning',
    route: 'ticket',
  },
  {
    alert: 'ErrorBudgetBurn3d',
    factor: 1,
    long: '3d',
    short: '6h',
    spent: '10 %',
    for: '3h',
    severity: 'warning',
    route: 'ticket',
  },
];

const annotationsOf = (alert: string, dashboard: string) => ({
  runbook_url: `{{ $externalLabels.runbook_base }}docs/runbooks/${alert}.md`,
  depends_on_speed: 'progress',
  dashboard_url: `{{ $externalLabels.dashboard_base }}d/gameday-${dashboard}`,
  drill: 'kv/drills/no-majority',
});

const errorRatio = (window: string) => `slo:request_errors:ratio_rate${window}`;

function ratioRules(indicator: Indicator) {
  const windows = [...new Set(BURN_RATES.flatMap(({ long, short }) => [short, long]))];
  return windows.map((window) => ({
    record: errorRatio(window),
    // `or … * 0`: a status that was never answered has no series yet, and that is no errors, not no data.
    expr: `(sum(rate(${indicator.errors}[${window}])) or 0 * sum(rate(${indicator.all}[${window}]))) / sum(rate(${indicator.all}[${window}]))`,
    labels: { slo: indicator.slo, system: indicator.system },
  }));
}

function burnRateRule({ alert, factor, long, short, spent, severity, route, ...rate }: BurnRate) {
  const threshold = `(${factor} * (1 - ${OBJECTIVE}))`;
  return {
    alert,
    expr: `${errorRatio(long)} > ${threshold} and ${errorRatio(short)} > ${threshold}`,
    for: rate.for,
    labels: { severity, route },
    annotations: {
      summary: `{{ $labels.slo }} is burning its error budget ${factor === 1 ? '' : `${factor} times `}too fast.`,
      description: `{{ $value | humanizePercentage }} of the requests failed in the last ${long}, and the error rate of the last ${short} is still too high. At this rate, ${long} uses at least ${spent} of the 30-day budget. Check when it began and what changed then.`,
      ...annotationsOf(alert, 'cluster'),
    },
  };
}

/**
 * How long the last value of a series of k6 is looked at. k6 ends its series as it ends, milliseconds after the last push: what happened
 * in the last second of the load would otherwise be in no evaluation. Four samples, as the judge asks of every range.
 */
const LAST_SEEN = '4s';

/** The budget of a run: what may fail of all that the profile will start, so that an early failure is not held against few operations. */
const RUN_BUDGET = {
  name: 'slo_run',
  rules: [
    {
      record: 'run_segment:error_budget:operations',
      // Rounded, because (1 - 0.9) * 1000 is a little less than 100. Without enough operations there is no budget to speak of.
      expr: `round((max by (run_id, segment) (last_over_time(k6_planned_operations[${LAST_SEEN}])) >= ${OPERATIONS_MIN}) * on () group_left () (1 - gameday_objective_availability_ratio), 0.001)`,
    },
    {
      alert: 'ErrorBudgetSpent',
      expr: `sum by (run_id, segment) (last_over_time(k6_operations_total{outcome="failed"}[${LAST_SEEN}])) > on (run_id, segment) run_segment:error_budget:operations`,
      labels: { severity: 'critical', route: 'ci', system: 'gameday' },
      annotations: {
        summary: 'More operations have failed than the availability objective allows for the whole run.',
        description:
          '{{ $value | printf "%.0f" }} operations failed or missed their deadline, retries included, so the run can no longer meet its objective. Check when they failed and which fault was active.',
        measures: 'failed operations',
        ...annotationsOf('ErrorBudgetSpent', 'overview'),
        stays: 'failed operations stay failed; the count is kept for the rest of the run',
      },
    },
  ],
};

/** The shortest window is 5 minutes: no need to compute three days of ratios every second. */
const KV_BURN_RATES = {
  name: 'slo_burn_rate',
  interval: '30s',
  rules: [...INDICATORS.flatMap(ratioRules), ...BURN_RATES.map(burnRateRule)],
};

/** The rule files as YAML, by their paths. */
export function sloRules(): ReadonlyMap<string, string> {
  const files = { 'slo.rules.yml': RUN_BUDGET, 'kv_slo.rules.yml': KV_BURN_RATES };
  return new Map(
    Object.entries(files).map(([file, group]) => [
      fileURLToPath(new URL(file, import.meta.url)),
      `# Generated by \`node alerts/slo.ts\`: change that file, not this one.\n${stringify({ groups: [group] }, { lineWidth: 0 })}`,
    ]),
  );
}

if (argv[1] === fileURLToPath(import.meta.url)) for (const [file, text] of sloRules()) writeFileSync(file, text);
