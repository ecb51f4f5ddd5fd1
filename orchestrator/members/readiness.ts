/** Waits until nodes can serve, and says why they cannot. */

import { setTimeout as delay } from 'node:timers/promises';
import type { SystemManifest } from '../../api/system.ts';
import { explainStartFailure } from '../../tools/start_failure.ts';
import { GamedayError } from '../model/error.ts';
import { type ExitStatus, exitText } from '../programs/process/exit_status.ts';
import { causeIn } from '../programs/process/log_cause.ts';
import type { Member } from './member.ts';
import type { ReadyOptions } from './options.ts';

/** What the waits need of a `ClusterNode`. */
interface Starting extends Pick<Member, 'name' | 'state'> {
  readonly index: number;
  readonly exitStatus: ExitStatus | undefined;
  readonly sidecars: readonly Starting[];
  readonly isInBackground: boolean;
  readonly pid: number | undefined;
  readonly logFile: string | undefined;
  logTail(lines: number): string;
  processIds(): readonly number[];
  isReady(): Promise<boolean>;
  readiness(): Promise<true | string>;
}

const READY_SECONDS = 30;
const POLL_MS = 50;
/** How long a launcher such as `pg_ctl` may take to exit after its server is ready. */
const LAUNCHER_EXIT_MS = 500;
const FOREGROUND_ADVICE =
  'Make `start` run the server in the foreground: `daemonize no` for Redis, `daemon off;` for nginx, `postgres` instead of `pg_ctl`, no `&` in a script';
/** The number of lines at the end of a log that are searched for the cause of a failed start. */
export const LOG_LINES = 40;

/** Returns how long the system's nodes may take until all are ready. */
export function readyTimeoutMs({ readyWithinSeconds = READY_SECONDS }: SystemManifest): number {
  return readyWithinSeconds * 1000;
}

/**
 * @param advice added to the error message if nodes are not ready in time
 * @throws CLUSTER_START
 */
export async function waitUntilReady(
  nodes: readonly Starting[],
  { signal, readyTimeoutMs, onReady, onMissing }: ReadyOptions,
  advice = '',
): Promise<void> {
  const deadline = performance.now() + readyTimeoutMs;
  for (let last = -1; ;) {
    signal.throwIfAborted();
    assertInForeground(nodes);
    assertSidecarsRun(nodes);
    const dead = nodes.filter((node) => node.state === 'stopped');
    if (dead.length > 0 && (onMissing === undefined || dead.length === nodes.length)) throw failedStart(dead[0]!);
    const ready = (await Promise.all(nodes.map((node) => node.isReady()))).filter(Boolean).length;
    if (ready !== last) onReady(ready, nodes.length);
    last = ready;
    if (ready + dead.length === nodes.length) {
      for (const node of dead) onMissing?.(node.index, failedStart(node).message);
      return;
    }
    if (performance.now() > deadline) throw await notReady(nodes, readyTimeoutMs, advice);
    await delay(POLL_MS);
  }
}

/** Returns the options for a wait that shows no progress, and in which no member may be missing. */
export function unreported<Options extends ReadyOptions>(options: Options): Options {
  return { ...options, onReady() {}, onMissing: undefined };
}

/** @throws CLUSTER_START if a node has ended */
export async function areReadyWithin<Node extends Starting>(
  nodes: readonly Node[],
  waitMs: number,
  signal: AbortSignal,
  isReady = (node: Node) => node.isReady(),
): Promise<boolean> {
  const deadline = performance.now() + waitMs;
  for (;;) {
    signal.throwIfAborted();
    assertRunning(nodes);
    if ((await Promise.all(nodes.map(isReady))).every(Boolean)) return true;
    if (performance.now() >= deadline) return false;
    await delay(POLL_MS);
  }
}

/** @throws CLUSTER_START when a node or one of its sidecars has ended */
export function assertRunning(nodes: readonly Starting[]): void {
  assertInForeground(nodes);
  assertSidecarsRun(nodes);
  const dead = nodes.find(({ state }) => state === 'stopped');
  if (dead !== undefined) throw failedStart(dead);
}

/** A sidecar may end because its node did. Then the node's end is the cause to report. */
function assertSidecarsRun(nodes: readonly Starting[]): void {
  const sidecars = nodes.flatMap(({ state, sidecars }) => (state === 'stopped' ? [] : sidecars));
  // How a sidecar of an earlier command has ended is not known.
  const ended = sidecars.find(({ exitStatus }) => (exitStatus?.code ?? exitStatus?.signal ?? null) !== null);
  if (ended !== undefined) throw failedStart(ended);
}

/** @throws CLUSTER_START when the command of a node has left its server in the background */
export function assertInForeground(nodes: readonly Starting[]): void {
  const node = nodes.find(({ isInBackground }) => isInBackground);
  if (node === undefined) return;
  throw new GamedayError(
    'CLUSTER_START',
    `${node.name} put itself into the background: its command exited with code 0 and left a server running. ${FOREGROUND_ADVICE}`,
  );
}

/**
 * Like `assertInForeground`, for nodes that are not checked again later. It waits first, because a command such as
 * `pg_ctl` exits only once its server is ready.
 */
export async function staysInForeground(nodes: readonly Starting[]): Promise<void> {
  if (nodes.some((node) => node.processIds().some((pid) => pid !== node.pid))) await delay(LAUNCHER_EXIT_MS);
  assertInForeground(nodes);
  assertSidecarsRun(nodes);
}

/** Returns the error for a node or a sidecar that ended during the start. */
function failedStart(node: Pick<Starting, 'name' | 'exitStatus' | 'logFile' | 'logTail'>): GamedayError {
  const status = node.exitStatus;
  const hint = status?.code === 0 ? `\n  Does it put itself into the background? ${FOREGROUND_ADVICE}` : '';
  const message = `${node.name} ${exitText(status)} before it was ready${causeFromLog(node)}${hint}`;
  const isPortTaken = /EADDRINUSE|address already in use/i.test(node.logTail(LOG_LINES));
  // The loader's complaint is the last that a program writes.
  const failure = explainStartFailure('its program', { stderr: node.logTail(1) });
  return new GamedayError('CLUSTER_START', message, {
    reason: isPortTaken ? 'EADDRINUSE' : undefined,
    hint: failure && `${failure.message}: ${failure.remedy}`,
  });
}

/** Returns the error that says why each node is not ready. */
export async function notReady(nodes: readonly Starting[], timeoutMs: number, advice = ''): Promise<GamedayError> {
  const lacking = await whyNotReady(nodes);
  const ready = nodes.length - lacking.length;
  return new GamedayError(
    'CLUSTER_START',
    `${ready} of ${nodes.length} nodes are ready after ${timeoutMs / 1000} s${advice}\n${lacking.join('\n')}`,
  );
}

/** Returns a sentence for each node that is not ready. */
export async function whyNotReady(nodes: readonly Starting[]): Promise<string[]> {
  const answers = await Promise.all(nodes.map((node) => node.readiness()));
  return nodes.flatMap((node, at) => (answers[at] === true ? [] : `${node.name}: ${answers[at]}${causeFromLog(node)}`));
}

/** Returns the end of an error message: the cause found in the node's log, and the log's path. */
function causeFromLog(node: Pick<Starting, 'logFile' | 'logTail'>): string {
  const cause = causeIn(node.logTail(LOG_LINES));
  const log = node.logFile === undefined ? '' : `\n  log: ${node.logFile}`;
  return `${cause === undefined ? '' : `: ${cause}`}${log}`;
}
