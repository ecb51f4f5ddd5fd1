/** Compares what `stretch: auto` says after a short run with what Prometheus does when the same behaviour lasts. */
import { obtain } from '../../../../tools/obtain.ts';
import type { Criterion } from '../../../model/scenario.ts';
import type { Verdict } from '../../../model/verdict.ts';
import { judgeStored } from '../stored_run.ts';
import { IDLE_SECONDS, scrape } from './behaviour.ts';
import type { Case, Setting } from './cases.ts';
import { type Firing, firings, type Watch } from './real_time.ts';
import { groupOfCase, reachSeconds } from './rules.ts';

/**
 * What is asked of a case. Without a fault it is `silent`. With one it is `during` (the alert must fire), `outside`
 * (it must be silent apart from the fault) and `lasted` (the verdict's `ifFaultsLasted`).
 */
export type Question = 'silent' | 'during' | 'outside' | 'lasted';

interface Answer {
  readonly case: Case;
  readonly question: Question;
  readonly said: 'fires' | 'silent' | 'unknown';
  readonly afterSeconds?: number;
  readonly reason: string;
}

export interface Comparison extends Answer {
  /** It is `either` if the phase of the scrapes decides, or if the alert fires only while its ranges fill. */
  readonly oracle: 'fires' | 'silent' | 'either';
  /** The seconds to the first firing, for each phase in which the oracle fired. */
  readonly oracleSeconds: readonly number[];
  /** For `lasted`, silence counts as a pass. */
  readonly result: 'right' | 'wrong pass' | 'wrong fail' | 'wrong time' | 'inconclusive';
}

const SETTLE_SECONDS = 5;

export async function compare(cases: readonly Case[]): Promise<Comparison[]> {
  const tools = await obtain(['prometheus', 'promtool']);
  const all: Comparison[] = [];
  for (const setting of new Set(cases.map((each) => each.setting))) {
    const own = cases.filter((each) => each.setting === setting);
    const verdict = await judgeShortRun(tools.get('prometheus')!.path, own, setting);
    const answers = own.flatMap((each) => answersOf(each, verdict));
    const ask = (asked: readonly Answer[], phases: (of: Case) => number[]) =>
      askOracle(tools.get('promtool')!.path, asked, setting, phases);
    const first = await ask(answers, () => [0, Math.floor(setting.scrapeSeconds / 2) + 1]);
    // Two phases may miss that Prometheus itself differs by phase.
    const open = first.filter(({ result }) => result !== 'right');
    all.push(...first.filter((each) => !open.includes(each)), ...(await ask(open, allPhases)));
  }
  return all;
}

export function isWrong({ result }: Comparison): boolean {
  return result.startsWith('wrong');
}

/** Returns a phase for each way in which the scrapes can meet the period, and at least five. */
function allPhases({ behaviour, setting: { scrapeSeconds } }: Case): number[] {
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  const { period } = behaviour.shape;
  const ways = Number.isInteger(period) && period > 0 ? divisor(period, scrapeSeconds) : 1;
  const spread = [1, 2, 3, 4].map((fifth) => (fifth * scrapeSeconds) / 5);
  return [...new Set([...Array(ways).keys(), ...spread, Math.floor(scrapeSeconds / 2) + 1])];
}

