/** `dashboards export`: the dashboards of a system for a Grafana that somebody else runs. */

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { counted } from '../../../basics/counted.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { noteWritten } from '../../files/housekeeping.ts';
import { yamlOf } from '../../files/kubernetes_yaml.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { configMaps } from '../../programs/grafana/config_maps.ts';
import {
  type DashboardJson,
  dashboardText,
  readDashboards,
  sharedDashboardFiles,
  withDataSource,
} from '../../programs/grafana/dashboard_files.ts';
import { type Context, note, pathWord, printExport } from '../cli/context.ts';
import { manifestHere, oneSystem, type SystemFlags } from '../cli/system_choice.ts';

export interface ExportFlags extends SystemFlags {
  readonly format: 'files' | 'configmaps';
  readonly output?: string;
  readonly datasource?: string;
  /** Each label is written as `key=value`. */
  readonly label: readonly string[];
}

export async function exportCommand(context: Context, flags: ExportFlags): Promise<ExitCode> {
  const { format, output, datasource, label } = flags;
  if (format === 'files' && output === undefined)
    throw new GamedayError('USAGE', 'name a folder for the files with --output, or use --format configmaps');
  if (format === 'files' && label.length > 0) throw new GamedayError('USAGE', '--label needs --format configmaps');
  const files = await dashboardFiles(context, flags.system ?? manifestHere(context));
  const read = readDashboards(files);
  if (read.problems.length > 0) throw new GamedayError('USAGE', `cannot export ${read.problems.join('\n')}`);
  const dashboards = read.dashboards.map((each) => (datasource ? withDataSource(each, datasource) : each));
  if (output === undefined) {
    printExport(context, yamlOf(configMaps(dashboards, label)).trimEnd());
    return EXIT.pass;
  }
  const path = resolve(context.workingDirectory, output);
  const written =
    format === 'files' ? asFiles(path, dashboards) : new Map([[path, yamlOf(configMaps(dashboards, label))]]);
  const source = files.find((file) => written.has(file));
  if (source !== undefined)
    throw new GamedayError('USAGE', `--output ${output} would overwrite the dashboard ${source}`);
  try {
    const created = format === 'files' ? mkdirSync(path, { recursive: true }) : undefined;
    for (const [file, text] of written) writeFileSync(file, text);
    for (const each of created === undefined ? written.keys() : [created]) noteWritten(each);
  } catch (error) {
    throw new GamedayError('USAGE', `--output ${output}: ${messageOf(error)}`, { cause: error });
  }
  note(context, `wrote ${counted(dashboards.length, 'dashboard')} to ${pathWord(context, path)}`);
  return EXIT.pass;
}

/** Returns the shared dashboards and those of the system, or without a system all that come with Gameday. */
async function dashboardFiles(command: Context, word: string | undefined): Promise<string[]> {
  if (word === undefined) {
    const folder = join(command.root, 'grafana/dashboards');
    return readdirSync(folder).map((name) => join(folder, name));
  }
  const { context, name } = await oneSystem(command, word);
  const { dashboards = [] } = (await context.systems.manifest(name)).files;
  return [
    ...sharedDashboardFiles(context.root, [
      'overview',
      'requests',
      'cluster',
      'faults',
      'soak',
      'traces',
      'regression',
    ]),
    ...dashboards.map((file) => join(context.systems.home, file)),
  ];
}

/** Returns the text of each file by its path. */
function asFiles(folder: string, dashboards: readonly DashboardJson[]): Map<string, string> {
  return new Map(dashboards.map((dashboard) => [join(folder, `${dashboard.uid}.json`), dashboardText(dashboard)]));
}
