/**
 * Computes from k6's samples how long one iteration of a script waited for the nodes. Think time of any form, the script's own
 * work and requests to other addresses do not count.
 */
import type { Span } from '../../model/verdict.ts';

/** The times of the messages of a WebSocket connection or a gRPC stream. */
export interface Session {
  readonly isWebSocket: boolean;
  readonly sent: number[];
  readonly received: number[];
}

export interface Iteration {
  readonly begunMs: number;
  /** Whether the iteration waited for its side's turn. */
  readonly hasWaited: boolean;
  /** Requests to the nodes, and the opening of connections. */
  readonly requests: Span[];
  readonly sessions: Session[];
  /** Samples of `operation_duration`, with which the script times its operations itself. */
  readonly operations: Span[];
  /** How long handlers of `k6/ws` ran while an answer was due. */
  handlerBlockedMs: number;
}

export interface IterationTime {
  readonly hasWaited: boolean;
  readonly wallMs: number;
  /** The sum of the iteration's waits for the nodes; 0 if it sent them nothing. */
  readonly latencyMs: number;
  /** The time in which the iteration waited for no node. */
  readonly idleMs: number;
  /** Whether the latency cannot be derived from the iteration's WebSocket messages. */
  readonly isUnclear: boolean;
}

/** A WebSocket handler that runs for longer is assumed to sleep. */
const HANDLER_BLOCKED_MS_MAX = 10;

export function timeIteration(iteration: Iteration, endedMs: number): IterationTime {
  const { begunMs, hasWaited, requests, sessions, operations, handlerBlockedMs } = iteration;
  const waits = [...requests, ...sessions.flatMap(pairMessages)];
  const latencyMs = (operations.length > 0 ? operations : waits).reduce((sum, { from, to }) => sum + to - from, 0);
  const wasBlocked = handlerBlockedMs > Math.max(HANDLER_BLOCKED_MS_MAX, latencyMs / 4);
  const wallMs = endedMs - begunMs;
  return {
    hasWaited,
    wallMs,
    latencyMs,
    idleMs: Math.max(0, wallMs - coveredMs([...waits, ...operations])),
    isUnclear: operations.length === 0 && (wasBlocked || !sessions.every(hasOneAnswerPerMessage)),
  };
}

/** Returns the times of the sent messages, without those after the last answer, such as the closing frame. */
function requestTimes({ sent, received }: Session): number[] {
  return sent.filter((at) => at <= (received.at(-1) ?? 0));
}

/**
 * Pairs requests with answers from the end, since a greeting may come before the answers and a stream's last message
 * completes its answer.
 */
export function pairMessages(session: Session): Span[] {
  const questions = requestTimes(session);
  const count = Math.min(questions.length, session.received.length);
  const answers = session.received.slice(session.received.length - count);
  return answers.map((to, index) => ({ from: Math.min(to, questions.at(index - count)!), to }));
}

/** Whether each message got one answer, apart from a greeting. */
function hasOneAnswerPerMessage(session: Session): boolean {
  if (!session.isWebSocket) return true;
  const questions = requestTimes(session).length;
  if (questions === 0 && session.sent.length > 0) return false;
  return [0, 1].includes(session.received.length - questions);
}

/** Returns the length of the union of the spans. */
function coveredMs(spans: readonly Span[]): number {
  let covered = 0;
  let reached = 0;
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    covered += Math.max(0, to - Math.max(from, reached));
    reached = Math.max(reached, to);
  }
  return covered;
}
