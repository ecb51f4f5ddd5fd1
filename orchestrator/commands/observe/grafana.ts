/** Starts Grafana for a command that goes on without it. */
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import type { ObtainedTool } from '../../../tools/obtain.ts';
import { readDashboards, type SharedDashboard, sharedDashboardFiles } from '../../programs/grafana/dashboard_files.ts';
import { installationOf } from '../../programs/grafana/installation.ts';
import { type GrafanaOptions, grafanaProgram } from '../../programs/grafana/server.ts';
import { type ServerPlace, type ServerProgram, startServer } from '../../programs/process/server.ts';
import { type Context, note } from '../cli/context.ts';

export interface Shown extends Pick<GrafanaOptions, 'port' | 'prometheusUrl' | 'scrapeIntervalMs' | 'jaegerUrl'> {
  /** The first is Grafana's home page. */
  readonly sharedDashboards: readonly SharedDashboard[];
  /** The files of the system's own dashboards. */
  readonly ownDashboards: readonly string[];
}

/** Resolves when Grafana answers. If it does not start, a note says why, and the result is undefined. */
export async function startGrafana(
  context: Context,
  tool: ObtainedTool,
  { sharedDashboards, ownDashboards, ...shown }: Shown,
  place: ServerPlace,
): Promise<ServerProgram | undefined> {
  const { root } = context;
  const { dashboards, problems } = readDashboards([...sharedDashboardFiles(root, sharedDashboards), ...ownDashboards]);
  for (const problem of problems) note(context, `warning: Grafana does not get ${problem}`);
  try {
    const installation = installationOf(tool, process.env);
    const plugins = installation.pluginCache === undefined ? '' : ', which downloads its plugins the first time';
    note(context, `starting Grafana ${tool.version}${plugins}`);
    const directory = join(place.directory, 'grafana');
    const program = grafanaProgram({ ...shown, root, installation, dashboards, directory });
    await startServer(program, place);
    return program;
  } catch (error) {
    place.signal.throwIfAborted();
    note(context, `going on without grafana: ${messageOf(error)}`);
    return undefined;
  }
}
