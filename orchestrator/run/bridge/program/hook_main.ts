/** Calls one hook of a manifest, and exits. It reads a `HookOrder` from its standard input. */
import { writeFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import type { NodePlace, Plan, System } from '../../../../api/system.ts';
import { completeCommands, importUserModule, userPlan } from '../../../inputs/index.ts';
import { type HookAnswer, type HookOrder, hasCode, withoutSecrets } from '../../../model/index.ts';
import { strayDial } from './confinement.ts';
import { Mistake, mistakeIn, reasonOf } from './mistakes.ts';
import { watchSockets } from './sockets.ts';

type Hook = (...given: (NodePlace | Plan | readonly NodePlace[])[]) => unknown;

const { manifestFile, group, name, node, plan, others, dataDirectory, answerFile } = (await json(
  process.stdin,
)) as HookOrder;
const system = (await importUserModule(manifestFile)).default as System;
const owner = system.groups?.[group!] ?? system;
const path = others === undefined ? name : `membership.${name}`;
const field = owner === system ? path : `groups.${group}.${path}`;

function answer(content: HookAnswer): never {
  writeFileSync(answerFile, JSON.stringify(content), { flag: 'wx', mode: 0o600 });
  // The hook may have left connections open.
  process.exit(0);
}

function fail(error: unknown): never {
  const mistake = hasCode(error, 'MANIFEST_ANSWER') ? error : mistakeIn(error, field);
  console.error(withoutSecrets(error instanceof Error ? (error.stack ?? error.message) : reasonOf(error)));
  answer({ failure: withoutSecrets(reasonOf(mistake ?? error)), isMistake: mistake !== undefined });
}

function looksLikeCommands(value: unknown): boolean {
  const isCommand = (entry: unknown) => Array.isArray(entry) || (entry as { command?: unknown } | null)?.command;
  return Array.isArray(value) && value.length > 0 && value.every(isCommand);
}

const watch = watchSockets((address) => {
  const stray = strayDial(address, plan, field);
  // The driver might catch an error and try again.
  if (stray !== undefined) fail(stray);
});
process.on('uncaughtException', fail);
// A promise that never settles must reach the caller's time limit, and not end the process.
setInterval(() => undefined, 60_000);

try {
  const holder = others === undefined ? owner : (owner.membership ?? system.membership);
  const hook = (holder as unknown as Record<string, Hook>)[name]!;
  const given = [...(node === undefined ? [] : [node]), userPlan(system, plan), ...(others ? [others] : [])];
  const returned = watch(
    () => undefined,
    () => hook.apply(holder, given),
  );
  const isWork = returned === undefined || typeof (returned as PromiseLike<unknown> | null)?.then === 'function';
  // A promise may resolve with the driver's last answer, so its value is never run.
  const value = await returned;
  if (typeof value === 'boolean' && others !== undefined) answer({ commands: [], value });
  if (looksLikeCommands(value) && isWork)
    throw new Mistake(
      `\`${field}\` returned a promise of commands: remove \`async\` to have them run, or return nothing`,
    );
  const origin = { field, dataDirectory, user: owner.user ?? system.user };
  answer({ commands: isWork ? [] : completeCommands(returned as never, origin) });
} catch (error) {
  fail(error);
}
