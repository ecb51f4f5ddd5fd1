/** Runs a command under another account, or without the capabilities that Gameday has in namespaces of its own. */
import { spawnSync } from 'node:child_process';
import { GamedayError } from '../../model/error.ts';
import { isInNamespaces } from '../../programs/namespaces/own.ts';
import { findProgram } from '../../programs/process/mark.ts';

export interface Account {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
}

/** With these sets empty, a program that root does not run has no capabilities: see capabilities(7). */
const NO_CAPABILITIES = ['--inh-caps=-all', '--ambient-caps=-all'];

/** Each start of a node asks several times, and `getent` blocks this process. */
const accounts = new Map<string, Account>();

/**
 * Returns the account to change to. Undefined if the command runs as Gameday does: no user is named, it is root, or Gameday is not root.
 * @throws PROCESS_START
 */
export function accountOf(user: string | undefined, ownUid = process.getuid?.()): Account | undefined {
  if (user === undefined || user === 'root' || ownUid !== 0) return undefined;
  if (setpriv() === undefined)
    throw new GamedayError('PROCESS_START', `\`user\` "${user}" needs the Linux program setpriv, which was not found`, {
      hint: 'install util-linux, or run Gameday as a user other than root',
    });
  if (!accounts.has(user)) accounts.set(user, lookUp(user));
  return accounts.get(user);
}

function lookUp(user: string): Account {
  const { status, stdout } = spawnSync('getent', ['passwd', '--', user], { encoding: 'utf8' });
  if (status !== 0)
    throw new GamedayError('PROCESS_START', `the manifest's \`user\` "${user}" is not an account on this machine`, {
      hint: "write `user: 'nobody'`, which every machine has, or create the account",
    });
  const [name, , uid, gid, , home] = stdout.trim().split(':');
  return { name: name!, uid: Number(uid), gid: Number(gid), home: home! };
}

/** Prefixes a command line with `setpriv`, which changes the account and then executes the command in the same process. */
export function asAccount({ uid, gid }: Account, words: readonly string[]): string[] {
  return [setpriv()!, `--reuid=${uid}`, `--regid=${gid}`, '--init-groups', ...NO_CAPABILITIES, '--', ...words];
}

/** In its user namespace Gameday has all capabilities, and a command would inherit them. */
export function withoutCapabilities(words: readonly string[]): readonly string[] {
  const hasAll = isInNamespaces() && process.getuid?.() !== 0;
  return hasAll ? [setpriv() ?? 'setpriv', ...NO_CAPABILITIES, '--', ...words] : words;
}

/** Returns the variables by which programs learn their account. */
export function variablesOf({ name, home }: Account): Record<string, string> {
  return { USER: name, LOGNAME: name, HOME: home };
}

function setpriv(): string | undefined {
  return findProgram('setpriv', `${process.env.PATH ?? ''}:/usr/bin:/bin`, '/');
}
