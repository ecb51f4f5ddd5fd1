/** Reads the series that a playground's last run has stored. */
import { join } from 'node:path';
import type { PromApi } from '../../../orchestrator/programs/prometheus/api.ts';
import { withStoredSeries } from '../../../orchestrator/programs/prometheus/stored.ts';
import { loadDashboards } from '../../../orchestrator/report/dashboards.ts';
import { reportWindow } from '../../../orchestrator/report/input.ts';
import { windowOf } from '../../../orchestrator/report/panels.ts';
import { checkPanels } from '../../../orchestrator/report/testing/panel_problems.ts';
import { type Playground, root } from '../../../orchestrator/testing/cli.ts';
import { obtain } from '../../../tools/obtain.ts';

export async function askSeries<T>({ runDirectory }: Playground, ask: (api: PromApi) => Promise<T>): Promise<T> {
  const binary = (await obtain(['prometheus'])).get('prometheus')!.path;
  return withStoredSeries({ binary, runDirectory, name: 'panels' }, ask);
}

/** Returns the panels of these dashboards whose queries fail or have no data. */
export async function panelProblems(playground: Playground, ...names: string[]) {
  const dashboards = await loadDashboards(names.map((name) => join(root, `grafana/dashboards/${name}.json`)));
  const { from, to } = reportWindow(playground.record());
  return askSeries(playground, (api) => checkPanels(dashboards, api, windowOf(from, to)));
}
