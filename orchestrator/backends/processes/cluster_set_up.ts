/** Runs the `setUpCluster` of a manifest and of its groups, once for a new cluster. */
import { appendFileSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import { callHook } from '../../members/bridge/hook.ts';
import { assertRunning } from '../../members/readiness.ts';
import type { ClusterOptions } from '../../members/types.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { groupsOf } from '../../model/groups.ts';
import { prepareCommands } from './hook_commands.ts';
import type { ProcessNode } from './node.ts';
import { runSetUp, STEP_FAILED, setUpError, WITHIN_SECONDS } from './set_up.ts';
import { PAUSES_MS } from './start_order.ts';

/** Exists from the first start of a new cluster until it serves. The data of a cluster that has it are half set up. */
const UNFINISHED = '.gameday-set-up-unfinished';
const FOLDER = 'set-up';
const HOOK = 'setUpCluster';

export class ClusterSetUp {
  /** Whether the manifest has a set-up, and no member has data. */
  readonly isNeeded: boolean;
  readonly #members: readonly ProcessNode[];
  readonly #plan: ClusterPlan;
  readonly #options: ClusterOptions;
  readonly #mark: string;
  readonly #logFile: string;
  /** Holds the `files` of the commands. */
  readonly #directory: string;

  /** Call it before any member starts. It discards the data that an unfinished set-up has left. */
  constructor(members: readonly ProcessNode[], plan: ClusterPlan, options: ClusterOptions) {
    const { manifest, dataDirectory, logDirectory } = options;
    this.#members = members;
    this.#plan = plan;
    this.#options = options;
    this.#mark = join(dataDirectory, UNFINISHED);
    this.#logFile = join(logDirectory, 'set-up.log');
    this.#directory = join(dataDirectory, FOLDER);
    if (existsSync(this.#mark)) for (const member of members) member.discardData();
    const hasSetUp = [manifest, ...groupsOf(manifest)].some((owner) => owner.setUpCluster !== undefined);
    this.isNeeded = hasSetUp && members.every(({ isBlank }) => isBlank);
    rmSync(this.#mark, { force: true });
    if (this.isNeeded) writeFileSync(this.#mark, '', { flag: 'wx' });
  }

  /**
   * @param first the member in whose network namespace the commands run
   * @param group the group whose hook it is
   * @throws CLUSTER_START, PROCESS_START, MANIFEST_ANSWER
   */
  async run(first: ProcessNode, group?: string): Promise<void> {
    const { manifest, registry, signal } = this.#options;
    const name = group ?? 'the cluster';
    const commands = await this.#withRetries(() => this.#callHook(name, group));
    if (commands.length === 0) return;
    const place = { ...this.#options, directory: this.#directory, host: first, plan: this.#plan };
    const common = { ...prepareCommands(commands, place), name, field: HOOK, registry, signal, logFile: this.#logFile };
    for (const command of commands)
      await this.#withRetries(() => runSetUp([command], { ...common, withinSeconds: manifest.setUpWithinSeconds }));
  }

  /** Call it when the cluster serves. */
  finish(): void {
    rmSync(this.#mark, { force: true });
  }

  async #callHook(name: string, group: string | undefined): Promise<readonly NodeCommand[]> {
    const { manifest, registry, home, signal } = this.#options;
    const { setUpWithinSeconds = WITHIN_SECONDS } = manifest;
    const logFile = this.#logFile;
    appendFileSync(logFile, `[gameday] set-up of ${name}\n`, { mode: 0o600 });
    const answer = await callHook({
      manifest,
      registry,
      home,
      signal,
      logFile,
      group,
      name: HOOK,
      plan: this.#plan,
      dataDirectory: this.#directory,
      withinMs: setUpWithinSeconds * 1000,
    });
    const subject = { name, field: HOOK, logFile };
    if (answer === undefined) throw setUpError(subject, `it did not end within ${setUpWithinSeconds} s`, true);
    if ('commands' in answer) return answer.commands;
    if (!answer.isMistake) throw setUpError(subject, answer.failure);
    throw new GamedayError('MANIFEST_ANSWER', `the set-up of ${name} failed: ${answer.failure}\n  log: ${logFile}`);
  }

  /**
   * Nodes that listen may not serve yet, as before their first election, so a step that fails is tried again. Later tries may
   * fail only because of what the first has left, so the error is that of the first.
   */
  async #withRetries<T>(step: () => Promise<T>): Promise<T> {
    const { signal } = this.#options;
    let first: unknown;
    for (let tries = 0; ; tries += 1) {
      try {
        return await step();
      } catch (error) {
        if (!hasCode(error, 'CLUSTER_START') || error.details.reason !== STEP_FAILED) throw error;
        assertRunning(this.#members.filter(({ exitStatus }) => exitStatus !== undefined));
        first ??= error;
        if (tries === PAUSES_MS.length) throw first;
      }
      await delay(PAUSES_MS[tries], undefined, { signal }).catch(() => signal.throwIfAborted());
    }
  }
}
