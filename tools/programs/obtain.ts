/** Obtains the programs that a manifest names: from conda-forge, from Go modules, from Maven, or from the PATH. */
import { delimiter } from 'node:path';
import { fromConda } from '../conda.ts';
import { installContext, type ObtainOptions } from '../obtain.ts';
import { StartFailure } from '../start_failure.ts';
import { thisMachine } from '../surroundings.ts';
import { binaryName, fromGo } from './go.ts';
import { fromMaven } from './maven.ts';
import { type ProgramName, parseProgramName } from './name.ts';
import { buildOwn, type OwnProgram } from './own.ts';
import { fromPath } from './path.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

export { CALL_WATCHER, isAtHand, LINK_FILTER, type OwnProgram } from './own.ts';
export type { Program } from './types.ts';

/** Thrown when a program cannot be had. The message has the reason and the next step. */
export class ProgramUnavailableError extends Error {
  override name = 'ProgramUnavailableError';
  readonly code = 'TOOL_UNAVAILABLE';
}

/**
 * Installs or builds what the cache lacks. Programs from Maven come first in the result, since their `java` must hide any other.
 * Those from the PATH come last, since the folders of the others may hide them.
 * Throws `ProgramUnavailableError`, or the signal's reason when aborted; the cache then holds no partial program.
 */
export async function obtainPrograms(texts: readonly string[], options: ObtainOptions = {}): Promise<Program[]> {
  const wanted = [...new Set(texts)].map((text) => {
    const name = parseProgramName(text);
    if (typeof name === 'string') throw new ProgramUnavailableError(name);
    return { text, name };
  });
  const machine = options.surroundings ?? thisMachine();
  const programs: Program[] = [];
  for (const { text, name } of wanted) {
    if (name.from === 'conda')
      programs.push(await obtainOne({ text, label: name.name }, (context) => fromConda(name, context), options));
    if (name.from === 'go')
      programs.push(await obtainOne({ text, label: binaryName(name) }, (context) => fromGo(name, context), options));
  }
  programs.unshift(...(await obtainClassPath(wanted, programFolders(programs), options)));
  const PATH = [...programFolders(programs), machine.environment.PATH].join(delimiter);
  const asNodes = { ...options, surroundings: { ...machine, environment: { ...machine.environment, PATH } } };
  for (const { text, name } of wanted)
    if (name.from === 'path')
      programs.push(await obtainOne({ text, label: name.name }, (context) => fromPath(name, context), asNodes));
  return programs;
}

/** Obtains all artifacts from Maven at once, so that Maven chooses one version of what several of them need. */
async function obtainClassPath(
  wanted: readonly { readonly text: string; readonly name: ProgramName }[],
  folders: readonly string[],
  options: ObtainOptions,
): Promise<Program[]> {
  const [first, ...others] = wanted.flatMap(({ name }) => (name.from === 'maven' ? [name] : []));
  if (first === undefined) return [];
  const text = wanted.flatMap((each) => (each.name.from === 'maven' ? [each.text] : [])).join(' with ');
  const install = (context: InstallContext) => fromMaven([first, ...others], folders, context);
  const main = await obtainOne({ text, label: first.name }, install, options);
  return [main, ...others.map(({ name, version }) => ({ ...main, name, version }))];
}

/** Obtains one of Gameday's own programs. Throws as `obtainPrograms` does. */
export function obtainOwnProgram(
  own: OwnProgram,
  architecture: string | undefined,
  options: ObtainOptions,
): Promise<Program> {
  return obtainOne({ text: own.text, label: own.name }, (context) => buildOwn(own, architecture, context), options);
}

/** Returns the folders that go in front of the PATH of the nodes. */
export function programFolders(programs: readonly Program[] = []): string[] {
  const own = programs.filter(({ source }) => source !== 'path').map(({ folder }) => folder);
  // With Java's own folder among them, a node's `user` may reach a Java that lies in a closed home.
  return [...new Set([...own, ...programs.flatMap(({ java }) => java?.folder ?? [])])];
}

/** @param names what an error and what the progress call the program */
async function obtainOne(
  names: { readonly text: string; readonly label: string },
  install: (context: InstallContext) => Promise<Program>,
  options: ObtainOptions,
): Promise<Program> {
  const { text, label } = names;
  const context = installContext(label, options);
  try {
    const program = await install(context);
    context.onStep('ready', `${program.name} ${program.version ?? 'of an unknown version'} (${program.source})`);
    return program;
  } catch (error) {
    context.signal.throwIfAborted();
    if (!(error instanceof Unobtainable || error instanceof StartFailure)) throw error;
    context.onStep('failed', '');
    throw new ProgramUnavailableError(`cannot install ${text}: ${error.message}\nWhat to do: ${error.remedy}.`);
  }
}
