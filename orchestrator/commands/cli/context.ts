import { join, sep } from 'node:path';
import { loadBundle } from '../../../basics/bundle.ts';
import type { RunDirectories } from '../../context/directory.ts';
import type { Systems } from '../../inputs/manifest/systems.ts';
import type { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import { pathFrom, shellWord } from '../../model/shell_word.ts';
import type { SignalWatch } from './signals.ts';
import type { Terminal } from './terminal.ts';

const { commands } = await loadBundle();
/** The commands that are programs of their own in a clone, and commands of `gameday` elsewhere. */
const OTHER_PROGRAMS = Object.keys(commands).filter((name) => commands[name]!.isProgram);
const PROGRAM_IN_TEXT = new RegExp(
  String.raw`(?<![\w/.-]|(?<!=\S*)\w )(?:gameday|(?:npx )?(${OTHER_PROGRAMS.join('|')})) (?=[a-z]|--help)`,
  'g',
);

/** In a folder that has a file of this name, no command needs `--system`. */
export const MANIFEST = 'system.ts';

/** The dependencies of a command. `open_context.ts` creates them once. */
export interface Context {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly workingDirectory: string;
  readonly terminal: Terminal;
  readonly systems: Systems;
  readonly catalogue: ScenarioCatalogue;
  readonly directories: RunDirectories;
  readonly signals: SignalWatch;
  /**
   * The command line that starts this command again. It is absent if the command has no process of its own, as in
   * tests.
   */
  readonly ownCommand?: readonly string[];
  /**
   * Whether npx or a script of a user's package.json started this process. The program then need not be on the PATH.
   */
  readonly isCalledByNpm?: boolean;
  readonly isVerbose?: boolean;
  /** It is set if k6 scripts on the command line stand for scenarios. */
  readonly scripts?: {
    /** The script of each generated scenario. Both are absolute paths. */
    readonly scriptOf: ReadonlyMap<string, string>;
    /** False if the manifest was generated, too. */
    readonly hasManifest: boolean;
  };
}

/** The directory in which the command was run, the project's root, and whether npm started the command. */
export type Place = Pick<Context, 'root' | 'workingDirectory' | 'isCalledByNpm'>;

/**
 * Returns the program's name as the user must type it. Outside a clone or an npm project, npx might download the
 * package.
 */
export function programName(place: Place): string {
  return place.isCalledByNpm || isInside(place) ? 'npx gameday' : 'gameday';
}

/** Whether the command was run in Gameday's own folder. */
export function isInside({ root, workingDirectory }: Place): boolean {
  return `${workingDirectory}${sep}`.startsWith(root + sep);
}

/**
 * Returns a command about one system as it can be typed here: `gameday up kv`, `gameday up --system my/system.ts`.
 * @param rest further arguments, such as `--links`
 */
export function commandFor(context: Context, command: string, system: string, rest = ''): string {
  const { manifestFile } = context.systems;
  const named =
    manifestFile === undefined
      ? `${programName(context)} ${command} ${system}`
      : commandOn(context, command, manifestFile);
  return `${named.trimEnd()} ${rest}`.trimEnd();
}

/** Like `commandFor`, for a manifest's file. In the manifest's own folder `--system` is left out. */
export function commandOn(context: Context, command: string, manifestFile: string): string {
  const isHere = manifestFile === join(context.workingDirectory, MANIFEST);
  return `${programName(context)} ${command}${isHere ? '' : ` --system ${pathWord(context, manifestFile)}`}`;
}

/** Prints a command's result on stdout. */
export function print(context: Context, text: string): void {
  context.terminal.stdout.write(`${text}\n`);
}

/** Prints a file for another program, such as rules for Prometheus. It is not masked, since a mask would change its meaning. */
export function printExport(context: Context, text: string): void {
  context.terminal.stdout.writeUnmasked(`${text}\n`);
}

/** Prints progress, a hint or a warning on stderr. */
export function note(context: Context, text: string): void {
  context.terminal.stderr.write(`${withProgramNames(context, text)}\n`);
}

/**
 * Rewrites the commands in a message, such as `gameday check`, as the user must type them here. After another word the name is not
 * a command, as in `--namespace gameday get pods`, unless that word sets a variable.
 */
export function withProgramNames(place: Place, text: string): string {
  return text.replaceAll(PROGRAM_IN_TEXT, (_, other: string | undefined) => {
    if (other === undefined) return `${programName(place)} `;
    return isInside(place) ? `npx ${other} ` : `${programName(place)} ${other} `;
  });
}

/** Prints the document of `--json`, which must be the only output on stdout. */
export function printJson(context: Context, document: unknown): void {
  context.terminal.stdout.writeJson(document);
}

/** Returns the path relative to the working directory, quoted for a shell. */
export function pathWord({ workingDirectory }: Pick<Context, 'workingDirectory'>, path: string): string {
  return shellWord(pathFrom(workingDirectory, path));
}