function judgeShortRun(binary: string, cases: readonly Case[], setting: Setting): Promise<Verdict> {
  const { loadSeconds, fault } = setting;
  const loadAt = Math.floor(Date.now() / 60_000) * 60_000 - 120_000;
  const { from, to } = fault ?? { from: 0, to: loadSeconds };
  const timeline = { epoch: loadAt / 1000 - 1, loadUntil: loadSeconds, from, to };
  const seconds = Array.from({ length: IDLE_SECONDS + loadSeconds + SETTLE_SECONDS + 1 }, (_, i) => i - IDLE_SECONDS);
  const others = { expect: 'silent', stretch: 'auto', ...(fault && { outside: 'faults' }) } as const;
  const criteriaOf = ({ id }: Case): Criterion[] => [
    { alert: id, ...others },
    ...(fault ? [{ alert: id, expect: 'firing', during: fault.name, stretch: 'auto' } as const] : []),
  ];
  const groupsOf = ({ alert, id }: Case) => {
    const group = groupOfCase(alert, id);
    if (!setting.isSpread) return [group];
    return group.rules.map((rule, i) => ({
      name: `${id} ${i}`,
      interval: `${setting.evaluationSeconds}s`,
      rules: [rule],
    }));
  };
  return judgeStored({
    binary,
    rules: JSON.stringify({ groups: cases.flatMap(groupsOf) }),
    series: cases
      .flatMap(({ behaviour, id }) => scrape(behaviour, id, timeline, seconds))
      .map(({ labels, values }) => ({ labels, value: (second) => values[second + IDLE_SECONDS] ?? null })),
    criteria: cases.flatMap(criteriaOf),
    others,
    teamIntervals: {
      scrapeMs: setting.scrapeSeconds * 1000,
      // promtool has one interval for all groups, so only the judge gets another for rules without their own.
      evaluationMs: setting.isSpread ? 5000 : setting.evaluationSeconds * 1000,
      byJob: {},
    },
    isCounter: setting.isUntyped ? undefined : surprisingTypes(cases),
    loadAt,
    idleSeconds: IDLE_SECONDS,
    loadSeconds,
    settleSeconds: SETTLE_SECONDS,
    faults: fault && [fault],
  });
}

/** A run records the `# TYPE` of each metric whose name suggests another. */
function surprisingTypes(cases: readonly Case[]): Record<string, boolean> {
  const sources = cases.flatMap(({ behaviour }) => behaviour.sources);
  const counters = new Set(sources.filter(({ kind }) => kind === 'counter').map(({ name }) => name));
  const surprising = sources.filter(({ name }) => counters.has(name) !== /_(total|count|sum|bucket)$/.test(name));
  return Object.fromEntries(surprising.map(({ name }) => [name, counters.has(name)]));
}

function answersOf(asked: Case, verdict: Verdict): Answer[] {
  const ofCriteria = verdict.criteria
    .filter(({ alert }) => alert === asked.id)
    .map(({ expect, outside, result, reason, ifLasted }): Answer => {
      const question = expect === 'firing' ? 'during' : outside === undefined ? 'silent' : 'outside';
      const fires = (result === 'pass') === (expect === 'firing');
      const said = result === 'inconclusive' ? 'unknown' : fires ? 'fires' : 'silent';
      const afterSeconds = said === 'fires' ? secondsOf(ifLasted?.firesAfterMs) : undefined;
      return { case: asked, question, reason, said, afterSeconds };
    });
  const unanswered = { case: asked, said: 'unknown', reason: 'the verdict says nothing about it' } as const;
  if (asked.setting.fault === undefined) return [ofCriteria[0] ?? { ...unanswered, question: 'silent' }];
  const lasted = verdict.ifFaultsLasted?.[0]?.alerts.find(({ alert }) => alert === asked.id);
  const said = lasted && { said: lasted.outcome, reason: lasted.reason, afterSeconds: secondsOf(lasted.afterMs) };
  return [...ofCriteria, { ...unanswered, question: 'lasted', ...said }];
}

const secondsOf = (ms: number | undefined) => (ms === undefined ? undefined : ms / 1000);

