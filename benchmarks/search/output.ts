/** Reads what `gameday search --json` has printed, today or in an older checkout. */
import { orUndefined } from '../../basics/or_undefined.ts';
import type { Sighting } from './results.ts';

/** The fields of the JSON that the benchmark needs. */
interface Document {
  readonly error?: { readonly message: string };
  readonly reason?: string;
  readonly interrupted?: string;
  readonly seconds: number;
  readonly judgedTrials: number;
  readonly faultsPerMinute: number;
  readonly loadShare: number;
  readonly findings: readonly Sighting[];
  readonly casualties: readonly { readonly text: string }[];
}

/** What one call of `gameday search` came to. */
export interface Searched {
  readonly findings: readonly Sighting[];
  /** The sentences about dead nodes that it lists besides. */
  readonly nodeLosses: readonly string[];
  /** Why it is inconclusive. */
  readonly reason?: string;
  readonly isInterrupted: boolean;
  readonly judgedTrials: number;
  readonly seconds: number;
  readonly faults: number;
  readonly loadSeconds: number;
}

export interface Failure {
  readonly problem: string;
}

/** @param output stdout and stderr together; only the JSON has a brace at the start of a line */
export function readOutput(output: string): Searched | Failure {
  const text = output.match(/^\{$.*?^\}$/gms)?.at(-1);
  const document = orUndefined(() => JSON.parse(text!) as Document);
  if (document === undefined) return { problem: 'it exited without a result' };
  if (document.error !== undefined) return { problem: document.error.message };
  const { reason, seconds, judgedTrials, loadShare, findings } = document;
  return {
    findings: findings.map(({ checker, text, secondsToFinding }) => ({ checker, text, secondsToFinding })),
    nodeLosses: document.casualties.map(({ text }) => text),
    reason,
    isInterrupted: document.interrupted !== undefined,
    judgedTrials,
    seconds,
    faults: (document.faultsPerMinute * seconds) / 60,
    loadSeconds: loadShare * seconds,
  };
}
