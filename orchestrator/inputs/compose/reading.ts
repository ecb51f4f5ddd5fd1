/** Reads a user's Compose project, with Compose itself where that is installed. */

import { existsSync } from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { byName } from '../../../basics/by_name.ts';
import { listText } from '../../../basics/list_text.ts';
import { readText } from '../../files/read_text.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { COMPOSE_SECRET } from '../../model/secret.ts';
import { docker, NOT_INSTALLED } from '../../programs/docker.ts';
import { readConfig } from './config_output.ts';
import { type Reading, readPlainly, variablesOf } from './plain_reading.ts';
import type { ComposeProject, Service } from './project.ts';
import { replicasOf } from './services.ts';

/** The names under which Compose finds its file and its override, in the order in which it tries them. */
export const DEFAULT_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDES = ['compose', 'docker-compose'].flatMap((name) => [`${name}.override.yml`, `${name}.override.yaml`]);
/** The endings of files that a repository has in place of a file with secrets. */
const SAMPLES = ['.example', '.sample', '.template', '.dist'];

/** How the user calls Compose. */
interface Call {
  readonly files: readonly string[];
  /** The folder in which Compose is called. It has the `.env`. */
  readonly folder: string;
  /** The flags that name the files. There are none if `COMPOSE_FILE` does that. */
  readonly flags: readonly string[];
}

/**
 * Reads the project. A service has `profiles` only if `docker compose up` would not start it. A profile that Compose
 * refuses is missing. Where Compose is not installed, the files are read without it.
 * @param files absolute paths; later files override earlier ones
 * @param needed words such as `api:8080`, for services whose profile must be readable
 * @throws USAGE for a project that is not valid
 */
export async function readProject(files: readonly string[], needed: readonly string[] = []): Promise<Reading> {
  const call = callFor(files);
  try {
    return withBuildsOfUp(await askCompose(call, needed));
  } catch (error) {
    if (!hasCode(error, 'COMPOSE')) throw error;
    if (error.details.reason === NOT_INSTALLED) return readPlainly(call.files, call.folder);
    // For a file that is no YAML or no Compose file, the plain reading has the better message.
    if (/yaml: |yaml load error|validating |empty compose file|no such file/.test(error.message))
      readPlainly(call.files, call.folder);
    throw refusal(call, error.message);
  }
}

/** Returns the files that `COMPOSE_FILE` names for a call in this folder, in the shell or in `.env`. */
export function listedFiles(folder: string): string[] {
  const { COMPOSE_FILE: list, COMPOSE_PATH_SEPARATOR: separator } = variablesOf(folder);
  return list ? list.split(separator || delimiter).map((file) => resolve(folder, file)) : [];
}

function callFor(named: readonly string[]): Call {
  const first = named[0]!;
  for (let folder = dirname(first); folder !== dirname(folder); folder = dirname(folder)) {
    const files = listedFiles(folder);
    const isListed = named.length === 1 ? files[0] === first : files.join() === named.join();
    if (isListed) return { files, folder, flags: [] };
  }
  const folder = dirname(first);
  const overrides = named.length === 1 && DEFAULT_FILES.includes(basename(first)) ? OVERRIDES : [];
  const override = overrides.map((name) => join(folder, name)).find((file) => existsSync(file));
  const files = override === undefined ? named : [first, override];
  return { files, folder, flags: files.flatMap((file) => ['--file', file]) };
}

async function askCompose(call: Call, needed: readonly string[]): Promise<ComposeProject> {
  const whole = await configuration(call, ['--profile', '*']).catch(ifRefused);
  if (whole !== undefined && Object.values(whole.services).every(({ profiles }) => !profiles?.length)) return whole;
  if (whole !== undefined) {
    // Compose refuses a call without profiles if a service depends on one that has a profile.
    const usual = await configuration(call).catch(ifRefused);
    return usual === undefined ? whole : combined(usual, [whole]);
  }
  // Profiles may exclude each other, or need files that only their deployment has.
  const usual = await configuration(call);
  const profiles = (await compose(call, ['config', '--profiles'])).split('\n').filter(Boolean);
  const others = await Promise.all(
    profiles.map((profile) => configuration(call, ['--profile', profile], ['--no-consistency']).catch(ifRefused)),
  );
  const project = combined(usual, others);
  const lacking = needed.map((word) => word.split(/[:/]/)[0]!).filter((name) => !(name in project.services));
  return lacking.length === 0 ? project : combined(usual, [project, await configuration(call, [], lacking)]);
}

