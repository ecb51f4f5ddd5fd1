/** Turns what the rules of an alert would do in each situation into the result of a criterion, and words it. Pure. */

import { SCRAPES_MIN, type Situation } from '../../inputs/rules/stretch/plan.ts';
import { formatDuration } from '../../model/duration.ts';
import type { Criterion } from '../../model/scenario.ts';
import { lengthOf } from '../../model/spans.ts';
import { withSpeedDependence } from '../../model/speed.ts';
import type { AlertIfFaultLasted, CriterionResult, Interval, Result } from '../../model/verdict.ts';
import { describeValue } from '../firing_text.ts';
import type { RuleFacts, RunFacts } from '../inputs.ts';
import { machineReason } from '../machine.ts';
import { activeFaults, at, excusedBy } from '../sentence.ts';
import { approachText } from './approach.ts';
import type { Forecast } from './forecast.ts';
import { GROWTH_MS } from './layout.ts';
import type { Fires, Outlook } from './outlook.ts';

/** What is known about one rule of an alert. */
export interface Answer {
  readonly rule: RuleFacts;
  readonly outlooks: readonly { readonly situation: Situation; readonly outlook: Outlook }[];
  /** The time between two samples at home, and in the run. */
  readonly scrapeMs: number;
  readonly tickMs: number;
  readonly isPushed: boolean;
  readonly remarks: readonly string[];
  /** The result by the firings of the run itself that are certain. */
  readonly certain?: CriterionResult;
  /** An objection to a condition that began as the load ended. */
  readonly late?: string;
}

export type Decision = { readonly rule: RuleFacts } & Pick<CriterionResult, 'result' | 'reason' | 'excuse'> &
  Partial<
    Pick<
      CriterionResult,
      'couldFire' | 'subjects' | 'firing' | 'faultsActive' | 'stretch' | 'stretched' | 'ifLasted' | 'caveat'
    >
  >;

/** One rule in one situation. */
interface Case<Kind extends Outlook = Outlook> {
  readonly answer: Answer;
  readonly situation: Situation;
  readonly outlook: Kind;
}

const WITHOUT_FAULT = 'it would fire without the fault, too';
/** The part of a reason that says why a rule whose target is down stays silent. */
const BLINDED = 'its series disappear during the fault';

export function answerFor(
  rule: RuleFacts,
  forecast: Forecast | undefined,
  outlooks: Answer['outlooks'],
  tickMs: number,
): Answer {
  const { scrapeMs = 0, tracks = [] } = forecast?.subject ?? {};
  const isPushed = tracks.some(({ pushedAtHomeMs }) => pushedAtHomeMs !== undefined);
  return { rule, outlooks, scrapeMs, tickMs, isPushed, remarks: forecast?.remarks ?? [] };
}

export function decide(criterion: Criterion, answers: readonly Answer[], run: RunFacts): Decision {
  const { expect, during } = criterion;
  const cases = casesOf(answers);
  if (during !== undefined && !run.faults.some(({ name }) => name === during))
    return { rule: answers[0]!.rule, result: 'inconclusive', reason: `the fault "${during}" was never injected` };
  const decision =
    expect === 'silent' ? mustBeSilent(criterion, answers, cases, run) : mustFire(criterion, answers, cases, run);
  return { ...stretchFields(cases, decision.rule), ...decision };
}

function casesOf(answers: readonly Answer[]): Case[] {
  return answers.flatMap((answer) => answer.outlooks.map((each) => ({ answer, ...each })));
}

function mustBeSilent(
  { during, dependsOnSpeed }: Criterion,
  answers: readonly Answer[],
  cases: readonly Case[],
  run: RunFacts,
): Decision {
  const seen = certainly('fail', answers);
  const fires = earliest(cases);
  if (seen !== undefined) return seen;
  if (fires !== undefined) return blamed(fires, run, '', dependsOnSpeed);
  const late = answers.find((answer) => answer.late !== undefined);
  const needed = cases.filter(({ situation }) => situation.fault === during);
  const objection = doubt(cases) ?? (late && { rule: late.rule, result: 'inconclusive' as const, reason: late.late! });
  const nearing = approaching(cases);
  const last = nearing?.found ?? needed.at(-1)!;
  const [warmUp] = cases.flatMap(({ outlook }) => (outlook.kind === 'silent' && outlook.caveat) || []);
  const caveat = warmUp ?? (nearing && nearing.afterMs <= GROWTH_MS ? nearing.text : undefined);
  const remarks = [basis(last, run), ...last.answer.remarks].join('; ');
  const silence = nearing?.text ?? `${supposing(last.situation)}, it would stay silent${blindness(needed)}`;
  const reason = `${silence} (${remarks})`;
  return objection ?? inability(needed) ?? { rule: last.answer.rule, result: 'pass', reason, caveat };
}

