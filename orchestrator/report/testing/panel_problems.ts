import type { DashboardModel } from '../dashboards.ts';
import type { QueryWindow } from '../interpolate.ts';
import { collectPanels, hasData, type RangeQueries } from '../panels.ts';

export interface PanelProblem {
  readonly dashboard: string;
  readonly panel: string;
  readonly expr: string;
  readonly problem: string;
}

/** Lists the queries that Prometheus refused or that returned no sample in the window. A healthy run has none. */
export async function checkPanels(
  dashboards: readonly DashboardModel[],
  api: RangeQueries,
  window: QueryWindow,
): Promise<PanelProblem[]> {
  const single = dashboards.map((dashboard) => ({
    ...dashboard,
    rows: dashboard.rows.map((row) => ({
      ...row,
      panels: row.panels.flatMap((panel) => panel.targets.map((target) => ({ ...panel, targets: [target] }))),
    })),
  }));
  const panels = await collectPanels(single, api, window);
  const problems = panels.dashboards.flatMap((dashboard) =>
    dashboard.rows.flatMap((row) =>
      row.panels.flatMap((panel) => {
        const problem = panel.errors[0] ?? (hasData(panel) ? null : 'returned no data');
        return problem === null
          ? []
          : [{ dashboard: dashboard.title, panel: panel.title, expr: panel.queries[0] ?? '', problem }];
      }),
    ),
  );
  return [
    ...problems,
    ...panels.unsupported.map((text) => ({
      dashboard: '',
      panel: text,
      expr: '',
      problem: 'the report cannot draw this kind of panel',
    })),
  ];
}
