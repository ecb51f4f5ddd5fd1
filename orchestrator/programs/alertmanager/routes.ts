/**
 * Reads an Alertmanager configuration, and rewrites it for a rehearsal that notifies only a receiver on this machine.
 */

import { stringify } from 'yaml';
import { messageOf } from '../../../basics/message_of.ts';
import { readText } from '../../files/read_text.ts';
import { parseYaml, YAML_LIMITS } from '../../files/yaml_limits.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError, hasCode } from '../../model/error.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Routes {
  /** The file's name, for messages. */
  readonly file: string;
  readonly configuration: Fields & { readonly route: Fields; readonly receivers: readonly Fields[] };
}

export function routesError(file: string, reason: string): GamedayError {
  return new GamedayError('ROUTES_INVALID', `${file}: ${reason}`);
}

/**
 * Reads a configuration. It checks only the parts that a rehearsal changes; Alertmanager checks the rest. Throws
 * ROUTES_INVALID.
 */
export function readRoutes(file: string): Routes {
  let found: unknown;
  try {
    found = parseContent(readText(file, YAML_LIMITS.rules.bytes));
  } catch (error) {
    if (hasCode(error, 'INPUT_TOO_LARGE')) throw routesError(`${file}:${error.details.line!}`, error.message);
    throw routesError(file, (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'no such file' : messageOf(error));
  }
  if (!isFields(found) || !isFields(found.route) || !Array.isArray(found.receivers) || !found.receivers.every(isFields))
    throw routesError(file, 'expected an Alertmanager configuration with `route` and `receivers`');
  for (const { name, ...integrations } of found.receivers)
    for (const [field, value] of Object.entries(integrations))
      if (field.endsWith('_configs') && value !== null && !Array.isArray(value))
        throw routesError(file, `\`${field}\` of the receiver "${name}" must be a list`);
  return { file, configuration: { ...found, route: found.route, receivers: found.receivers } };
}

/** Parses the YAML. Error messages do not quote the file, which may hold secrets. */
function parseContent(text: string): unknown {
  // Labels are strings as written: `release: 1.10` is not a number.
  const { documents, lines } = parseYaml(text, YAML_LIMITS.rules, {
    merge: true,
    schema: 'failsafe',
    customTags: ['null'],
    logLevel: 'error',
  });
  if (documents.length > 1) throw new Error('it has several YAML documents: expected one');
  const [error] = documents[0]?.errors ?? [];
  if (error === undefined) return documents[0]?.toJS({ maxAliasCount: -1 });
  const { line, col } = lines.linePos(error.pos[0]);
  throw new Error(`${error.message} at line ${line}, column ${col}`);
}

const KEPT = ['inhibit_rules', 'time_intervals', 'mute_time_intervals'];

/**
 * Returns the YAML for a rehearsal: the same routes, groups and inhibitions, without waiting times, addresses or credentials.
 * Without `url` no receiver is notified.
 */
export function rehearsalOf({ configuration }: Routes, url?: string): string {
  const { route, receivers } = configuration;
  const local = receivers.map((receiver) => ({
    ...emptied(receiver, ['name']),
    webhook_configs: url === undefined || dropsAlerts(receiver) ? [] : [{ url }],
  }));
  const rehearsed = { ...emptied(configuration, KEPT), route: withoutWaiting(route), receivers: local };
  return stringify(rehearsed, { schema: 'failsafe', customTags: ['null'], aliasDuplicateObjects: false });
}

/** Whether the receiver has no integration. */
export function dropsAlerts(receiver: Fields): boolean {
  return !Object.values(receiver).some((each) => Array.isArray(each) && each.length > 0);
}

/** This is Alertmanager's default `group_wait`. */
const GROUP_WAIT_MS = 30_000;

/**
 * Returns the shortest `group_wait` of the routes that lead to the receiver. A route inherits its receiver and `group_wait`
 * from its parent.
 */
export function groupWaitMs({ configuration }: Routes, receiver: string): number {
  const waits = (route: Fields, parentReceiver: unknown, parentWaitMs: number): number[] => {
    const ownReceiver = route.receiver || parentReceiver;
    const waitMs = route.group_wait ? (parsePrometheusDuration(String(route.group_wait)) ?? 0) : parentWaitMs;
    const children = Array.isArray(route.routes) ? route.routes.filter(isFields) : [];
    const below = children.flatMap((child) => waits(child, ownReceiver, waitMs));
    return ownReceiver === receiver ? [waitMs, ...below] : below;
  };
  return Math.min(...waits(configuration.route, undefined, GROUP_WAIT_MS));
}

/** Sets all fields but `kept` to null. Their names stay, so that Alertmanager still refuses a misspelt one. */
function emptied(fields: Fields, kept: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, kept.includes(name) ? value : null]));
}

/** Removes the waiting times of a route and its children, because the faults of a drill last only seconds. */
function withoutWaiting(route: unknown): unknown {
  if (!isFields(route)) return route;
  const routes = Array.isArray(route.routes) ? route.routes.map(withoutWaiting) : route.routes;
  return { ...route, group_wait: '0s', group_interval: '500ms', routes };
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
