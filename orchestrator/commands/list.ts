/** `list`: shows the scenarios, or with `--runs` the stored runs. */

import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { type CatalogueEntry, folderOf, isDrill, type LoadLength } from '../inputs/scenario/catalogue.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { durationLiteral } from '../model/units.ts';
import { columns, headedColumns, shorten } from '../print/columns.ts';
import { type Context, note, print, printJson, programName } from './cli/context.ts';
import { contextOf, isChosen, type SystemFlags } from './cli/system_choice.ts';
import { type Colors, widthOf } from './cli/terminal.ts';

export interface ListFlags extends SystemFlags {
  readonly drills: boolean;
  readonly runs: boolean;
  readonly json: boolean;
}

/** A title needs this many columns. A narrow terminal drops the ids, and then the lengths with `--ci`, to make room. */
const TITLE_WIDTH_MIN = 30;

export async function listScenariosCommand(command: Context, flags: ListFlags): Promise<ExitCode> {
  const context = await contextOf(command, flags);
  const entries = scenariosOf(context).filter(({ system }) => isChosen(context, flags, system));
  if (flags.json) {
    const scenarios = entries.map(({ name, file, id, title, system }) => ({ name, file, id, title, system }));
    printJson(context, { scenarios });
    return EXIT.pass;
  }
  const shown = flags.drills ? entries : entries.filter((entry) => !isDrill(entry));
  const { stdout, outColors } = context.terminal;
  if (shown.length > 0) print(context, scenarioTables(shown, widthOf(stdout), outColors));
  if (entries.length === 0) note(context, 'There are no scenarios: they are YAML files in the folder `scenarios`.');
  const hidden = entries.length - shown.length;
  if (hidden > 0) note(context, `\nAdd --drills to see ${counted(hidden, 'drill')}, too.`);
  if (flags.system === undefined && context.systems.manifestFile !== undefined) {
    const bundled = command.systems.names();
    const example = `${programName(context)} list ${bundled[0]}`;
    note(context, `Gameday also comes with scenarios for ${listText(bundled)}: try \`${example}\`.`);
  }
  return EXIT.pass;
}

/** Returns the scenarios folder by folder. Folders that are named after a system come last, in the order of the systems. */
function scenariosOf({ catalogue, systems, workingDirectory }: Context): CatalogueEntry[] {
  const names = systems.names();
  const rank = (folder: string) => names.indexOf(folder.split('/')[0]!);
  const here = catalogue.foundIn(workingDirectory).filter(({ system }) => names.includes(system));
  return [...Map.groupBy([...here, ...catalogue.list()], folderOf)]
    .sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1))
    .flatMap(([, group]) => group);
}

/** Formats a table for each folder. `run` takes a folder's name as a suite. */
function scenarioTables(entries: readonly CatalogueEntry[], width: number, colors: Colors): string {
  return [...Map.groupBy(entries, folderOf)]
    .map(([folder, group]) => `${heading(folder, group, colors)}\n${table(group, width, colors)}`)
    .join('\n\n');
}

function heading(folder: string, group: readonly CatalogueEntry[], colors: Colors): string {
  const noun = group.every(isDrill) ? 'drill' : 'scenario';
  const time = group.every(({ isSimulated }) => isSimulated) ? ' in virtual time' : '';
  const count = `${counted(group.length, noun)}${time}`;
  return folder === '.' ? colors.bold(count) : `${colors.bold(folder)}: ${count}`;
}

function table(group: readonly CatalogueEntry[], width: number, colors: Colors): string {
  const titles = ['title', ...group.map(({ title }) => title)];
  const withIds = [
    ['scenario', 'id', 'load', 'with --ci'],
    ...group.map(({ name, id, length, ciLength }) => [name, id, lengthText(length), lengthText(ciLength)]),
  ];
  // The last column of the terminal stays free, since some terminals break a line that fills it.
  const roomAfter = (rows: readonly (readonly string[])[]) =>
    width - 1 - columns(rows.map((row) => [...row, '|'])).indexOf('|');
  const withoutIds = withIds.map((row) => row.toSpliced(1, 1));
  const narrowest = withoutIds.map((row) => row.slice(0, -1));
  const rows = [withIds, withoutIds].find((each) => roomAfter(each) >= TITLE_WIDTH_MIN) ?? narrowest;
  const room = roomAfter(rows);
  const titled = rows.map((row, place) => [...row, shorten(titles[place]!, room)]);
  return headedColumns(titled, colors);
}

function lengthText(length: LoadLength | undefined): string {
  if (length === undefined) return '–';
  return 'ms' in length ? durationLiteral(length.ms) : counted(length.operations, 'op');
}
