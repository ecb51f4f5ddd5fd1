/**
 * Lets a k6 script stand for a scenario on the command line. Its scenario is written to `.gameday/scripts/`, and so is a
 * manifest where the folder has none.
 */

import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { GamedayError } from '../../model/error.ts';
import { type Context, MANIFEST } from './context.ts';
import type { Flags } from './script_files.ts';
import { contextOf, manifestHere } from './system_choice.ts';

export interface Resolved<Given> {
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
  const { needsScenario, writeManifest, writeScenario } = await import('./script_files.ts');
  const hasManifest = given.system !== undefined || manifestHere(command) !== undefined;
  const flags = hasManifest ? given : { ...given, system: await writeManifest(command, scripts[0]!, given) };
  const context = await contextOf(command, flags);
  const { manifestFile, home } = context.systems;
  if (manifestFile === undefined) throw needsScenario(words.find(isScript)!);
  const [manifest] = await context.systems.manifests();
  const files = new Map<string, string>();
  for (const script of scripts) files.set(script, await writeScenario(context, manifest!, home, script));
  const scriptOf = new Map([...files].map(([script, file]) => [file, script]));
  return {
    words: words.map((word) => (isScript(word) ? files.get(resolve(command.workingDirectory, word))! : word)),
    flags,
    context: { ...command, scripts: { scriptOf, hasManifest } },
  };
}

function existingScript({ workingDirectory }: Context, word: string): string {
  const script = resolve(workingDirectory, word);
  if (basename(script) === MANIFEST) throw new GamedayError('USAGE', `${word} is a manifest: write --system ${word}`);
  if (!existsSync(script)) throw new GamedayError('SCENARIO_UNKNOWN', `the script ${word} does not exist`);
  return script;
}
