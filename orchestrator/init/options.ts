/** The options of `init`, and the checks that all its modes share. */

import { existsSync, lstatSync, statSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import type { KubernetesChart } from '../../api/kubernetes.ts';
import { orUndefined } from '../../basics/or_undefined.ts';
import { mask } from '../../basics/secrets/mask.ts';
import type { ObtainOptions } from '../../tools/obtain.ts';
import { BASE_URL_FORM, duplicateTargets, isBaseUrl } from '../inputs/manifest/targets.ts';
import { isBelow } from '../inputs/system_files.ts';
import { GamedayError } from '../model/error.ts';
import { pathFrom, shellWord } from '../model/shell_word.ts';
import { type HomeOptions, nearestName, PORT } from './home.ts';

export interface InitOptions {
  readonly name?: string;
  readonly from?: string;
  readonly command?: string;
  readonly targets?: readonly string[];
  readonly compose?: readonly string[];
  /** `false` with `--no-chart`. */
  readonly chart?: readonly string[] | false;
  readonly values?: readonly string[];
  readonly set?: KubernetesChart['set'];
  readonly script?: string;
  readonly rules?: readonly string[];
  readonly service?: string;
  /** The file, or the path at the application, from which a script is written. */
  readonly loadFrom?: string;
  readonly url?: readonly string[];
  /** Whether a new script may write to a system that is not a copy. */
  readonly writes?: boolean;
  readonly trial?: boolean;
}

/** The surroundings of the command. */
export interface Surroundings {
  /** Relative paths are resolved, and printed, from here. */
  readonly workingDirectory: string;
  /** The names of Gameday's own systems, which a user's system cannot have. */
  readonly takenNames: readonly string[];
  /** The command's signal, and where the download of a tool shows its progress. */
  readonly obtaining?: ObtainOptions;
}

export interface Destination extends Surroundings {
  /** The folder that gets the files, as the user has typed it. */
  readonly word: string;
  /** The absolute path of that folder. */
  readonly directory: string;
}

/** Returns the path as the user can type it. */
export function pathWord({ workingDirectory }: Surroundings, path: string): string {
  return shellWord(pathFrom(workingDirectory, path));
}

/** Checks `--command` and `--targets`. */
export function checkedNodeOptions(
  flags: InitOptions,
  workingDirectory: string,
  home: string,
): Pick<HomeOptions, 'command' | 'targets'> {
  return {
    ...(flags.targets !== undefined && { targets: checkedTargets(flags.targets) }),
    ...(flags.command !== undefined && { command: commandWords(flags.command, workingDirectory, home) }),
  };
}

/** The directory, or its nearest ancestor that exists, must be a directory. */
export function checkDirectory(word: string, directory: string): void {
  let place = directory;
  while (!entryExists(place)) place = dirname(place);
  if (!existsSync(place) || !statSync(place).isDirectory())
    throw new GamedayError('USAGE', `${word}: ${place} is a file: choose another directory`);
}

/** A dangling symbolic link exists, too. */
function entryExists(place: string): boolean {
  // The error is ENOTDIR if an ancestor is a file.
  return orUndefined(() => lstatSync(place)) !== undefined;
}

export function checkedName(name: string, isFromDirectory: boolean, taken: readonly string[]): string {
  const nearest = nearestName(name);
  const source = isFromDirectory ? 'the directory is called' : '--name';
  if (nearest !== name)
    throw new GamedayError(
      'USAGE',
      `${source} "${name}": a system's name has lower-case letters, digits and dashes, begins with a letter and has 40 of them ` +
        `at most: --name ${nearest}`,
    );
  if (taken.includes(name))
    throw new GamedayError('USAGE', `${source} "${name}", which is one of Gameday's own systems: --name my-${name}`);
  return name;
}

export function checkedTargets(targets: readonly string[]): readonly string[] {
  const wrong = targets.filter((target) => !isBaseUrl(target));
  if (wrong.length > 0)
    throw new GamedayError(
      'USAGE',
      `--targets ${mask(wrong, 'address').join(',')}: expected base URLs ${BASE_URL_FORM}, separated by commas, such as http://10.0.0.1:8080,http://10.0.0.2:8080`,
    );
  const [twice] = duplicateTargets(targets);
  if (twice !== undefined) throw new GamedayError('USAGE', `--targets: ${twice}`);
  return targets;
}

/** Splits a command into words as a shell would. A word that names an existing file becomes a path from the home. */
function commandWords(command: string, workingDirectory: string, home: string): readonly string[] {
  const words = [...command.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, plain]) => ({
    text: double ?? single ?? plain ?? '',
    isPlain: plain !== undefined,
  }));
  const shellSyntax = words.find(
    ({ text, isPlain }, index) => isPlain && /[|&;<>$`"']/.test(index === 0 ? text : text.replaceAll(PORT, '')),
  );
  if (shellSyntax !== undefined)
    throw new GamedayError(
      'USAGE',
      `--command "${command}": nodes are started without a shell, so "${shellSyntax.text}" does not work: put the command into a script`,
    );
  if (words.length === 0)
    throw new GamedayError('USAGE', "--command is empty: expected a command such as 'node server.mjs'");
  return words.map(({ text }, index) => {
    const here = resolve(workingDirectory, text);
    const isProgram = index === 0;
    if (isProgram && isAbsolute(text) && !isBelow(workingDirectory, text)) return text;
    if (!(isProgram ? /[./]/ : /\./).test(text) || !existsSync(here) || !statSync(here).isFile()) return text;
    const path = relative(home, here);
    // A program without a slash would be looked for on the PATH.
    return isProgram && !path.includes('/') ? `./${path}` : path;
  });
}
