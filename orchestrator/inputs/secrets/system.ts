/** Learns the secrets of a manifest, of its scenarios, and of the commands that it starts. */
import { basename, dirname, join, resolve } from 'node:path';
import type { NodeCommand, System, SystemManifest } from '../../../api/system.ts';
import { knownSecrets, learnProcess } from '../../../basics/secrets/mask.ts';
import { learnFileText, secretFilesOfSettings } from '../../../basics/secrets/secret_files.ts';
import { groupsOf } from '../../model/groups.ts';
import type { Scenario } from '../../model/scenario.ts';
import { scriptFile } from '../scenario/script_file.ts';
import { learnFile, learnSecretFilesOf } from './files.ts';
import { learnObjects, secretValues } from './kubernetes.ts';

/** @param exported is not validated yet, since the message about a mistake may quote a secret */
export function learnManifest(file: string, exported: unknown): void {
  const secrets = knownSecrets();
  const home = dirname(file);
  const { secrets: declared, ...fields } = (exported ?? {}) as Partial<System>;
  secrets.keepReadable([file, fields.name]);
  for (const name of textsOf(declared?.names)) secrets.declareSetting(name);
  for (const value of [...textsOf(declared?.values), ...textsOf(declared)])
    secrets.declareValue('secrets.values', value);
  for (const path of textsOf(declared?.files)) learnFile(resolve(home, path), true);
  // The manifest may have set variables, or declared some as secret.
  learnProcess();
  secrets.learnData(fields);
  for (const [key, value] of secretValues(fields.kubernetes?.set)) secrets.add(key, value);
  for (const [name, stringData] of Object.entries(fields.kubernetes?.secrets ?? {}))
    learnObjects([{ kind: 'Secret', metadata: { name }, stringData }]);
  learnFile(file);
  learnFile(join(home, '.env'));
}

export function learnScenario(scenario: Scenario, manifest: SystemManifest, home: string): void {
  const { id, system, criteria, faults, load } = scenario;
  const secrets = knownSecrets();
  secrets.keepReadable([
    ...[home, id, system, load.script, load.workload, manifest.metrics?.job],
    ...Object.values(manifest.files).flat(),
    ...groupsOf(manifest).map(({ name }) => name),
    ...criteria.map(({ alert }) => alert),
    ...faults.flatMap(({ name, kind }) => [name, kind]),
  ]);
  secrets.learnData(scenario);
  if (load.workload === undefined) learnFile(scriptFile(home, load));
}

/** @param folders those from which a relative path may start */
export function learnCommand(command: NodeCommand, folders: readonly string[]): void {
  const { environment, files = {} } = command;
  const secrets = knownSecrets();
  const words = [command.command, ...command.arguments];
  const whole = JSON.stringify([words, environment, files]);
  // A restart after a fault must not wait for this.
  if (!secrets.isNew(`command ${whole}`)) return;
  const locate = (path: string) => folders.map((folder) => resolve(folder, path));
  secrets.keepReadable([basename(command.command)]);
  secrets.learnVariables(environment);
  secrets.learnWords(words);
  const usedAsSecrets = secretFilesOfSettings(whole).map((path) => basename(path));
  for (const [name, text] of Object.entries(files)) learnFileText(name, text, usedAsSecrets.includes(basename(name)));
  learnSecretFilesOf(whole, locate);
  const paths = [...words, ...textsOf(Object.values(environment))].flatMap((word) => [word, ...word.split(/[\s=]/)]);
  for (const file of [...new Set(paths)].flatMap(locate)) learnFile(file, false, locate);
}

function textsOf(value: unknown): string[] {
  return [value].flat().filter((item) => typeof item === 'string');
}
