/** Compares two runs: their setup, their criteria and their figures. */

import { formatOffset, formatSeconds, formatValue } from '../model/format.ts';
import { describeNodes } from '../model/hosting.ts';
import { describeFaultRecord, injectionName, plannedInjections, type RunRecord } from '../model/record.ts';
import { recoveryOf } from '../model/recovery.ts';
import type { Result } from '../model/verdict.ts';
import { expectationText, formatObjective } from './expectations.ts';
import { type ReportInput, sortedCriteria } from './input.ts';
import { hasData, type PanelData } from './panels.ts';
import { environmentFacts, formatLoad, loadName, setupFacts } from './setup_facts.ts';
import { type TileValue, tileObjective, tileText, tileValue } from './tiles.ts';

/** A fact with its value in each run. The value is `–` for a run that has none. */
export interface ComparedText {
  readonly name: string;
  readonly a: string;
  readonly b: string;
}

export interface ComparedCriterion {
  readonly alert: string;
  readonly expected: string;
  /** The result in each run. It is null if that run did not judge the criterion. */
  readonly a: Result | null;
  readonly b: Result | null;
  /**
   * The run that did worse; `reason` says why. Both are null if the results are equal, or if only one run judged the
   * criterion and it passed.
   */
  readonly worse: 'A' | 'B' | null;
  readonly reason: string | null;
}

export interface ComparedFigure extends ComparedText {
  /** The change from `b` to `a`. */
  readonly difference: string;
  /** Whether `a` is better or worse than `b`. Null within the usual difference between two runs. */
  readonly trend: 'better' | 'worse' | null;
}

export interface Comparison {
  readonly a: ReportInput;
  readonly b: ReportInput;
  /** The facts of the setup that differ. */
  readonly setup: readonly ComparedText[];
  /** Criteria with different results come first. */
  readonly criteria: readonly ComparedCriterion[];
  readonly figures: readonly ComparedFigure[];
}

const NONE = '–';
/** The usual difference between two runs of the same thing, as a share of the earlier value. */
const USUAL_DIFFERENCE = 0.1;

/** Compares run `a` with the earlier run `b`. */
export function compareRuns(a: ReportInput, b: ReportInput): Comparison {
  return {
    a,
    b,
    setup: compareSetups(a.record, b.record),
    criteria: compareCriteria(a.record, b.record),
    figures: [...tileFigures(a, b), ...recoveries(a.record, b.record)],
  };
}

function compareSetups(a: RunRecord, b: RunRecord): ComparedText[] {
  const texts = [a, b].map((record) => new Map(describeSetup(record)));
  const names = new Set(texts.flatMap((facts) => [...facts.keys()]));
  return [...names]
    .map((name) => ({ name, a: texts[0]!.get(name) ?? NONE, b: texts[1]!.get(name) ?? NONE }))
    .filter((row) => row.a !== row.b);
}

function describeSetup(record: RunRecord): (readonly [string, string])[] {
  const { scenario } = record;
  const planned = scenario.faults.map(
    (fault) =>
      [
        `Fault ${fault.name}`,
        `${describeFaultRecord(plannedInjections(fault)[0]!)} at ${formatOffset(fault.atMs)}`,
      ] as const,
  );
  const objectives = Object.entries(scenario.objectives).map(
    ([name, objective]) => [`Objective ${name.replaceAll('_', ' ')}`, formatObjective(objective)] as const,
  );
  const faultObjectives = scenario.faults.flatMap((fault) =>
    Object.entries(fault.objectives ?? {}).map(
      ([name, objective]) =>
        [
          `Objective ${name.replaceAll('_', ' ')} during ${fault.name}`,
          objective === null ? 'none' : formatObjective(objective),
        ] as const,
    ),
  );
  return [
    ['Scenario', scenario.id],
    ['System', `${record.system}, ${describeNodes(scenario)}`],
    ['Release', record.release ?? NONE],
    ...setupFacts(record),
    ['Load', `${loadName(scenario.load)}, ${formatLoad(scenario.load)}`],
    ...objectives,
    ...faultObjectives,
    ...planned,
    ...environmentFacts(record),
  ];
}

const BADNESS: Readonly<Record<Result, number>> = { pass: 0, inconclusive: 1, fail: 2 };

function compareCriteria(a: RunRecord, b: RunRecord): ComparedCriterion[] {
  const byExpectation = (record: RunRecord) =>
    new Map(sortedCriteria(record).map((it) => [`${it.alert} ${expectationText(it)}`, it]));
  const ofA = byExpectation(a);
  const ofB = byExpectation(b);
  const rows = [...new Set([...ofA.keys(), ...ofB.keys()])].map((key): ComparedCriterion => {
    const one = ofA.get(key);
    const other = ofB.get(key);
    const isWorse = BADNESS[one?.result ?? 'pass'] >= BADNESS[other?.result ?? 'pass'];
    const worse = isWorse ? one : other;
    const reason = one?.result === other?.result || worse?.result === 'pass' ? null : (worse?.reason ?? null);
    return {
      alert: (one ?? other)!.alert,
      expected: expectationText((one ?? other)!),
      a: one?.result ?? null,
      b: other?.result ?? null,
      worse: reason === null ? null : isWorse ? 'A' : 'B',
      reason,
    };
  });
  return [...rows.filter((row) => row.a !== row.b), ...rows.filter((row) => row.a === row.b)];
}

