/** Calls a hook of the manifest in a process of its own, so that a driver can neither block nor crash the orchestrator. */
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { programCommand } from '../../../basics/program_command.ts';
import { fileOfHooks } from '../../inputs/index.ts';
import type { HookAnswer, HookOrder } from '../../model/index.ts';
import { Child, causeIn, Incarnation, newMark, type ProcessRegistry } from '../../programs/index.ts';
import { exitText, LOG_LINES } from '../cluster/readiness.ts';

export interface HookCall extends Omit<HookOrder, 'manifestFile' | 'answerFile'> {
  readonly manifest: SystemManifest;
  readonly registry: ProcessRegistry;
  readonly home: string;
  readonly logFile: string;
  readonly withinMs: number;
  readonly signal: AbortSignal;
}

/** Resolves with undefined if the hook has not ended in time. Nothing that it started runs afterwards. */
export async function callHook(call: HookCall): Promise<HookAnswer | undefined> {
  const { manifest, registry, home, logFile, withinMs, signal, ...order } = call;
  const answerFile = join(order.plan.sharedDirectory, `.gameday-hook-${randomUUID()}`);
  const input = JSON.stringify({ ...order, manifestFile: fileOfHooks(manifest)!, answerFile } satisfies HookOrder);
  const program = programCommand(join(import.meta.dirname, 'program/hook_main.ts'), {});
  // A hook may run one of the manifest's `programs`.
  const PATH = [...(order.plan.programFolders ?? []), process.env.PATH].join(delimiter);
  const place = { workingDirectory: home, logFile, environment: { ...program.environment, PATH }, input };
  const child = await Child.start({ name: order.name, ...program, ...place, mark: newMark() }, registry);
  const incarnation = new Incarnation(child, registry);
  try {
    const status = await incarnation.exitWithin(withinMs, signal);
    signal.throwIfAborted();
    if (status === undefined) return undefined;
    incarnation.commandEnded();
    if (existsSync(answerFile)) return JSON.parse(readFileSync(answerFile, 'utf8')) as HookAnswer;
    const cause = causeIn(child.logTail(LOG_LINES));
    return { failure: `its process ${exitText(status)}${cause === undefined ? '' : `: ${cause}`}`, isMistake: true };
  } finally {
    await incarnation.terminate(0);
    rmSync(answerFile, { force: true });
  }
}