async function askOracle(
  promtool: string,
  answers: readonly Answer[],
  setting: Setting,
  phases: (of: Case) => number[],
) {
  const watches = new Map(answers.map((answer) => [answer.case, watchesOf(answer.case, phases(answer.case))]));
  const all = [...watches.values()].flatMap(({ lasting, healed }) => [...lasting, ...healed]);
  const fired = await firings(promtool, all, setting);
  return answers.map((answer) => {
    const { lasting, healed } = watches.get(answer.case)!;
    // After a fault has healed, only a firing that outlasts the alert's ranges is outside of it.
    const outside = healed.map((watch) => (fired.get(watch)?.isLasting ? fired.get(watch) : undefined));
    if (answer.question === 'outside') return compared({ ...answer, afterSeconds: undefined }, outside);
    // An alert that also fires outside the fault does not meet `firing` with `during`.
    const isSpoilt = (phase: number) => answer.question === 'during' && outside[phase] !== undefined;
    const own = lasting.map((watch, phase) => (isSpoilt(phase) ? undefined : fired.get(watch)));
    return compared(answer, own);
  });
}

/** A fault that lasts strikes a system that has been healthy for as long as the alert looks back. */
function watchesOf({ alert, behaviour, setting: { fault } }: Case, phases: readonly number[]) {
  const watches = (from: number, to?: number): Watch[] =>
    phases.map((phase) => ({ alert, behaviour, from, to, phase }));
  if (fault === undefined) return { lasting: watches(0), healed: [] };
  return { lasting: watches(reachSeconds(alert) + 120), healed: watches(fault.from, fault.to) };
}

function compared(answer: Answer, fired: readonly (Firing | undefined)[]): Comparison {
  const oracleSeconds = fired.flatMap((firing) => firing?.afterSeconds ?? []);
  const oracle = fired.every((firing) => firing?.isLasting) ? 'fires' : oracleSeconds.length > 0 ? 'either' : 'silent';
  const { question, said, afterSeconds, case: asked } = answer;
  const resultOf = (): Comparison['result'] => {
    if (said === 'unknown') return 'inconclusive';
    if (oracle === 'either') return 'right';
    if (said !== oracle) return (said === 'fires') === (question === 'during') ? 'wrong pass' : 'wrong fail';
    return afterSeconds === undefined || isNear(afterSeconds, oracleSeconds, asked.setting) ? 'right' : 'wrong time';
  };
  return { ...answer, oracle, oracleSeconds, result: resultOf() };
}

/** A time is near if it is within a scrape, an evaluation and a tenth of the times of the oracle's phases. */
function isNear(seconds: number, oracle: readonly number[], { scrapeSeconds, evaluationSeconds }: Setting): boolean {
  const slack = scrapeSeconds + evaluationSeconds + seconds / 10;
  return Math.min(...oracle) - slack <= seconds && seconds <= Math.max(...oracle) + slack;
}

/** Describes a comparison with all that is needed to understand it. */
export function comparisonText(comparison: Comparison): string {
  const { case: asked, question, said, afterSeconds, reason, oracle, oracleSeconds, result } = comparison;
  const { alert, behaviour, setting } = asked;
  const { sources, lever, shape } = behaviour;
  const others = sources.flatMap(({ name, kind }, i) =>
    i === lever.source ? [] : `${name} ${kind === 'counter' ? `${lever.state[i]!.pace}/s` : lever.state[i]!.level}`,
  );
  return [
    `${result}: ${asked.id} ${alert.name}, ${question}, ${asked.kind}${asked.isSeenWhole ? '' : ', seen in part'}`,
    `  rule: ${alert.expr.replaceAll(/#.*/g, '').replaceAll(/\s+/g, ' ').trim()} for ${alert.for ?? '0s'}`,
    `  ${lever.field} of ${sources[lever.source]!.name}: ${[shape.text, ...others, ...(behaviour.unevenness ? ['uneven'] : [])].join('; ')}`,
    `  load ${setting.loadSeconds} s, scrape ${setting.scrapeSeconds} s, evaluation ${setting.evaluationSeconds} s`,
    `  Prometheus: ${oracle}${oracleSeconds.length > 0 ? ` after ${oracleSeconds.join(', ')} s` : ''}`,
    `  Gameday: ${said}${afterSeconds === undefined ? '' : ` after ${afterSeconds} s`}: ${reason}`,
  ].join('\n');
}
