/** Starts Grafana for a command that can go on without it. */
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import type { ObtainedTool } from '../../../tools/obtain.ts';
import { type ServerPlace, type ServerProgram, startServer } from '../process/server.ts';
import { readDashboards, type SharedDashboard, sharedDashboardFiles } from './dashboard_files.ts';
import { installationOf } from './installation.ts';
import { type GrafanaOptions, grafanaProgram } from './server.ts';

export interface GrafanaSetup
  extends Pick<GrafanaOptions, 'port' | 'prometheusUrl' | 'scrapeIntervalMs' | 'jaegerUrl'> {
  /** The first of these dashboards is Grafana's home page. */
  readonly sharedDashboards: readonly SharedDashboard[];
  /** The files of the system's own dashboards. */
  readonly ownDashboards: readonly string[];
}

/** Resolves when Grafana answers. If it does not start, a note says why, and the result is undefined. */
export async function startGrafana(
  { root, note }: { readonly root: string; note(text: string): void },
  tool: ObtainedTool,
  { sharedDashboards, ownDashboards, ...setup }: GrafanaSetup,
  place: ServerPlace,
): Promise<ServerProgram | undefined> {
  const { dashboards, problems } = readDashboards([...sharedDashboardFiles(root, sharedDashboards), ...ownDashboards]);
  for (const problem of problems) note(`warning: Grafana does not get ${problem}`);
  try {
    const installation = installationOf(tool, process.env);
    const plugins = installation.pluginCache === undefined ? '' : ', which downloads its plugins the first time';
    note(`starting Grafana ${tool.version}${plugins}`);
    const directory = join(place.directory, 'grafana');
    const program = grafanaProgram({ ...setup, root, installation, dashboards, directory });
    await startServer(program, place);
    return program;
  } catch (error) {
    place.signal.throwIfAborted();
    note(`going on without grafana: ${messageOf(error)}`);
    return undefined;
  }
}