function mustFire(
  { during, dependsOnSpeed }: Criterion,
  answers: readonly Answer[],
  cases: readonly Case[],
  run: RunFacts,
): Decision {
  const isTarget = ({ situation }: Case) => during === undefined || situation.fault === during;
  // A rule that reports lasting damage may go on firing after its fault.
  const isAfterEffect = ({ answer, situation }: Case) =>
    answer.rule.annotations.stays !== undefined &&
    run.faults.some(({ name, from }) => name === during && from < situation.played.from);
  const elsewhere = cases.filter((each) => !isTarget(each) && !isAfterEffect(each));
  const forbidden = earliest(elsewhere);
  if (forbidden !== undefined)
    return blamed(forbidden, run, `must fire only during the fault "${during}", but `, dependsOnSpeed);
  const targets = cases.filter(isTarget);
  const starts = [...new Set(targets.map(({ situation }) => (during === undefined ? 0 : situation.played.from)))];
  const injections = starts.map((from) => targets.filter(({ situation }) => !from || situation.played.from === from));
  const unfired = injections.find((some) => earliest(some) === undefined);
  if (unfired === undefined) {
    const first = earliest(injections[0]!)!;
    if (during !== undefined && first.outlook.afterMs < 0)
      return { rule: first.answer.rule, result: 'inconclusive', reason: WITHOUT_FAULT };
    return doubt(elsewhere) ?? fired(first, 'pass', run);
  }
  const needed = unfired.filter(({ situation }) => situation.fault === during);
  const [{ answer, situation }] = needed as [Case];
  const nearing = approaching(needed);
  const silence = nearing
    ? `did not: ${nearing.text}`
    : `would stay silent even ${supposing(situation)}${blindness(needed)}`;
  const reason = `must fire${during === undefined ? '' : ` during the fault "${during}"`}, but ${silence} (${basis(needed[0]!, run)})`;
  return (
    certainly('pass', answers) ??
    doubt(unfired) ??
    inability(needed) ?? { rule: answer.rule, result: run.interrupted ? 'inconclusive' : 'fail', reason }
  );
}

/** Returns what the alert would do if the one fault of the answers lasted. */
export function ifFaultLasted(answers: readonly Answer[], run: RunFacts): Omit<AlertIfFaultLasted, 'alert'> {
  const cases = casesOf(answers);
  const [{ answer, situation }] = cases as [Case];
  const fires = earliest(cases);
  if (fires !== undefined && fires.outlook.afterMs < 0) return { outcome: 'unknown', reason: WITHOUT_FAULT };
  if (situation.measured === undefined) return { outcome: 'unknown', reason: tooShort(situation, answer.tickMs) };
  if (fires !== undefined && fires.outlook.afterMs <= fires.outlook.lastedMs)
    return { outcome: 'fires', afterMs: fires.outlook.afterMs, reason: fired(fires, 'pass', run).reason };
  const [because] = cases.flatMap(({ outlook }) => ('because' in outlook ? [outlook.because] : []));
  if (because !== undefined) return { outcome: 'unknown', reason: because };
  const nearing = fires === undefined ? approaching(cases) : undefined;
  if (nearing !== undefined) return { outcome: 'silent', reason: nearing.text, isNearing: true };
  const until = fires === undefined ? blindness(cases) : ' until the fault is over';
  return { outcome: 'silent', reason: `${supposing(situation)}, it would stay silent${until}` };
}

/** Returns the silent case whose value would reach its limit first, with a sentence about it. */
function approaching(cases: readonly Case[]): { found: Case; afterMs: number; text: string } | undefined {
  const all = cases.flatMap((found) => {
    const { answer, situation, outlook } = found;
    if (outlook.kind !== 'silent' || outlook.approach === undefined) return [];
    const where = situation.fault === undefined ? '' : `in the fault "${situation.fault}" `;
    return { found, afterMs: outlook.approach.afterMs, text: where + approachText(outlook.approach, answer.rule) };
  });
  return all.sort((a, b) => a.afterMs - b.afterMs)[0];
}

function blindness(cases: readonly Case[]): string {
  const isBlinded = cases.some(({ outlook }) => outlook.kind === 'silent' && outlook.isBlinded);
  return isBlinded ? `, because ${BLINDED}` : '';
}

function certainly(result: Result, answers: readonly Answer[]): Decision | undefined {
  const answer = answers.find(({ certain }) => certain?.result === result && certain.firing.length > 0);
  if (answer === undefined) return undefined;
  const { reason, subjects, firing, faultsActive } = answer.certain!;
  const inRealTime = { stretch: undefined, stretched: [] };
  return { rule: answer.rule, result, reason, subjects, firing, faultsActive, ...inRealTime };
}

function earliest(cases: readonly Case[]): Case<Fires> | undefined {
  return cases
    .filter((each): each is Case<Fires> => each.outlook.kind === 'fires')
    .sort((a, b) => a.situation.played.from - b.situation.played.from || a.outlook.afterMs - b.outlook.afterMs)[0];
}

function doubt(cases: readonly Case[]): Decision | undefined {
  for (const { answer, outlook, situation } of cases) {
    if (outlook.kind !== 'unknown') continue;
    const where = situation.fault === undefined ? '' : `in the fault "${situation.fault}", `;
    return { rule: answer.rule, result: 'inconclusive', reason: where + outlook.because };
  }
  return undefined;
}

