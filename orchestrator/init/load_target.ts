/** Chooses where the load goes in a Compose project. Where it cannot, it says which command will work. */

import { dirname, relative } from 'node:path';
import { listText } from '../../basics/list_text.ts';
import { namedEndpoint } from '../inputs/compose/layout.ts';
import type { ComposeProject } from '../inputs/compose/project.ts';
import { readProject } from '../inputs/compose/reading.ts';
import { isBacking } from '../inputs/compose/roles.ts';
import { mainPort } from '../inputs/compose/services.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import { shellWord } from '../model/shell_word.ts';
import {
  calledEntries,
  candidateEntries,
  type Entry,
  likeliestApis,
  ownServices,
  portOf,
  strayAddress,
} from './entry_choice.ts';
import type { Repository } from './repository.ts';

/** Compose is asked about each further file, so their number is bounded. */
const OTHER_FILES_MAX = 8;

/** The reason of an error that says that Compose does not start the application. */
export const NO_APPLICATION = 'no application';

export interface Search {
  readonly repository: Repository;
  /** Messages give paths from here. */
  readonly workingDirectory: string;
  /** It is absent if `init` writes the script. */
  readonly script: string | undefined;
}

/**
 * Chooses the service to which the project's k6 service or the script sends the load, or else the only candidate.
 * @throws USAGE
 */
export async function chooseEntry(
  project: ComposeProject & { readonly isPartial?: boolean },
  files: readonly string[],
  search: Search,
): Promise<Entry> {
  const stray = strayAddress(project, search.script);
  const [called] = calledEntries(project, search.script);
  if (called !== undefined && stray === undefined) return called;
  const candidates = candidateEntries(project, stray);
  const names = search.script === undefined ? likeliestApis(project, candidates) : candidates;
  const [first] = names;
  const hasPort = first !== undefined && mainPort(project.services[first]!) !== undefined;
  if (names.length === 1 && hasPort) return namedEndpoint(project, first);
  if (project.isPartial)
    throw new GamedayError(
      'USAGE',
      'the Compose file has `include` or `extends`, which only Compose reads: install Docker with Compose',
    );
  if (first === undefined)
    throw new GamedayError('USAGE', await lackingApplication(project, files, stray, search), {
      reason: NO_APPLICATION,
    });
  const example = hasPort ? first : `${first}:${stray === undefined ? 8080 : portOf(stray)}`;
  const doubt =
    names.length > 1 ? `the load could go to ${listText(names)}` : 'the files do not say where the load goes';
  throw new GamedayError('USAGE', `${doubt}: name the service, as in \`gameday init --service ${example}\``);
}

/** Says that the application is not in the project, and how to test it all the same. */
async function lackingApplication(
  project: ComposeProject,
  files: readonly string[],
  stray: string | undefined,
  search: Search,
): Promise<string> {
  const word = (file: string) => shellWord(relative(search.workingDirectory, file));
  const names = Object.keys(project.services);
  const { script } = search;
  const calls = stray === undefined ? '' : `, and ${word(script!)} calls ${stray}`;
  const finding = `the application is not in ${listText(files.map(word))}: that has ${listText(names) || 'no service'}${calls}.`;
  const others = search.repository.allComposeFiles().filter((file) => !files.includes(file));
  const better = await filesWithApplication(others, files, script);
  if (better !== undefined) {
    const flags = better.map((file) => `--compose ${word(file)}`).join(' ');
    return `${finding}\nIt is in ${word(better.at(-1)!)}: run \`gameday init ${flags}\`.`;
  }
  const command = `gameday init ${script ? `--script ${word(script)} ` : ''}--targets ${stray ?? 'http://localhost:PORT'}`;
  const [unknown] = ownServices(project).filter((name) => mainPort(project.services[name]!) !== undefined);
  return [
    finding,
    `Start those and the application as you always do, and run \`${command}\`.`,
    'A run then sends load to it and judges it. To inject faults into it and its dependencies, add it to the Compose file instead.',
    ...(unknown === undefined ? [] : [`If it is one of the services, name it, as in \`--service ${unknown}\`.`]),
  ].join('\n');
}

/**
 * Returns the Compose files with which the script reaches a service of the team: one of the candidates, alone or as an
 * addition to the base.
 */
export async function filesWithApplication(
  candidates: readonly string[],
  base: readonly string[],
  script: string | undefined,
): Promise<readonly string[] | undefined> {
  for (const file of candidates.slice(0, OTHER_FILES_MAX)) {
    const alone = await projectWithApplication([file], script);
    const isWhole = alone !== undefined && Object.values(alone.services).some(isBacking);
    const canAdd = !isWhole && base.length > 0 && dirname(base[0]!) === dirname(file);
    if (canAdd && (await projectWithApplication([...base, file], script))) return [...base, file];
    if (alone !== undefined) return [file];
  }
  return undefined;
}

async function projectWithApplication(
  files: readonly string[],
  script: string | undefined,
): Promise<ComposeProject | undefined> {
  try {
    const project = await readProject(files);
    const entries = script === undefined ? candidateEntries(project, undefined) : calledEntries(project, script);
    return entries.length > 0 && !strayAddress(project, script) ? project : undefined;
  } catch (error) {
    if (!hasCode(error, 'USAGE')) throw error;
    return undefined;
  }
}
