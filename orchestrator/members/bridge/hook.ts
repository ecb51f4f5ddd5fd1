/** Calls the hooks of the manifest in a process of their own, so that a driver can neither block nor crash the orchestrator. */
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterPlan, SystemManifest } from '../../../api/system.ts';
import { programCommand } from '../../../basics/program_command.ts';
import { fileOfHooks } from '../../inputs/manifest/hooks.ts';
import type { HookAnswer, HookOrder } from '../../model/hook.ts';
import { Child } from '../../programs/process/child.ts';
import { exitText } from '../../programs/process/exit_status.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import { causeIn } from '../../programs/process/log_cause.ts';
import { newMark } from '../../programs/process/mark.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import { LOG_LINES } from '../readiness.ts';

const POLL_MS = 20;

export interface HookPlace {
  /** The name of the process. */
  readonly name: string;
  readonly manifest: SystemManifest;
  readonly plan: Pick<ClusterPlan, 'programFolders'>;
  readonly registry: ProcessRegistry;
  readonly home: string;
  readonly logFile: string;
}

export interface HookCall extends Omit<HookOrder, 'answerFile'> {
  readonly withinMs: number;
  readonly signal: AbortSignal;
}

interface Started {
  readonly child: Child;
  readonly incarnation: Incarnation;
  readonly orders: PassThrough;
}

/** Calls one hook. Resolves with undefined if it has not ended in time. Nothing that it started runs afterwards. */
export function callHook({ manifest, registry, home, logFile, ...call }: HookPlace & HookCall) {
  return new HookProcess({ manifest, registry, home, logFile, name: call.name, plan: call.plan }).call(call);
}

/** Takes one call at a time. */
export class HookProcess {
  readonly #place: HookPlace;
  #started: Started | undefined;
  #isKept = false;

  constructor(place: HookPlace) {
    this.#place = place;
  }

  /** Starts the process now, and keeps it between calls until `stop`. A call under load then neither waits for it, nor takes a core. */
  async keep(): Promise<void> {
    this.#isKept = true;
    this.#started ??= await this.#start();
  }

  /** Resolves with undefined if the hook has not ended in time. A hook that has not succeeded takes its process with it. */
  async call({ withinMs, signal, ...order }: HookCall): Promise<HookAnswer | undefined> {
    // The answer names commands to run, so it must not lie where the nodes can write.
    const answerFile = join(dirname(order.plan.sharedDirectory), `.gameday-hook-${randomUUID()}`);
    this.#started ??= await this.#start();
    const { child, orders } = this.#started;
    const deadline = performance.now() + withinMs;
    let answer: HookAnswer | undefined;
    try {
      orders.write(`${JSON.stringify({ ...order, answerFile } satisfies HookOrder)}\n`);
      while (!existsSync(answerFile) && child.status === undefined && performance.now() < deadline)
        await delay(POLL_MS, undefined, { signal }).catch(() => signal.throwIfAborted());
      if (existsSync(answerFile)) answer = JSON.parse(readFileSync(answerFile, 'utf8')) as HookAnswer;
      else if (child.status !== undefined) answer = endedEarly(child);
      return answer;
    } finally {
      if (!this.#isKept || answer === undefined || 'failure' in answer) await this.stop();
      rmSync(answerFile, { force: true });
    }
  }

  /** Ends the process, and all that its hooks have started. */
  async stop(): Promise<void> {
    const started = this.#started;
    this.#started = undefined;
    if (started?.child.status !== undefined) started.incarnation.commandEnded();
    await started?.incarnation.terminate(0);
  }

  async #start(): Promise<Started> {
    const { name, manifest, plan, registry, home, logFile } = this.#place;
    const program = programCommand(join(import.meta.dirname, 'program/hook_main.ts'), {
      manifest: fileOfHooks(manifest)!,
    });
    // A hook may run one of the manifest's `programs`.
    const PATH = [...(plan.programFolders ?? []), process.env.PATH].join(delimiter);
    const orders = new PassThrough();
    const place = { workingDirectory: home, logFile, environment: { ...program.environment, PATH }, input: orders };
    const child = await Child.start({ name, ...program, ...place, mark: newMark() }, registry);
    return { child, orders, incarnation: new Incarnation(child, registry) };
  }
}

function endedEarly(child: Child): HookAnswer {
  const cause = causeIn(child.logTail(LOG_LINES));
  return {
    failure: `its process ${exitText(child.status)}${cause === undefined ? '' : `: ${cause}`}`,
    isMistake: true,
  };
}