function inability(cases: readonly Case[]): Decision | undefined {
  for (const { answer, outlook, situation } of cases) {
    if (situation.measured !== undefined && outlook.kind !== 'unable') continue;
    const reason = outlook.kind === 'unable' ? outlook.because : tooShort(situation, answer.tickMs);
    return { rule: answer.rule, result: 'inconclusive', couldFire: false, reason };
  }
  return undefined;
}

function tooShort({ fault, played }: Situation, scrapeMs: number): string {
  const what = fault === undefined ? 'the load without a fault' : `the fault "${fault}"`;
  return `${what} lasted ${formatDuration(lengthOf(played))}, but Gameday needs ${formatDuration(SCRAPES_MIN * scrapeMs)} to extrapolate from it`;
}

/** Returns a failure, or inconclusive if the machine, not the system, explains the slowness that would go on. */
function blamed(
  fires: Case<Fires>,
  run: RunFacts,
  expectation: string,
  declared: Criterion['dependsOnSpeed'],
): Decision {
  const decision = fired(fires, 'fail', run);
  const measured = { ...decision.firing![0]!, ...(fires.situation.measured ?? fires.situation.played) };
  const rule = withSpeedDependence(fires.answer.rule, declared);
  const excuse = machineReason(run.machine, { ...rule, forMs: 0, spanMs: 0 }, measured, run.faults);
  if (excuse === null) return { ...decision, reason: expectation + decision.reason };
  return { ...decision, ...excusedBy('busy machine', decision.reason, excuse) };
}

function fired(fires: Case<Fires>, result: Result, run: RunFacts): Decision {
  const { answer, situation, outlook } = fires;
  const { afterMs, lastedMs, resolvedAfterMs } = outlook;
  const firing = onRunClock(fires);
  const when =
    afterMs > lastedMs
      ? `${formatDuration(afterMs - lastedMs)} after it ended`
      : afterMs <= 0
        ? 'from the start'
        : `after ${formatDuration(afterMs)}`;
  const value = describeValue(
    firing.map((each) => ({ ...each, since: each.from })),
    answer.rule,
    run,
  );
  return {
    rule: answer.rule,
    result,
    reason: `${supposing(situation)}, it would fire ${when}${value} (${basis(fires, run)})`,
    subjects: firing.map(({ labels }) => labels),
    firing,
    faultsActive: activeFaults(firing, run.faults),
    ifLasted: { firesAfterMs: Math.max(0, afterMs > lastedMs ? afterMs - lastedMs : afterMs), resolvedAfterMs },
  };
}

/** Returns one interval for each label set. It marks the part of the run that would make the alert fire. */
function onRunClock({ answer, situation, outlook }: Case<Fires>): Interval[] {
  const { from, to } = situation.measured ?? situation.played;
  const badness = ({ peak }: Interval) => (peak ?? 0) * (answer.rule.lowIsBad ? -1 : 1);
  const worstLast = outlook.firing.toSorted((a, b) => badness(a) - badness(b));
  const byLabels = new Map(worstLast.map((each) => [JSON.stringify(each.labels), each]));
  return [...byLabels.values()].map((each) => ({ ...each, from, to: Math.max(to, from + 1) }));
}

function supposing({ fault }: Situation): string {
  return fault === undefined ? 'if this lasted' : `if the fault "${fault}" lasted`;
}

/** Says what was assumed: `+0 ms to +30 s of the run repeated, scraped every 15 s`. */
function basis({ situation: { measured, played }, answer }: Case, { loading }: RunFacts): string {
  const second = (ms: number) => loading.from + Math.round((ms - loading.from) / 1000) * 1000;
  const [from, to] = [(measured ?? played).from, played.to].map((ms) =>
    at(second(ms), loading).replace('+0 ms', '+0 s'),
  );
  const scraped =
    answer.scrapeMs === 0 ? '' : `, ${answer.isPushed ? 'pushed' : 'scraped'} every ${formatDuration(answer.scrapeMs)}`;
  return `${from} to ${to} of the run ${measured ? 'extrapolated' : 'replayed once'}${scraped}`;
}

/** For each rule that was continued, how many times longer than measured its situation was made to last. */
function stretchFields(cases: readonly Case[], decisive: RuleFacts): Pick<Decision, 'stretch' | 'stretched'> {
  const factors = new Map<RuleFacts, number>();
  for (const { answer, situation, outlook } of cases) {
    if (situation.measured === undefined || outlook.kind === 'unable') continue;
    const lastedMs = 'lastedMs' in outlook ? outlook.lastedMs : answer.rule.spanMs + answer.rule.forMs;
    factors.set(answer.rule, Math.max(2, Math.round(lastedMs / lengthOf(situation.played))));
  }
  const stretched = [...factors].map(([{ labels, expr, forMs }, factor]) => ({
    factor,
    isWritten: true as const,
    labels,
    expr,
    for: forMs,
  }));
  return stretched.length === 0 ? {} : { stretch: factors.get(decisive) ?? stretched[0]!.factor, stretched };
}
