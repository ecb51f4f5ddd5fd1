/** Chooses what explains a problem: a member's own words, and what changed at the time. Pure. */

import { counted, grouped } from '../../../basics/counted.ts';
import { analysisOf } from '../../inputs/rules/analysis.ts';
import type { Clue } from '../../model/clues.ts';
import { type Difference, tellingDifferences } from '../../model/differences.ts';
import type { ExitRecord } from '../../model/exits.ts';
import { formatOffset, formatValue } from '../../model/format.ts';
import { memberLabels, serviceOf } from '../../model/members.ts';
import type { Reason } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { failureOf } from '../../model/rollout.ts';
import { asSentence, loadStart, withCapital } from '../input.ts';
import { exitOf, type Problem, rolloutReason } from './problems.ts';

/** A sentence that quotes a log line has at least this many of its letters. */
const QUOTED_LETTERS = 30;
const QUOTE_LENGTH_MAX = 160;
/** A line goes on to the end if there are so many, and the last one is this close to the end of the load. */
const LASTING = { lines: 10, gapMs: 3000 };
const GROWTH: readonly Difference['kind'][] = ['growth', 'stored', 'too short'];
const SELF_MADE =
  'The overload outlasts the spike, as it does when a service retries, or works for callers that have given up.';

export interface Cause {
  readonly sentences: readonly string[];
  /** The difference that one of them tells. */
  readonly difference: Difference | undefined;
}

export function causeOf(problem: Problem, record: RunRecord): Cause {
  const difference = differenceOf(problem, record);
  const changed = difference === undefined ? [] : [asSentence(difference.text)];
  const exit = problem.reasons.map((reason) => exitOf(reason, record)).find(Boolean);
  if (exit !== undefined) return { sentences: [exitSentence(exit, record)], difference: undefined };
  const clue = record.clues?.find(({ isOfMember }) => isOfMember);
  const logged = clue === undefined || quotes(changed.join(), clue.text) ? [] : [clueSentence(clue, record)];
  const rollout = rolloutReason(problem) && problem.fault?.rollout;
  if (rollout !== undefined) {
    const { cause } = failureOf(rollout)!;
    if (cause !== undefined) return { sentences: [asSentence(withCapital(cause))], difference: undefined };
    // A deployment that has stopped says why, a lock is in no log, and all that has changed follows from the errors.
    const isInLog = rollout.stopped?.result !== 'fail' && failureOf(rollout)?.waitedIn === undefined;
    return { sentences: isInLog && clue ? [clueSentence(clue, record)] : [], difference: undefined };
  }
  const isSelfMade = difference?.kind === 'backlog' && isOverload(problem);
  return { sentences: [...logged, ...changed, ...(isSelfMade ? [SELF_MADE] : [])], difference };
}

function isOverload({ incident, fault }: Problem): boolean {
  return fault?.kind === 'spike' || incident?.cause === 'load';
}

/** Growth goes on all the time, so it explains only a resource that runs out. What the clients saw explains nothing. */
function differenceOf(problem: Problem, record: RunRecord): Difference | undefined {
  const { incident, fault, reasons } = problem;
  const since = fault?.injectedAt ?? incident?.from;
  const isOfLimit = ({ subject, criterion }: Reason) =>
    [subject, ...(criterion ? analysisOf(criterion).objectives : [])].some((name) => name?.startsWith('time_to_limit'));
  const telling = tellingDifferences(record.verdict?.differences);
  const backlog = record.verdict?.differences?.find(({ kind }) => kind === 'backlog' && isOverload(problem));
  return (
    backlog ??
    telling.find((difference) => reasons.some(({ text }) => text.includes(difference.text))) ??
    telling.find(({ kind, subject, span }) => {
      if (GROWTH.includes(kind)) return reasons.some(isOfLimit);
      return since !== undefined && span.to > since && !incident?.routes.includes(subject);
    })
  );
}

function exitSentence({ name, cause, diagnosis, at }: ExitRecord, record: RunRecord): string {
  if (diagnosis !== undefined) return asSentence(withCapital(diagnosis));
  const when = formatOffset(at - loadStart(record));
  return cause === undefined
    ? `${name} ended at ${when}, and its log shows no cause.`
    : `${name} logged "${quoted(cause)}" before it ended at ${when}.`;
}

function clueSentence(clue: Clue, record: RunRecord): string {
  const { text, at, until = at, count } = clue;
  const when = formatOffset(at - loadStart(record));
  const [who, logs] = authorsOf(clue, record);
  const goesOn = count >= LASTING.lines && until - at >= LASTING.gapMs && until >= record.load!.to! - LASTING.gapMs;
  if (!goesOn)
    return `${who} logged "${quoted(text)}" at ${when}${count > 1 ? ` (${grouped(count)} such lines)` : ''}.`;
  const perSecond = (1000 * count) / (until - at);
  const [times, unit] = perSecond >= 1.5 ? [perSecond, 'second'] : [60 * perSecond, 'minute'];
  return `${who} ${logs} "${quoted(text)}" ${formatValue(Number(times.toPrecision(2)), 'none')} times a ${unit} since ${when}.`;
}

/** A clue counts the lines of all logs, so its sentence names all who wrote them. */
function authorsOf({ source, logs = 1 }: Clue, record: RunRecord): [who: string, verb: string] {
  if (logs === 1) return [source, 'logs'];
  const service = serviceOf(source);
  const replicas = memberLabels(record).filter((label) => serviceOf(label) === service);
  if (service !== 'node' && replicas.length === logs) return [service, 'logs'];
  return [`${source} and ${counted(logs - 1, 'other')}`, 'log'];
}

function quoted(line: string): string {
  return line.length > QUOTE_LENGTH_MAX ? `${line.slice(0, QUOTE_LENGTH_MAX)}…` : line;
}

/** Whether a sentence has a log line, which it may have shortened, or taken from another time. */
export function quotes(sentence: string, line: string): boolean {
  const letters = (text: string) => text.replaceAll(/\S*\d\S*|\P{L}/gu, '');
  return letters(sentence).includes(letters(line).slice(0, QUOTED_LETTERS));
}