/** Adds the services of other profiles to those that `docker compose up` starts. */
function combined(usual: ComposeProject, others: readonly (ComposeProject | undefined)[]): ComposeProject {
  const started = Object.entries(usual.services).map(([name, service]): [string, Service] => {
    // An optional dependency does not start a service of another profile.
    const needed = Object.entries(service.depends_on ?? {}).filter(([other]) => other in usual.services);
    return [name, { ...service, profiles: [], depends_on: byName(Object.fromEntries(needed)) }];
  });
  const all = [...others, { ...usual, services: Object.fromEntries(started) }];
  const sections = ['services', 'networks', 'volumes', 'secrets', 'configs'].map((key) => [
    key,
    Object.assign(byName(), ...all.map((project) => project?.[key as keyof ComposeProject])),
  ]);
  return { ...usual, ...Object.fromEntries(sections) };
}

/**
 * Makes `docker compose build` build what `up` does. That builds for only one of several platforms: the service's, or else
 * Docker's. It also builds a service without replicas. A run leaves that out, so the services with its image get its build.
 */
function withBuildsOfUp(project: ComposeProject): ComposeProject {
  const builders = Object.values(project.services).filter(
    (service) => service.build && service.image && replicasOf(service) === 0 && !service.profiles?.length,
  );
  const services = Object.entries(project.services).map(([name, service]) => {
    const build = service.build ?? builders.find(({ image }) => image === service.image)?.build;
    const { platforms = [], ...forOnePlatform } = build ?? {};
    return [name, { ...service, build: platforms.length > 1 ? forOnePlatform : build }];
  });
  return { ...project, services: byName(Object.fromEntries(services)) };
}

function configuration(call: Call, before: string[] = [], after: string[] = []): Promise<ComposeProject> {
  return readConfig((flags) => compose(call, [...before, 'config', ...flags, ...after]));
}

function compose({ flags, folder }: Call, words: readonly string[]): Promise<string> {
  const defaults = { [COMPOSE_SECRET.variable]: COMPOSE_SECRET.placeholder };
  return docker(['compose', ...flags, ...words], { workingDirectory: folder, defaults });
}

function ifRefused(error: unknown): undefined {
  if (!hasCode(error, 'COMPOSE') || error.details.reason === NOT_INSTALLED) throw error;
  return undefined;
}

/** Passes on what Compose has said, with the next step if variables or a file of variables are missing. */
function refusal(call: Call, message: string): GamedayError {
  const lines = message.replace(/^`.*?` failed: /, '').split('\n');
  const reason = lines.filter((line) => !line.includes('level=warning')).join('\n');
  const refused = `Compose rejects ${call.files.join(', ')}: ${reason}`;
  const variable = /required variable (\w+)/.exec(reason)?.[1];
  const file = variable === undefined ? /env file (.+?) not found/.exec(reason)?.[1] : join(call.folder, '.env');
  if (file === undefined) return new GamedayError('USAGE', refused);
  const sample = existsSync(file) ? undefined : SAMPLES.map((ending) => file + ending).find((each) => existsSync(each));
  const names = variable === undefined ? 'the variables' : listText([...new Set([variable, ...unsetVariables(call)])]);
  const step = sample === undefined ? `Set ${names} in ${file}` : `Copy ${sample} to ${file}, set ${names} there`;
  return new GamedayError('USAGE', `${refused}\n${step}, and try again.`);
}

/** Returns the required variables that have no value. Compose names only the first. */
function unsetVariables({ files, folder }: Call): string[] {
  const variables = variablesOf(folder);
  const required = files.flatMap((file) => readText(file).match(/(?<=(?<!\$)\$\{)\w+(?=:?\?)/g) ?? []);
  return required.filter((name) => !variables[name]);
}
