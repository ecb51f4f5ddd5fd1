/** Validates a command that a function of a user's manifest returned, and completes it to a `NodeCommand`. */

import { isAbsolute, join, normalize } from 'node:path';
import type { Command, NodeCommand } from '../../../api/system.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { GamedayError } from '../../model/error.ts';
import { wrongAnswer } from './answer.ts';

export interface CommandOrigin {
  /** The field of the manifest that returned the command, such as `start`. */
  readonly field: string;
  readonly dataDirectory: string;
  /** The manifest's `user`. */
  readonly user: string | undefined;
}

const EXPECTED = 'a list of words such as ["server", "--port", 8080], or { command, arguments, environment, files }';
const SETTINGS = ['command', 'arguments', 'environment', 'files', 'user'];

/** @throws MANIFEST_ANSWER */
export function completeCommand(answer: Command, origin: CommandOrigin): NodeCommand {
  const { field, dataDirectory } = origin;
  const settings = isList(answer) ? { command: answer } : answer;
  if (typeof settings !== 'object' || settings === null || settings instanceof Promise)
    throw wrongAnswer(field, EXPECTED, settings instanceof Promise ? 'a promise' : answer);
  refuseUnknownSettings(settings, field);
  const { environment = {}, files, user = origin.user } = settings;
  const words = [settings.command, settings.arguments ?? []].flat();
  const [command, ...rest] = words.map((_, place) => wordAt(words, place, field));
  if (!command) throw wrongAnswer(field, EXPECTED, answer);
  if (user !== undefined && typeof user !== 'string') throw wrongAnswer(field, 'a name in `user`', user);
  for (const [name, text] of Object.entries(files ?? {})) checkFile(name, text, field);
  const pathOf = (word: string) => (Object.hasOwn(files ?? {}, word) ? join(dataDirectory, word) : word);
  const variables = Object.entries(environment).map(([name, value]) => [name, value?.toString()]);
  return {
    command,
    arguments: rest.map(pathOf),
    environment: Object.fromEntries(variables),
    ...(files && { files }),
    ...(user && { user }),
  };
}

/** @throws MANIFEST_ANSWER */
export function completeCommands(answer: readonly Command[], origin: CommandOrigin): NodeCommand[] {
  if (!Array.isArray(answer) || answer.some((command) => typeof command !== 'object'))
    throw wrongAnswer(origin.field, 'a list of commands, such as [["initdb", node.dataDirectory]], or []', answer);
  return answer.map((command) => completeCommand(command, origin));
}

function isList(command: Command): command is Extract<Command, readonly unknown[]> {
  return Array.isArray(command);
}

/** Refuses a misspelt setting, which would otherwise be dropped unnoticed. A command with `arguments` and `environment` may have further fields. */
function refuseUnknownSettings(settings: object, field: string): void {
  if ('arguments' in settings && 'environment' in settings) return;
  const unknown = Object.keys(settings).find((name) => !SETTINGS.includes(name));
  if (unknown === undefined) return;
  const advice = suggestion(unknown, SETTINGS) || `; expected ${SETTINGS.join(', ')}`;
  throw mistake(field, `has the unknown field "${unknown}"${advice}`);
}

function wordAt(words: readonly unknown[], place: number, field: string): string {
  const word = words[place];
  if (typeof word === 'string' || Number.isFinite(word)) return String(word);
  const where = place === 0 ? 'as its program' : `after "${words[place - 1]}"`;
  const advice =
    word === undefined ? ': is the name of a port or a parameter misspelt?' : ': expected a string or a number';
  throw mistake(field, `has ${typeof word === 'object' ? JSON.stringify(word) : word} ${where}${advice}`);
}

function checkFile(name: string, text: unknown, field: string): void {
  if (isAbsolute(name) || ['.', '..'].includes(normalize(name).split('/')[0]!) || name.endsWith('/'))
    throw mistake(
      field,
      `has "${name}" in \`files\`: expected a path inside the data directory, such as "server.conf"`,
    );
  if (typeof text !== 'string') throw mistake(field, `has no text for "${name}" in \`files\``);
}

function mistake(field: string, text: string): GamedayError {
  return new GamedayError('MANIFEST_ANSWER', `the command from \`${field}\` of the manifest ${text}`);
}
