/** `rules export`: the rules of a system for a Prometheus in production. */

import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { noteWritten } from '../../files/housekeeping.ts';
import { type ExportRequest, exportSystemRules } from '../../inputs/export/export_system.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { type Context, note, printExport } from '../cli/context.ts';
import { contextOf, type SystemFlags } from '../cli/system_choice.ts';

export interface ExportFlags extends SystemFlags, Omit<ExportRequest, 'objectives'> {
  readonly scenario?: string;
  readonly output?: string;
}

export async function exportCommand(command: Context, flags: ExportFlags): Promise<ExitCode> {
  const context = await contextOf(command, flags, { scenarios: flags.scenario === undefined ? [] : [flags.scenario] });
  const scenario = flags.scenario === undefined ? undefined : await loadScenario(context, flags.scenario);
  const word = flags.system !== undefined && context.systems.names().includes(flags.system) ? flags.system : undefined;
  const manifest = await context.systems.manifest(word ?? scenario?.system ?? onlySystem(context));
  const { text, remarks } = await exportSystemRules(context, manifest, { ...flags, objectives: scenario?.objectives });
  if (flags.output === undefined) printExport(context, text.trimEnd());
  else {
    const file = resolve(context.workingDirectory, flags.output);
    writeFileSync(file, text);
    noteWritten(file);
  }
  if (flags.format === 'prometheus' && (flags.name !== undefined || flags.label.length > 0))
    note(context, '--name and --label are not used: a Prometheus rule file has neither');
  for (const line of remarks) note(context, line);
  return EXIT.pass;
}

async function loadScenario(context: Context, word: string) {
  const entries = context.catalogue.find([word], context.workingDirectory);
  const [entry] = entries;
  if (entry === undefined || entries.length > 1)
    throw new GamedayError('USAGE', `--scenario ${word} matches ${entries.length} scenarios: name one`);
  return (await scenarioLoader(context.root, context.systems).load(entry.file, { ci: false, timeScale: 1 })).scenario;
}

function onlySystem({ systems }: Context): string {
  const [name, ...more] = systems.names();
  if (name === undefined || more.length > 0)
    throw new GamedayError('USAGE', `name a system: --system ${systems.names().join(', --system ')}`);
  return name;
}
