/**
 * Lets a k6 script stand for a scenario on the command line. Its scenario is written to `.gameday/scripts/`, and so is a
 * manifest where the folder has none.
 */

import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { GamedayError } from '../../model/error.ts';
import { type Context, isInside, MANIFEST, note } from './context.ts';
import { contextOf, manifestHere, type SystemFlags } from './system_choice.ts';

interface Flags extends SystemFlags {
  readonly targets?: readonly string[];
}

interface Resolved<Given> {
  /** The words, with the path of a scenario in the place of each script. */
  readonly words: readonly string[];
  /** The flags, with `system` if a manifest was written. */
  readonly flags: Given;
  readonly context: Context;
}

function isScript(word: string): boolean {
  return /\.(js|mjs|ts)$/.test(word);
}

/** @throws USAGE, SCENARIO_UNKNOWN, RULES_INVALID */
export async function withScriptScenarios<Given extends Flags>(
  command: Context,
  words: readonly string[],
  given: Given,
): Promise<Resolved<Given>> {
  const scripts = words.filter(isScript).map((word) => existingScript(command, word));
  if (scripts.length === 0) return { words, flags: given, context: command };
  const { writeScriptScenario } = await import('../../init/index.ts');
  const hasManifest = given.system !== undefined || manifestHere(command) !== undefined;
  const flags = hasManifest ? given : { ...given, system: await writeManifest(command, scripts[0]!, given) };
  const context = await contextOf(command, flags);
  const { manifestFile, home } = context.systems;
  if (manifestFile === undefined) throw needsScenario(words.find(isScript)!);
  const [manifest] = await context.systems.manifests();
  const files = new Map<string, string>();
  for (const script of scripts)
    files.set(script, await writeScriptScenario(surroundings(context), manifest!, home, script));
  const scriptOf = new Map([...files].map(([script, file]) => [file, script]));
  return {
    words: words.map((word) => (isScript(word) ? files.get(resolve(command.workingDirectory, word))! : word)),
    flags,
    context: { ...command, scripts: { scriptOf, hasManifest } },
  };
}

/** Writes a manifest for the working directory, says what it describes, and returns its path. */
async function writeManifest(context: Context, script: string, { targets }: Flags): Promise<string> {
  if (isInside(context) && targets === undefined) throw needsScenario(basename(script));
  const { writeScriptManifest } = await import('../../init/index.ts');
  const { summaryText } = await import('../init/command.ts');
  const { file, summary } = await writeScriptManifest(surroundings(context), script, targets);
  note(
    context,
    `There is no ${MANIFEST} here, so Gameday uses this setup; \`gameday init\` saves it:\n${summaryText(summary)}\n`,
  );
  return file;
}

function surroundings({ workingDirectory, systems, directories }: Context) {
  return { workingDirectory, takenNames: systems.names(), data: directories.data };
}

function needsScenario(word: string): GamedayError {
  return new GamedayError(
    'USAGE',
    `${word} is a script, and Gameday's own systems run scenarios: \`gameday list\` shows them`,
  );
}

function existingScript({ workingDirectory }: Context, word: string): string {
  const script = resolve(workingDirectory, word);
  if (basename(script) === MANIFEST) throw new GamedayError('USAGE', `${word} is a manifest: write --system ${word}`);
  if (!existsSync(script)) throw new GamedayError('SCENARIO_UNKNOWN', `the script ${word} does not exist`);
  return script;
}
