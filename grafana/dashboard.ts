/** The frame that all dashboards share: variables, annotations, links, rows in one order, ids that do not move. */
import type * as cog from '@grafana/grafana-foundation-sdk/cog';
import {
  AnnotationQueryBuilder,
  type Dashboard,
  DashboardBuilder,
  DashboardCursorSync,
  DashboardLinkBuilder,
  DashboardLinkType,
  type Panel,
  RowBuilder,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { DataqueryBuilder } from '@grafana/grafana-foundation-sdk/prometheus';
import { alertsIn, overStep, untilRunEnds } from './queries.ts';
import { DATASOURCE, datasourceVariable, MIN_STEP, RUN, variables } from './variables.ts';

/** Every dashboard has its rows in this order, so that the eye finds the same thing in the same place. */
export interface Rows {
  readonly slo: readonly cog.Builder<Panel>[];
  readonly red: readonly cog.Builder<Panel>[];
  readonly own: readonly cog.Builder<Panel>[];
  readonly use: readonly cog.Builder<Panel>[];
  readonly k6: readonly cog.Builder<Panel>[];
  readonly telemetry: readonly cog.Builder<Panel>[];
}

const ROW_TITLES: readonly (readonly [keyof Rows, string])[] = [
  ['slo', 'Verdict and SLO'],
  ['red', 'Rate, errors, duration'],
  ['own', 'System internals'],
  ['use', 'Utilisation, saturation, errors'],
  ['k6', 'Load generator (k6)'],
  ['telemetry', 'Telemetry health'],
];

export interface DashboardOptions {
  /** Stable: alerts and bookmarks link to `/d/<uid>`. */
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  /** The job that the dashboard shows; any system unless given. */
  readonly system?: string;
  /** False for a dashboard that shows neither nodes nor runs. It has no variables for them, and no marks. */
  readonly hasNodes?: boolean;
  /** Start of the time range; the last 15 minutes unless given. */
  readonly from?: string;
  readonly rows: Partial<Rows>;
}

function annotation(name: string, color: string, expr: string, title: string, tags: string): AnnotationQueryBuilder {
  // Labels that may be missing are tags: in a text, Grafana would print the label's name.
  return new AnnotationQueryBuilder()
    .name(name)
    .datasource(DATASOURCE)
    .enable(true)
    .iconColor(color)
    .titleFormat(title)
    .tagKeys(tags)
    .target(new DataqueryBuilder().refId('Anno').expr(expr).interval(MIN_STEP).datasource(DATASOURCE));
}

function annotations(): AnnotationQueryBuilder[] {
  const active = (metric: string) => untilRunEnds(`${overStep(`${metric}{${RUN}}`)} == 1`);
  return [
    annotation('Firing alerts', 'red', alertsIn('firing'), '{{alertname}}', 'severity,instance'),
    annotation('Faults', 'orange', active('gameday_fault_active'), '{{fault}}', 'kind,target'),
    annotation('Phases', 'blue', active('gameday_phase'), '{{phase}}', ''),
  ];
}

/** Classic dashboard JSON, as Grafana's file provisioning takes it. */
export function dashboard(o: DashboardOptions): Dashboard {
  const builder = new DashboardBuilder(o.title)
    .uid(o.uid)
    .description(o.description)
    .tags(['gameday'])
    .readonly()
    .time({ from: o.from ?? 'now-15m', to: 'now' })
    .refresh('5s')
    .timezone('browser')
    .tooltip(DashboardCursorSync.Crosshair)
    .variables(o.hasNodes === false ? [datasourceVariable()] : variables(o.system))
    .annotations(o.hasNodes === false ? [] : annotations())
    .link(
      new DashboardLinkBuilder('Gameday')
        .type(DashboardLinkType.Dashboards)
        .tags(['gameday'])
        .asDropdown(false)
        .keepTime(true)
        .includeVars(true),
    );
  for (const [key, title] of ROW_TITLES) {
    const panels = o.rows[key];
    if (panels === undefined) continue;
    builder.withRow(new RowBuilder(title));
    for (const panel of panels) builder.withPanel(o.hasNodes === false ? withoutMinStep(panel) : panel);
  }
  return numbered(withVisibleControls(builder.build()));
}

/** Leaves out the variable for a run's scrape interval. */
function withoutMinStep(panel: cog.Builder<Panel>): cog.Builder<Panel> {
  const built = panel.build();
  return { build: () => ({ ...built, targets: built.targets?.map((target) => ({ ...target, interval: undefined })) }) };
}

/** The SDK gives links and the switches of annotations a `placement` that hides them in a menu. */
function withVisibleControls(built: Dashboard): Dashboard {
  return {
    ...built,
    links: built.links?.map(({ placement: _, ...link }) => link),
    annotations: { list: built.annotations?.list?.map(({ placement: _, ...shown }) => shown) ?? [] },
  };
}

/** Ids are positions, so that an unchanged panel keeps its id and the diff of a change is small. */
function numbered(built: Dashboard): Dashboard {
  return { ...built, panels: built.panels?.map((panel, index) => ({ ...panel, id: index + 1 })) };
}
