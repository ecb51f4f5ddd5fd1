/** Reads what `gameday search --json` has printed, today or in an older checkout. */
import { orUndefined } from '../../basics/or_undefined.ts';
import type { Sighting } from './results.ts';

/** The fields of the JSON that the benchmark needs. An older search has no `findings` and no `loadShare`. */
interface Document {
  readonly error?: { readonly message: string };
  readonly reason?: string;
  readonly interrupted?: string;
  readonly seconds: number;
  readonly judgedTrials: number;
  readonly faultsPerMinute: number;
  readonly loadShare?: number;
  readonly finding: Sighting | null;
  readonly findings?: readonly Sighting[];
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
  if (document === undefined) return { problem: 'it ended without a result' };
  if (document.error !== undefined) return { problem: document.error.message };
  const { reason, seconds, judgedTrials, loadShare, finding, findings } = document;
  return {
    findings: (findings ?? (finding === null ? [] : objectionsBeside(finding, output))).map(
      ({ checker, text, secondsToFinding }) => ({ checker, text, secondsToFinding }),
    ),
    nodeLosses: document.casualties.map(({ text }) => text),
    reason,
    isInterrupted: document.interrupted !== undefined,
    judgedTrials,
    seconds,
    faults: (document.faultsPerMinute * seconds) / 60,
    loadSeconds: loadShare === undefined ? printedLoadSeconds(output) : loadShare * seconds,
  };
}

/** The older JSON has only the first objection of the failed trial. Its line of progress has all, as `checker: text; checker: text`. */
function objectionsBeside(first: Sighting, output: string): Sighting[] {
  const start = `${first.checker}: ${first.text}; `;
  const line = output.split('\n').find((each) => each.trimStart().startsWith(start));
  const others =
    line
      ?.trimStart()
      .slice(start.length)
      .matchAll(/([a-z_]+): (.*?)(?:; (?=[a-z_]+: )|$)/g) ?? [];
  return [first, ...[...others].map(([, checker, text]) => ({ ...first, checker: checker!, text: text! }))];
}

/** The older search prints two lines for each trial: `0:21  trial 2  3 nodes, set, 8 clients, 15s; 3 × kill`, and its outcome. */
function printedLoadSeconds(output: string): number {
  const trials = [...output.matchAll(/^ *\d+:\d\d +trial \d+ .*?, ([\d.]+)s; .*\n +(.*)$/gm)];
  const loaded = trials.filter(([, , outcome]) => !outcome!.startsWith('the connection does not offer'));
  return loaded.reduce((sum, [, seconds]) => sum + Number(seconds), 0);
}
