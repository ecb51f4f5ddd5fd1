/** Says what went wrong in a run, for a reader who does not know Gameday. Pure. */
import { CHECKERS, recordedFinding, recordedResult } from '../inputs/checkers/list.ts';
import { isReason, type Reason, reasonsOf, withCausesOnce } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { describeExample } from '../print/anomaly.ts';
import { expectationText } from '../report/index.ts';
import { findingsSoFar } from '../verdict/index.ts';

const EXAMPLES_SHOWN = 3;
const THRESHOLDS_HOLD = "The load script's thresholds hold.";
const KEEPS_RUNNING = 'The system keeps running, and serves its clients.';
const TITLE_LENGTH_MAX = 160;
/** A system may be named after the runtime on which it runs. */
const RUNTIME =
  /^(node(js)?|deno|bun|java|(open)?jdk|scala|python\d*|ruby|php|perl|lua|erl(ang)?|elixir|dotnet|go|(ba)?sh)$/;

export interface Failure {
  /** A clause for the title. */
  readonly headline: string;
  readonly expected: string;
  readonly seen: string;
  readonly examples: readonly string[];
}

/** The routes and checks of a plain script that did worst. */
export type Worst = readonly (readonly [label: string, text: string])[];

/** Returns the failures, the gravest first. If there are none, it returns what kept the run from passing. */
export function failuresOf(record: RunRecord, worst: Worst = []): Failure[] {
  const [first, ...others] = recordedFailures(record);
  if (first === undefined) return [];
  // That a threshold was crossed does not say what went wrong.
  const cause =
    first.expected === THRESHOLDS_HOLD ? worst.find(([label]) => label !== 'Slowest route')?.[1] : undefined;
  const examples = [...first.examples, ...worst.map(([label, text]) => `${label.toLowerCase()}: ${text}`)];
  return [{ ...first, headline: cause?.split('; ')[0] ?? first.headline, examples }, ...others];
}

function recordedFailures(record: RunRecord): Failure[] {
  const { verdict, error } = record;
  const general = (seen: string, expected: string) => ({
    headline: seen.split(/\n|; | \(if /)[0]!,
    expected,
    seen,
    examples: [],
  });
  const failureOf = ({ kind, subject, text, criterion, result }: Reason): Failure => {
    if (result === 'inconclusive') return general(text, 'The test passes or fails. This run was inconclusive.');
    const checker = CHECKERS.find(({ name, alert }) =>
      kind === 'checker' ? name === subject : alert === criterion?.alert,
    );
    const found = checker && recordedFinding(record.checkers, checker);
    if (!found)
      return criterion
        ? alertFailure(criterion)
        : general(text, kind === 'threshold' ? THRESHOLDS_HOLD : KEEPS_RUNNING);
    const items = checker.examples?.(recordedResult(record.checkers, checker)).items ?? [];
    const examples = items.slice(0, EXAMPLES_SHOWN).map(describeExample);
    const seen = criterion?.reason ?? text;
    return { headline: found.text.split('; ')[0]!, expected: checker.expected, seen, examples };
  };
  // A trial of a search has no verdict.
  const reasons = verdict ? withCausesOnce(reasonsOf(verdict)) : findingsSoFar(record).filter(isReason);
  const failures = reasons.filter(({ result }) => result === (verdict?.result ?? 'fail')).map(failureOf);
  return error && !verdict ? [...failures, general(error.message, 'The test runs to completion.')] : failures;
}

function alertFailure(criterion: CriterionResult): Failure {
  const { alert, reason, expect, annotations } = criterion;
  // A summary with a template lacks its values.
  const summary = annotations.summary?.includes('{{') ? undefined : annotations.summary?.replace(/\.$/, '');
  const seen = `${alert}: ${reason}`;
  return {
    headline: expect === 'silent' && summary ? summary : seen,
    expected: `The alert ${alert}${summary ? ` ("${summary}")` : ''} is ${expectationText(criterion)}.`,
    seen,
    examples: [],
  };
}

/** Returns a title such as `redis 8.8.0: 1,146 of 1,998 acknowledged writes are lost (fault: partition leader)`. */
export function titleOf({ system, release, programs = [], faults }: RunRecord, { headline }: Failure): string {
  const version = release ?? programs.find(({ name }) => isServerOf(system, name))?.version;
  const injected = faults.filter(({ injectedAt }) => injectedAt !== undefined);
  const named = [...new Set(injected.map(({ kind, target }) => `${kind.replaceAll('_', ' ')} ${target}`))];
  const kinds = named.length > 2 ? [...new Set(injected.map(({ kind }) => kind.replaceAll('_', ' ')))] : named;
  const circumstance = kinds.length === 0 ? '' : ` (${named.length === 1 ? 'fault' : 'faults'}: ${kinds.join(', ')})`;
  const what = headline.length > TITLE_LENGTH_MAX ? `${headline.slice(0, TITLE_LENGTH_MAX)}…` : headline;
  return `${system}${version === undefined ? '' : ` ${version}`}: ${what}${circumstance}`;
}

/** Whether a program is the system itself, such as `valkey-server` of `valkey-cluster`, and not its runtime or a tool. */
function isServerOf(system: string, program: string): boolean {
  const name = program
    .split(/[:/]/)
    .at(-1)!
    .toLowerCase()
    .replace(/[-_](server|[\d.]+)$/, '');
  const stem = (word: string) => word.replace(/(ql)?(db)?d?$/, '');
  const product = system.replace(/-(server|cluster|sentinel|replicas?|replication|galera|jetstream|kraft|ha)$/, '');
  return !RUNTIME.test(name) && stem(name) === stem(product);
}
