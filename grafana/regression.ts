/** The results of `gameday gate --remote-write` on the main branch. Each is one sample, so the queries hold it until the next. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { stat, timeseries } from './panels.ts';

const latest = (name: string, more = '') =>
  `last_over_time(gameday_regression_${name}_ratio{round="all"${more}}[$__range])`;

const NO_RESULT = 'No gate results';

function bySystem(name: string, title: string, description: string, width = 12) {
  const queries = [{ expr: latest(name, ',figure!="p95"'), legend: '{{system}} {{figure}}' }];
  return timeseries({
    title,
    description,
    width,
    queries,
    noValue: NO_RESULT,
    unit: 'percentunit',
    fromZero: false,
    steps: true,
  });
}

const slo = [
  stat({
    title: 'Largest drift',
    description:
      'How much worse the main branch is than at the first result. Confirm it with a gate against an old commit.',
    unit: 'percentunit',
    noValue: NO_RESULT,
    query: { expr: `max(${latest('drift', ',figure!="p95"')})`, legend: 'drift' },
    red: { above: 0.1 },
  }),
];

const red = [
  bySystem('drift', 'Drift', 'The cumulative change. A steady rise means many small regressions.', 24),
  bySystem('change', 'Change per commit', 'How much worse each commit was than its base. The gate fails at 10 %.'),
  bySystem('upper', 'Upper bound per commit', 'The 95 % confidence bound of each change. A pass needs less than 15 %.'),
];

export const regression: Dashboard = dashboard({
  uid: 'gameday-regression',
  title: 'Gameday / Regressions',
  description: 'Is the main branch becoming slower?',
  hasNodes: false,
  from: 'now-90d',
  rows: { slo, red },
});
