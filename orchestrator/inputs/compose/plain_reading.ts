/**
 * Reads Compose files without Compose, so that `init` and `check` work where Docker is not installed. It knows variables,
 * overrides and the short syntax, but not `include` and `extends`. Containers are never started from this reading.
 */

import { basename, dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { byName } from '../../../basics/by_name.ts';
import { readText } from '../../files/read_text.ts';
import { GamedayError } from '../../model/error.ts';
import type { ComposeProject, Mount, Port, Service } from './project.ts';
import { type Fields, isFields, readYamlFields } from './yaml_file.ts';

type Variables = Readonly<Record<string, string | undefined>>;

export interface Reading extends ComposeProject {
  /** Whether the files have `include` or `extends`, and Compose was not there to read them. */
  readonly isPartial?: boolean;
}

/** Returns the variables of the shell, and those of the folder's `.env`. */
export function variablesOf(folder: string): Variables {
  const dotEnv = join(folder, '.env');
  try {
    return { ...parseEnv(readText(dotEnv)), ...process.env };
  } catch {
    // The file is missing or private, or it is Python's virtual environment, which is often a folder of this name.
    return process.env;
  }
}

/**
 * @param calledIn the folder in which the user calls Compose
 * @throws USAGE
 */
export function readPlainly(files: readonly string[], calledIn: string): Reading {
  const folder = dirname(files[0]!);
  const variables = { ...variablesOf(folder), ...variablesOf(calledIn) };
  const services = byName<Service>();
  let name = basename(folder).toLowerCase();
  let isPartial = false;
  for (const file of files) {
    const fields = interpolated(readYamlFields(file), variables) as Fields;
    if (file === files[0] && !isFields(fields.services) && fields.include === undefined)
      throw new GamedayError('USAGE', `${file} has no \`services\`: expected a Compose file`);
    if (typeof fields.name === 'string') name = fields.name;
    isPartial ||= fields.include !== undefined;
    for (const [key, service] of Object.entries(isFields(fields.services) ? fields.services : {}))
      services[key] = merged(services[key], longSyntax(isFields(service) ? service : {}, folder)) as Service;
  }
  const active = variables.COMPOSE_PROFILES?.split(',').map((profile) => profile.trim()) ?? [];
  for (const [key, service] of Object.entries(services)) {
    isPartial ||= 'extends' in service;
    if (active.includes('*') || active.some((profile) => service.profiles?.includes(profile)))
      services[key] = { ...service, profiles: [] };
  }
  return { name, services, isPartial };
}

/** Matches `$$`, `$NAME`, and `${NAME}` with or without an operator such as `:-default`. */
const VARIABLE = /\$(?:\$|(\w+)|\{(\w+)(?::?([-?+])([^}]*))?\})/g;

function interpolated(value: unknown, variables: Variables): unknown {
  if (Array.isArray(value)) return value.map((each) => interpolated(each, variables));
  if (isFields(value))
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, interpolated(each, variables)]));
  if (typeof value !== 'string') return value;
  return value.replaceAll(VARIABLE, (all, plain?: string, braced?: string, operator?: string, other = '') => {
    if (all === '$$') return all;
    const found = variables[(plain ?? braced)!] ?? '';
    if (operator === '+') return found && other;
    return found || (operator === '-' ? other : '');
  });
}

/** An override adds to these lists, and replaces all others. */
const ADDED = ['ports', 'expose', 'volumes'];

function merged(base: unknown, override: unknown, key = ''): unknown {
  if (Array.isArray(base) && Array.isArray(override) && ADDED.includes(key)) return [...base, ...override];
  if (!isFields(base) || !isFields(override)) return override ?? base;
  const all = byName(base);
  for (const [each, value] of Object.entries(override)) all[each] = merged(all[each], value, each);
  return all;
}

function longSyntax(service: Fields, folder: string): Service {
  const { build, healthcheck } = service;
  const built = typeof build === 'string' ? { context: build } : build;
  return {
    ...service,
    build: isFields(built) ? { ...built, context: resolve(folder, String(built.context ?? '.')) } : undefined,
    command: asWords(service.command),
    entrypoint: asWords(service.entrypoint),
    healthcheck: isFields(healthcheck) ? { test: asWords(healthcheck.test) } : undefined,
    ports: asList(service.ports)
      ?.map(parsePort)
      .filter(({ target }) => target > 0),
    expose: asList(service.expose)?.map(String),
    volumes: asList(service.volumes)?.map((mount) => parseMount(mount, folder)),
    environment: asMapping(service.environment),
    labels: asMapping(service.labels),
    depends_on: keyed(service.depends_on),
    networks: keyed(service.networks),
  };
}

function asList(value: unknown): unknown[] | undefined {
  return Array.isArray(value) ? value : undefined;
}

function asWords(value: unknown): string[] | undefined {
  return typeof value === 'string' ? value.split(/\s+/) : asList(value)?.map(String);
}

/** Reads a mapping, or a list of `NAME=value`. */
function asMapping(value: unknown): Record<string, string> | undefined {
  const pairs = isFields(value) ? Object.entries(value) : asList(value)?.map((each) => String(each).split(/=(.*)/s));
  return pairs && Object.fromEntries(pairs.map(([name, text]) => [name, String(text ?? '')]));
}

/** Reads a mapping, or a list of its keys. */
function keyed(value: unknown): Record<string, object> | undefined {
  const pairs = isFields(value) ? Object.entries(value) : asList(value)?.map((key) => [key, {}]);
  return pairs && byName(Object.fromEntries(pairs));
}

function parsePort(port: unknown): Port {
  if (isFields(port)) return { ...port, target: Number(port.target), published: port.published?.toString() };
  const [numbers = '', protocol] = String(port).split('/');
  const [target = '', published] = numbers.split(':').reverse();
  return { target: Number.parseInt(target, 10), published, protocol };
}

function parseMount(mount: unknown, folder: string): Mount {
  const parts = isFields(mount) ? [mount.source, mount.target] : String(mount).split(':');
  const [source = '', target = source] = parts.map((part) => part?.toString());
  const isBind = /^[./~]/.test(source) && parts.length > 1;
  return { type: isBind ? 'bind' : 'volume', source: isBind ? resolve(folder, source) : source, target };
}
