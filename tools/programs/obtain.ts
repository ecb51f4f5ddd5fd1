/** Obtains the programs that a manifest names: from conda-forge, from Go modules, or from the PATH. */
import { delimiter } from 'node:path';
import type { ObtainOptions } from '../obtain.ts';
import { thisMachine } from '../surroundings.ts';
import { fromConda } from './conda.ts';
import { binaryName, fromGo } from './go.ts';
import { buildLinkFilter, LINK_FILTER } from './link_filter.ts';
import { type ProgramName, parseProgramName } from './name.ts';
import { fromPath } from './path.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

export type { Program } from './types.ts';

/** Thrown when a program cannot be had. The message has the reason and the next step. */
export class ProgramUnavailableError extends Error {
  override name = 'ProgramUnavailableError';
  readonly code = 'TOOL_UNAVAILABLE';
}

/**
 * Installs or builds what the cache lacks. Programs from the PATH come last in the result, since the folders of the others may
 * hide them. Throws `ProgramUnavailableError`, or the signal's reason when aborted; the cache then holds no partial program.
 */
export async function obtainPrograms(texts: readonly string[], options: ObtainOptions = {}): Promise<Program[]> {
  const wanted = [...new Set(texts)].map((text) => {
    const name = parseProgramName(text);
    if (typeof name === 'string') throw new ProgramUnavailableError(name);
    return { text, name };
  });
  wanted.sort((one, other) => Number(one.name.from === 'path') - Number(other.name.from === 'path'));
  const machine = options.surroundings ?? thisMachine();
  const programs: Program[] = [];
  for (const { text, name } of wanted) {
    const folders = name.from === 'path' ? programFolders(programs) : [];
    const environment = { ...machine.environment, PATH: [...folders, machine.environment.PATH].join(delimiter) };
    const label = name.from === 'go' ? binaryName(name) : name.name;
    const own = { ...options, surroundings: { ...machine, environment } };
    programs.push(await obtainOne({ text, label }, (context) => take(name, context), own));
  }
  return programs;
}

/** Obtains the program that drops and delays packets between containers. Throws as `obtainPrograms` does. */
export function obtainLinkFilter(architecture: string, options: ObtainOptions): Promise<Program> {
  const text = 'the filter for faults between containers';
  return obtainOne({ text, label: LINK_FILTER }, (context) => buildLinkFilter(architecture, context), options);
}

/** Returns the folders that go in front of the PATH of the nodes. */
export function programFolders(programs: readonly Program[] = []): string[] {
  return programs.filter(({ source }) => source !== 'path').map(({ folder }) => folder);
}

/** @param names what an error and what the progress call the program */
async function obtainOne(
  names: { readonly text: string; readonly label: string },
  install: (context: InstallContext) => Promise<Program>,
  options: ObtainOptions,
): Promise<Program> {
  const { text, label } = names;
  const { surroundings = thisMachine(), signal = new AbortController().signal, onProgress } = options;
  const context: InstallContext = {
    surroundings,
    signal,
    onStep: (step, detail) => onProgress?.({ label, step, detail }),
  };
  try {
    const program = await install(context);
    context.onStep('ready', `${program.name} ${program.version ?? 'of an unknown version'} (${program.source})`);
    return program;
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof Unobtainable)) throw error;
    context.onStep('failed', '');
    throw new ProgramUnavailableError(`cannot obtain ${text}: ${error.message}\nWhat to do: ${error.remedy}.`);
  }
}

function take(name: ProgramName, context: InstallContext): Promise<Program> {
  switch (name.from) {
    case 'conda':
      return fromConda(name, context);
    case 'go':
      return fromGo(name, context);
    case 'path':
      return fromPath(name, context);
  }
}
