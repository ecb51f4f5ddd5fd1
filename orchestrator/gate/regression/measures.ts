/** Applies the limits of `figures.ts` to the trials, and compares how often the sides cross the script's thresholds on times. */

import { formatValue } from '../../model/format.ts';
import { mean } from '../../model/statistics.ts';
import {
  CERTAIN_CHANGE,
  changeLimit,
  FIGURE_KEYS,
  FIGURES,
  type Figure,
  type FigureKind,
  type Limit,
  ROUTE_LATENCY,
} from '../figures.ts';
import type { Estimate, Side, Trial, Trials } from '../record.ts';
import { compareCost, compareFigure, costOfFigure, RISK } from './statistics.ts';

/** Noise alone may reach the limit of a coarse figure, so its lower bound is stricter. */
const COARSE_RISK = 0.01;
/** With fewer answers in a trial, wide bounds do not keep a route from a pass, unless it looks worse or twice as slow. */
const RARE_ANSWERS = 20;
/** A threshold may be crossed by chance in this share of the trials. */
export const CROSSED_SHARE_MAX = 0.25;

export interface Measure extends Estimate, Readonly<Record<Side, number>> {
  /** What `measureKey` returns. */
  readonly key: string;
  readonly name: string;
  /** Absent for the latency of a route. */
  readonly figure?: Figure;
  /** The route or the service; absent for a total. */
  readonly part?: string | undefined;
  readonly limit: Limit;
  /** Set for the latency of a route: its mean number of answers in a trial. */
  readonly answers?: number;
  readonly costOf: (trial: Trial) => number | undefined;
}

export const measureKey = (figure: string, part?: string) => (part === undefined ? figure : `${figure} ${part}`);
export const routeKey = (name: string) => measureKey('route', name);
export const percent = (ratio: number) => `${(100 * ratio).toFixed(1)}%`;
/** Such as `25.0%` or `2.1 times`. */
export const sizeText = (change: number) => (change >= 1 ? `${(1 + change).toFixed(1)} times` : percent(change));
export const isCoarse = ({ limit }: Measure) => limit.kind === 'coarse';
export const isCleared = ({ upper, limit }: Measure) => limit.kind === 'coarse' || upper < limit.upperMax;
export const isLarge = ({ change, limit, base }: Measure) => change >= changeLimit(limit, base);
export const isCertain = (measure: Measure) => measure.lower > (isCoarse(measure) ? CERTAIN_CHANGE : 0);
/** The condition of the gate's alert rules for one round. */
export const looksWorse = (measure: Measure) => isLarge(measure) && isCertain(measure);

export function figureText({ unit }: FigureKind, value: number): string {
  return unit === 'ops' ? `${Math.round(value)}/s` : formatValue(value, unit);
}

/** Such as `+10%` or `+50% and 64 MiB`. */
export function limitText(kind: FigureKind): string {
  const { limit } = kind;
  if (limit === undefined) return 'not judged';
  return `+${100 * limit.change}%${limit.kind === 'coarse' ? ` and ${figureText(kind, limit.least)}` : ''}`;
}

/** Whether the measure stands in the way of a pass. */
export function isOpen(measure: Measure, rareAnswers = RARE_ANSWERS): boolean {
  const { answers = rareAnswers, change } = measure;
  return !isCleared(measure) && (answers >= rareAnswers || looksWorse(measure) || change >= 1);
}

export function measuresOf(trials: Trials, risk = RISK): Measure[] {
  return [
    ...FIGURE_KEYS.flatMap((figure) => measuresOfFigure(trials, figure, risk)),
    ...measuresOfRoutes(trials, risk),
  ];
}

/** A false alarm has to happen in both rounds. With this risk in each, all parts together raise one as seldom as one part would. */
const sharedRisk = (risk: number, parts: number) => risk / Math.sqrt(Math.max(1, parts));

/** Returns the figure's total, and each route or service that has the figure, too. */
function measuresOfFigure(trials: Trials, figure: Figure, risk: number): Measure[] {
  const { name, limit } = FIGURES[figure];
  if (limit === undefined) return [];
  const names = [...new Set(trials.head.flatMap(({ parts }) => Object.keys(parts?.[figure] ?? {})))];
  const lowerRisk = sharedRisk(limit.kind === 'coarse' ? COARSE_RISK : risk, names.length);
  const measureOf = (part?: string): Measure[] => {
    const found = compareFigure(trials, { figure, part }, risk, lowerRisk);
    const about = { key: measureKey(figure, part), name: part === undefined ? name : `${name} for ${part}` };
    return found ? [{ ...found, ...about, part, limit, costOf: costOfFigure(figure, part) }] : [];
  };
  const total = measureOf();
  // The only route or service would repeat the total.
  const differs = ({ base, head }: Measure) => base !== total[0]?.base || head !== total[0]?.head;
  return [...total, ...names.flatMap((part) => measureOf(part)).filter(differs)];
}

function measuresOfRoutes(trials: Trials, risk: number): Measure[] {
  const names = routesIn(trials.head);
  return names.flatMap((name) => {
    const costOf = (trial: Trial) => trial.routes?.[name]?.seconds;
    const found = compareCost(trials, costOf, risk, sharedRisk(risk, names.length));
    const answers = Math.min(answersOf(trials.base, name), answersOf(trials.head, name));
    return found
      ? { ...found, key: routeKey(name), name, part: name, limit: ROUTE_LATENCY.limit, answers, costOf }
      : [];
  });
}

export function routesIn(trials: readonly Trial[]): string[] {
  return [...new Set(trials.flatMap(({ routes = {} }) => Object.keys(routes)))];
}

export function answersOf(trials: readonly Trial[], route: string): number {
  return mean(trials.map(({ routes }) => routes?.[route]?.count ?? 0));
}

export function crossings(trials: readonly Trial[], threshold: string): number {
  return trials.filter(({ crossed }) => crossed?.includes(threshold)).length;
}

/** Returns the thresholds that the head has crossed in a share of its trials that exceeds the base's by more than `margin`. */
export function crossedByHead({ base, head }: Trials, margin = 0.5): string[] {
  const all = new Set(head.flatMap(({ crossed = [] }) => crossed));
  return [...all].filter((text) => crossings(head, text) / head.length - crossings(base, text) / base.length > margin);
}
