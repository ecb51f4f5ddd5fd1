/** Says why a version does not build or start, and what to do next. */

import { tmpdir } from 'node:os';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError } from '../../model/error.ts';
import type { Side } from '../record.ts';

const DISK_FULL = /ENOSPC|no space left|quota exceeded/i;
const NO_IMAGE = /pull access denied|no such image|manifest unknown|manifest for .* not found|\/v2\/.*(dial|lookup)/i;
const SAME_ADDRESSES = /pool overlaps|needs the same addresses|port is already allocated/i;
export const MAKE_ROOM = `A disk is full. The gate writes to ${tmpdir()} (TMPDIR), to .gameday (GAMEDAY_DIRECTORY), and to Docker's storage if it has containers: make room there.`;

/** @param name of the version */
export function failureOfBuild(side: Side, why: string, name?: string): GamedayError {
  const ofBase = side === 'base' ? '\nGive a newer commit or a stored run as --base, or another --build command.' : '';
  const advice = DISK_FULL.test(why) ? `\n${MAKE_ROOM}` : ofBase;
  return new GamedayError('GATE_FAILED', `the ${side}${name ? `, ${name},` : ''} does not build: ${why}${advice}`);
}

export function failureOfStart(side: Side, error: unknown, logs: string): GamedayError {
  const why = messageOf(error);
  if (why.startsWith('`docker compose build`')) return failureOfBuild(side, why);
  const advice = (error instanceof GamedayError && error.details.hint) || adviceFor(why);
  return new GamedayError('GATE_FAILED', `the ${side} does not start: ${why}\n${advice}\nIts logs are in ${logs}`);
}

function adviceFor(why: string): string {
  if (DISK_FULL.test(why)) return MAKE_ROOM;
  if (NO_IMAGE.test(why))
    return 'Docker lacks an image that this version does not build: give its service `build`, or pull it first.';
  if (SAME_ADDRESSES.test(why))
    return 'Both versions run at once, so they cannot have fixed addresses: let the services call each other by name.';
  return 'A checkout lacks the files that git ignores: if it needs them, make them with --build.';
}
