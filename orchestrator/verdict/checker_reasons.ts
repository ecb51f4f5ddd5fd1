/** The reason of a criterion that needs a checker's result: what the checker found and when that happened, or why there is no result. Pure. */

import type { CheckerName, Operation, Violation } from '../model/checkers.ts';
import { CHECKERS } from '../model/checkers.ts';
import { FINAL_READER, type RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { faultWindows } from './facts.ts';
import { activeFaults, at, underFault } from './sentence.ts';

/** A rule that waits for a checker names it: `gameday_checker_pending{checker="linearizability"}`. */
const waitsFor = (expr: string, checker: string) => expr.includes(`checker="${checker}"`);

/** What a criterion already says is not said again, so that the results of an earlier version can be given. */
export function withCheckerReasons(record: RunRecord, criteria: readonly CriterionResult[]): CriterionResult[] {
  return criteria.map((criterion) => {
    const checkers = CHECKERS.filter((checker) => waitsFor(criterion.expr, checker));
    if (criterion.result === 'inconclusive') return withProblems(record, criterion, checkers);
    const found = criterion.firing.length === 0 ? [] : checkers.flatMap((checker) => findingOf(record, checker) ?? []);
    return found[0] === undefined ? criterion : withFinding(record, criterion, found[0]);
  });
}

function withProblems(
  { checkers }: RunRecord,
  criterion: CriterionResult,
  names: readonly CheckerName[],
): CriterionResult {
  const because = names
    .filter((name) => checkers?.problems[name] !== undefined)
    .map((name) => `the ${name} checker has no result: ${checkers?.problems[name]}`)
    .join('; ');
  if (because === '' || criterion.reason.startsWith(because)) return criterion;
  return { ...criterion, reason: `${because} (${criterion.reason})` };
}

interface Finding {
  /** A clause: `at least 13 acknowledged writes are lost`. */
  readonly text: string;
  /** What clients did that proves it, or the first of it; empty when it was seen after the load only. */
  readonly operations: readonly Operation[];
}

function findingOf({ checkers }: RunRecord, checker: CheckerName): Finding | null {
  const { durability, linearizability, reads, states } = checkers ?? {};
  if (checker === 'durability' && durability != null && durability.lostWrites > 0)
    return {
      text: `at least ${many(durability.lostWrites, 'acknowledged write is lost', 'acknowledged writes are lost')}`,
      operations: durability.lost.map(({ operation }) => operation),
    };
  if (checker === 'linearizability' && linearizability != null && linearizability.violatingKeys > 0)
    return {
      text: many(linearizability.violatingKeys, 'entry is not linearizable', 'entries are not linearizable'),
      operations: linearizability.violations.flatMap(contradiction),
    };
  if (checker === 'reads' && reads != null && reads.impossibleReads > 0)
    return {
      text: many(reads.impossibleReads, 'read was impossible', 'reads were impossible'),
      operations: reads.impossible.map(({ operation }) => operation),
    };
  return checker === 'states' && states?.result === 'different'
    ? { text: `after the load, ${states.reason}`, operations: [] }
    : null;
}

/** The operation that cannot be explained; where the final reader found it, what a client did last before. */
function contradiction({ window, impossible }: Violation): Operation[] {
  const found = window[impossible];
  return found?.process === FINAL_READER
    ? window.filter(({ process }) => process !== FINAL_READER).slice(-1)
    : window.slice(impossible, impossible + 1);
}

function many(count: number, one: string, more: string): string {
  return `${count} ${count === 1 ? one : more}`;
}

/** A fault may undo what was done right before it, such as a write that was on no disk. */
const SHORTLY_MS = 1000;

/** The alert fired when the checker had ended; what it is about happened earlier. */
function withFinding(record: RunRecord, criterion: CriterionResult, { text, operations }: Finding): CriterionResult {
  const say = (finding: string) => criterion.reason.replace(/\bfired (?!.* allowed$).*$/s, () => finding);
  const ofClients = operations
    .map(({ start, end, node }) => ({ from: start, to: Math.max(end ?? start, start + 1), node }))
    .sort((a, b) => a.from - b.from);
  const [first] = ofClients;
  const loading = record.phases.find(({ name }) => name === 'loading');
  if (first === undefined || loading === undefined) return { ...criterion, reason: say(text) };
  const faults = faultWindows(record, criterion.window.to);
  const when = `the first at ${at(first.from, { from: loading.from, to: first.to })}`;
  const moment = { from: first.from, to: first.from + 1 };
  const next = faults.find(({ from }) => from > first.from && from - first.from <= SHORTLY_MS);
  const isBefore = next !== undefined && activeFaults(moment, faults).length === 0;
  return {
    ...criterion,
    reason: say(`${text}, ${when}${isBefore ? `, right before ${next.name}` : underFault(moment, faults)}`),
    provenBy: {
      from: first.from,
      to: Math.max(...ofClients.map(({ to }) => to)),
      nodes: [...new Set(ofClients.map(({ node }) => node))].sort((a, b) => a - b),
    },
    faultsActive: [...new Set(ofClients.flatMap((operation) => activeFaults(operation, faults)))],
  };
}
