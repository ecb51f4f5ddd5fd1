/** Calls hooks of the manifest that `--manifest` names. Each line of its standard input is a `HookOrder`, and it exits after the last. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { renameSync, writeFileSync } from 'node:fs';
import module from 'node:module';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import type { NodePlace, Plan, System } from '../../../../api/system.ts';
import { mask } from '../../../../basics/secrets/mask.ts';
import { completeCommands } from '../../../inputs/manifest/command.ts';
import { userPlan } from '../../../inputs/manifest/functions.ts';
import { importUserModule } from '../../../inputs/manifest/user_module.ts';
import { hasCode } from '../../../model/error.ts';
import type { HookAnswer, HookOrder } from '../../../model/hook.ts';
import { strayDial } from './confinement.ts';
import { Mistake, mistakeIn, reasonOf } from './mistakes.ts';
import { watchSockets } from './sockets.ts';

type Hook = (...given: (NodePlace | Plan | readonly NodePlace[])[]) => unknown;

const { values } = parseArgs({ options: { manifest: { type: 'string' } } });
const system = (await importUserModule(values.manifest!)).default as System;
// Node writes the compile cache at exit, and this process may be killed.
module.flushCompileCache();

class Call {
  readonly #order: HookOrder;
  readonly #owner: Pick<System, 'user'> & { readonly membership?: object };
  readonly #field: string;
  #isAnswered = false;

  constructor(order: HookOrder) {
    const { group, name, others } = order;
    const path = others === undefined ? name : `membership.${name}`;
    this.#order = order;
    this.#owner = system.groups?.[group!] ?? system;
    this.#field = this.#owner === system ? path : `groups.${group}.${path}`;
  }

  async make(): Promise<void> {
    const { name, node, plan, others, dataDirectory } = this.#order;
    const owner = this.#owner;
    const field = this.#field;
    const holder = others === undefined ? owner : (owner.membership ?? system.membership);
    const given = [...(node === undefined ? [] : [node]), userPlan(system, plan), ...(others ? [others] : [])];
    const returned = (holder as Record<string, Hook>)[name]!.apply(holder, given);
    const isWork = returned === undefined || typeof (returned as PromiseLike<unknown> | null)?.then === 'function';
    // A promise may resolve with the driver's last answer, so its value is never run.
    const value = await returned;
    if (typeof value === 'boolean' && others !== undefined) return this.#answer({ commands: [], value });
    if (looksLikeCommands(value) && isWork)
      throw new Mistake(
        `\`${field}\` returned a promise of commands: remove \`async\` to have them run, or return nothing`,
      );
    const origin = { field, dataDirectory, user: owner.user ?? system.user };
    this.#answer({ commands: isWork ? [] : completeCommands(returned as never, origin) });
  }

  /** Only logs the error of a call that is over, such as that of a connection which it has left open. */
  fail(error: unknown): void {
    const mistake = hasCode(error, 'MANIFEST_ANSWER') ? error : mistakeIn(error, this.#field);
    console.error(mask(error instanceof Error ? (error.stack ?? error.message) : reasonOf(error)));
    this.#answer({ failure: mask(reasonOf(mistake ?? error)), isMistake: mistake !== undefined });
  }

  confine(address: Parameters<typeof strayDial>[0]): void {
    const { plan } = this.#order;
    const stray = strayDial(address, { ...plan, nodes: [...plan.nodes, ...(plan.outside ?? [])] }, this.#field);
    if (stray === undefined) return;
    // The driver might catch an error and try again.
    this.fail(stray);
    process.exit(1);
  }

  #answer(content: HookAnswer): void {
    if (this.#isAnswered) return;
    this.#isAnswered = true;
    const { answerFile } = this.#order;
    writeFileSync(`${answerFile}.new`, JSON.stringify(content), { flag: 'wx', mode: 0o600 });
    renameSync(`${answerFile}.new`, answerFile);
  }
}

function looksLikeCommands(value: unknown): boolean {
  const isCommand = (entry: unknown) => Array.isArray(entry) || (entry as { command?: unknown } | null)?.command;
  return Array.isArray(value) && value.length > 0 && value.every(isCommand);
}

const calls = new AsyncLocalStorage<Call>();
let last: Call | undefined;
process.on('uncaughtException', (error) => (calls.getStore() ?? last)?.fail(error));

for await (const line of createInterface({ input: process.stdin })) {
  const call = new Call(JSON.parse(line) as HookOrder);
  if (last === undefined) watchSockets((address) => last!.confine(address));
  last = call;
  void calls.run(call, () => call.make().catch((error: unknown) => call.fail(error)));
}
// A hook may have left connections open.
process.exit(0);
