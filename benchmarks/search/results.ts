/** The file of results: a line of JSON for each search, appended as soon as it has ended. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { orUndefined } from '../../basics/or_undefined.ts';
import { makeFolder } from '../../orchestrator/files/data_directory.ts';
import { noteWritten } from '../../orchestrator/files/housekeeping.ts';
import { GamedayError } from '../../orchestrator/model/error.ts';
import type { Contender } from './plan.ts';

export interface Sighting {
  /** The checker that objected, or `crash`. */
  readonly checker: string;
  readonly text: string;
  readonly secondsToFinding: number;
}

export interface Attempt {
  /** `not run` is neither a hit nor a miss: the search could not start, broke off, or judged no trial. */
  readonly outcome: 'found' | 'missed' | 'not run';
  readonly secondsToFinding?: number;
  /** Why it did not run, or why the search that missed called itself inconclusive. */
  readonly problem?: string;
  /** Whether the search missed, and yet listed the bug's crash among its `casualties`. */
  readonly listedCrash?: boolean;
  /** The findings that do not count: those with another symptom, and those that came too late. */
  readonly otherFindings: readonly Sighting[];
  /** The time of its trials. */
  readonly seconds: number;
  /** Absent in the results of an earlier release. */
  readonly judgedTrials?: number;
  readonly faults: number;
  readonly loadSeconds: number;
}

export interface Result extends Attempt {
  readonly key: string;
  readonly id: string;
  readonly contender: Contender;
  readonly seed: number;
  readonly minutes: number;
  /** The commit of the Gameday that searched. */
  readonly revision: string;
  /** The folder with the output of the search, and with its findings in a mended version. */
  readonly folder?: string;
}

export function notRun(problem: string): Attempt {
  return { outcome: 'not run', problem, otherFindings: [], seconds: 0, faults: 0, loadSeconds: 0 };
}

/**
 * Returns the last result for each key. A line that a crash has cut short is left out.
 * @throws USAGE if the file holds something else
 */
export function readResults(file: string): Map<string, Result> {
  const lines = textOf(file).split('\n').filter(Boolean);
  const start = '{"key":"';
  if (lines.some((line) => !line.startsWith(start) && !start.startsWith(line)))
    throw new GamedayError('USAGE', `${file} is not a results file of this benchmark: name another with --results`);
  const results = lines.flatMap((line) => orUndefined(() => JSON.parse(line) as Result) ?? []);
  return new Map(results.map((result) => [result.key, result]));
}

/** Makes the file if it is missing, so that a place that cannot be written shows before the first search. */
export function openResults(file: string): (result: Result) => void {
  makeFolder(dirname(file), 'name another file with --results');
  // A line that was cut short must not swallow the next.
  appendFileSync(file, /[^\n]$/.test(textOf(file)) ? '\n' : '');
  noteWritten(file);
  return ({ key, ...rest }) => appendFileSync(file, `${JSON.stringify({ key, ...rest })}\n`);
}

function textOf(file: string): string {
  try {
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  } catch (error) {
    throw new GamedayError('USAGE', `cannot read ${file}: ${messageOf(error)}; name another file with --results`);
  }
}
