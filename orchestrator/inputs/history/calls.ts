/** Streams the requests that clients made of single nodes from `history/*.ndjson`, in constant memory. */
import type { Operation } from '../../../checkers/index.ts';
import type { Answers } from '../../model/asked.ts';
import { parseAttemptLine, parsed, readLoadLines } from './timings.ts';

export interface NodeCall {
  readonly node: number;
  /** `request`: a script does not record what a failed request was. */
  readonly kind: 'read' | 'write' | 'request';
  readonly outcome: keyof Answers;
  /** Epoch milliseconds. A script records only the end of a failed request. */
  readonly start: number;
  readonly end: number;
  readonly process?: number;
}

const ATTEMPT_OUTCOMES: Readonly<Record<string, keyof Answers>> = { refused: 'unsent', timeout: 'unanswered' };

/**
 * Calls `take` for each request, in the order in which they ended. Resolves with false if the run has no history.
 * @param isWorkload whether the load is a ready-made workload, which records more of a failed call than a script
 */
export async function readNodeCalls(
  runDirectory: string,
  isWorkload: boolean,
  take: (call: NodeCall) => void,
): Promise<boolean> {
  const parseFailure = isWorkload ? parseFailedCall : parseFailedRequest;
  const coverage = await readLoadLines(runDirectory, (line) => {
    const call = line.startsWith('{"process":') ? parseAnswered(line) : parseFailure(line);
    if (call !== undefined) take(call);
  });
  return coverage === 'all';
}

function parseAnswered(line: string): NodeCall | undefined {
  const { process, operation, steps, start, end, node } = parsed<Operation>(line);
  if (typeof start !== 'number' || typeof end !== 'number' || typeof node !== 'number') return undefined;
  const isRead = steps?.every(([kind]) => kind === 'read') ?? (operation === 'read' || operation === 'take');
  return { node, kind: isRead ? 'read' : 'write', outcome: 'answered', start, end, process };
}

function parseFailedCall(line: string): NodeCall | undefined {
  if (!line.startsWith('{"timed":"call"')) return undefined;
  const { node, kind, failure, start, end, process } = parsed<NodeCall & { failure: keyof Answers }>(line);
  if (node === undefined || start === undefined || end === undefined || !kind || !failure) return undefined;
  return { node, kind, outcome: failure, start, end, process };
}

function parseFailedRequest(line: string): NodeCall | undefined {
  const attempt = parseAttemptLine(line);
  // A 404 is an answer, and has its own line.
  if (attempt === undefined || attempt.outcome === 'rejected') return undefined;
  const { node, end, outcome } = attempt;
  return { node, kind: 'request', outcome: ATTEMPT_OUTCOMES[outcome] ?? 'failed', start: end, end };
}
