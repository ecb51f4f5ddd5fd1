/** Says why a version does not build or start, and what to do next. */

import { tmpdir } from 'node:os';
import { messageOf } from '../../../basics/message_of.ts';
import { errorRecord, GamedayError, hasCode } from '../../model/error.ts';
import type { Side } from '../record.ts';

/** Git gives no reason when it cannot write a file that it has created. */
const DISK_FULL = /ENOSPC|no space left|quota exceeded|error: unable to write file/i;
const NO_IMAGE = /pull access denied|no such image|manifest unknown|manifest for .* not found|\/v2\/.*(dial|lookup)/i;
const NO_PACKAGE = /needs a package that is not installed/;
const SAME_ADDRESSES = /pool overlaps|needs the same addresses|port is already allocated/i;
const TOO_SLOW = /\b(ready|served a client) after [\d.]+ s/;
const WAIT_LONGER =
  'Both versions run on this machine at once. If it only needs longer, raise `readyWithinSeconds` in its manifest.';
const LEFT_BEHIND =
  'The gate starts each version several times. Look for what an earlier start has left, such as a lock file or rows in an outside database.';
const NO_IGNORED_FILES =
  'A checkout does not contain files that git ignores: if it needs them, create them with --build.';
const MAKE_ROOM = `A disk is full. The gate writes to ${tmpdir()} (TMPDIR), to .gameday (GAMEDAY_DIRECTORY), and to Docker's storage if it has containers: free up space there.`;

/** @param name of the version */
export function failureOfBuild(side: Side, why: string, name?: string): GamedayError {
  const ofBase =
    side === 'base' ? '\nPass a newer commit or a stored run as --base, or use a different --build command.' : '';
  const advice = DISK_FULL.test(why) || NO_PACKAGE.test(why) ? `\n${adviceFor(why)}` : ofBase;
  return new GamedayError('GATE_FAILED', `the ${side}${name ? `, ${name},` : ''} does not build: ${why}${advice}`);
}

export interface Attempt {
  readonly side: Side;
  readonly logs: string;
  readonly hasCheckout: boolean;
  /** Whether the version has served before in this gate, so that it lacks no file. */
  readonly isRestart: boolean;
}

export function failureOfStart(error: unknown, attempt: Attempt): GamedayError {
  const { side, logs } = attempt;
  const why = messageOf(error);
  if (why.startsWith('`docker compose build`')) return failureOfBuild(side, why);
  const [what, usualAdvice] = kindOfFailure(why, attempt);
  // A cluster's obstacles come with their own advice.
  const advice = hasCode(error, 'KUBERNETES') ? undefined : (adviceFor(why) ?? errorRecord(error).hint ?? usualAdvice);
  const lines = [`the ${side} ${what}: ${why}`, advice ?? [], `Its logs are in ${logs}`];
  return new GamedayError('GATE_FAILED', lines.flat().join('\n'));
}

function kindOfFailure(why: string, { hasCheckout, isRestart }: Attempt): [what: string, advice: string | undefined] {
  const isSlow = TOO_SLOW.test(why.split('\n', 1)[0]!);
  if (isSlow) return [isRestart ? 'ran before, but is too slow to restart' : 'is not ready in time', WAIT_LONGER];
  if (isRestart) return ['ran before, but failed to restart', LEFT_BEHIND];
  return ['does not start', hasCheckout ? NO_IGNORED_FILES : undefined];
}

function adviceFor(why: string): string | undefined {
  if (DISK_FULL.test(why)) return MAKE_ROOM;
  if (NO_PACKAGE.test(why))
    return "Each checkout needs its own packages: pass a command such as --build 'pnpm install'.";
  if (NO_IMAGE.test(why))
    return 'An image is missing, and this version does not build it: add `build` to its service, or pull the image first.';
  if (SAME_ADDRESSES.test(why))
    return 'Both versions run at once, so they cannot have fixed addresses: let the services call each other by name.';
  return undefined;
}