/** Compares the numbers at the top of each dashboard, except those that are 0 in both runs. */
function tileFigures(a: ReportInput, b: ReportInput): ComparedFigure[] {
  const tilesByTitle = ({ panels }: ReportInput) => {
    const tiles = panels?.dashboards.flatMap(({ rows }) => rows[0]?.panels ?? []) ?? [];
    // Objectives belong to the setup.
    const figures = tiles.filter((tile) => tile.kind === 'stat' && hasData(tile) && !tile.title.endsWith('objective'));
    return new Map(figures.map((tile) => [tile.title, tile]));
  };
  const ofA = tilesByTitle(a);
  const ofB = tilesByTitle(b);
  return [...new Set([...ofA.keys(), ...ofB.keys()])].flatMap((name) => {
    const one = ofA.get(name);
    const other = ofB.get(name);
    const values = [one && tileValue(one), other && tileValue(other)] as const;
    if (values.every((it) => it?.value === 0)) return [];
    return {
      name: `${name}${objectiveText(one, a.record)}`,
      a: one ? tileText(one, a.record) : NONE,
      b: other ? tileText(other, b.record) : NONE,
      ...describeDifference(values[0], values[1], (one ?? other)!.unit),
    };
  });
}

function objectiveText(tile: PanelData | undefined, record: RunRecord): string {
  const objective = tile && tileObjective(tile, record);
  return objective === undefined ? '' : ` (objective ${formatObjective(objective)})`;
}

type Value = Pick<TileValue, 'value' | 'state'> | undefined;

function describeDifference(a: Value, b: Value, unit: string): Pick<ComparedFigure, 'difference' | 'trend'> {
  if (a?.value == null || b?.value == null) return { difference: NONE, trend: null };
  if (a.value === b.value) return { difference: 'same', trend: null };
  const distance = Math.abs(a.value - b.value);
  const relative = distance / Math.abs(b.value);
  const text =
    unit === 'percentunit'
      ? `${formatValue(distance * 100, 'none')} points`
      : b.value === 0 || unit === 'none'
        ? formatValue(distance, unit)
        : formatValue(relative, 'percentunit', relative < 0.1 ? 1 : 0);
  return { difference: `${a.value > b.value ? '+' : '−'}${text}`, trend: judgeTrend(a, b, unit, relative) };
}

/** A figure with thresholds is judged by them. Otherwise shorter times are better, and so are higher rates and shares. */
function judgeTrend(
  a: NonNullable<Value>,
  b: NonNullable<Value>,
  unit: string,
  relative: number,
): ComparedFigure['trend'] {
  if (a.state !== b.state) return a.state === 'bad' ? 'worse' : b.state === 'bad' ? 'better' : null;
  const isTime = unit === 's';
  if (a.state !== 'plain' || !(isTime || unit === 'ops' || unit === 'percentunit')) return null;
  // A value of 0 means that nothing was measured.
  if (unit !== 'percentunit' && (relative <= USUAL_DIFFERENCE || a.value === 0 || b.value === 0)) return null;
  return a.value! < b.value! === isTime ? 'better' : 'worse';
}

function recoveries(a: RunRecord, b: RunRecord): ComparedFigure[] {
  const secondsByName = (record: RunRecord) =>
    new Map<string, number>(
      record.faults.flatMap((fault) => {
        const { outageMs = Number.NaN, nodesMs = Number.NaN } = recoveryOf(fault, record.faults);
        const isUnserved = fault.impact?.outages.at(-1)?.isOpen;
        const since = fault.isPermanent ? 'injection' : 'heal';
        return [
          [`${injectionName(fault)}: service back after`, isUnserved ? Number.NaN : outageMs / 1000],
          [`${injectionName(fault)}: nodes ready after the ${since}`, nodesMs / 1000],
        ] as const;
      }),
    );
  const ofA = secondsByName(a);
  const ofB = secondsByName(b);
  const known = (value: number | undefined) => (value === undefined || Number.isNaN(value) ? null : value);
  return [...new Set([...ofA.keys(), ...ofB.keys()])].map((name) => {
    const one = known(ofA.get(name));
    const other = known(ofB.get(name));
    const text = (value: number | null) => (value === null ? NONE : formatSeconds(value));
    return {
      name,
      a: text(one),
      b: text(other),
      ...describeDifference({ value: one, state: 'plain' }, { value: other, state: 'plain' }, 's'),
    };
  });
}
