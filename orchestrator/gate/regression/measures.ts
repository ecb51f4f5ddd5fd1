/** What the gate judges: the figures of the whole load, the latency of each route, and the script's thresholds on times. */

import { mean } from '../../model/statistics.ts';
import type { Estimate, Figure, Side, Trial, Trials } from '../record.ts';
import { compareCost, compareFigures, costOfFigure, RISK } from './statistics.ts';

/** A smaller change does not fail the gate. */
export const CHANGE_MIN = 0.1;
/** A pass needs upper bounds below these. A route has only a part of the requests, so its bounds are wider. */
const UPPER_MAX = { figure: 0.15, route: 0.25 };
/** With fewer answers in a trial, wide bounds do not keep a route from a pass, unless it looks worse or twice as slow. */
const RARE_ANSWERS = 20;
/** A threshold may be crossed by chance in this share of the trials. */
export const CROSSED_SHARE_MAX = 0.25;

export const FIGURE_NAMES: Readonly<Record<Figure, string>> = {
  throughput: 'throughput',
  cpu: 'CPU time per operation',
  p50: 'median latency',
  p95: 'p95 latency',
  mean: 'mean latency',
};

export interface Measure extends Estimate, Readonly<Record<Side, number>> {
  /** The figure, or what `routeKey` returns. */
  readonly key: string;
  readonly name: string;
  readonly upperMax: number;
  /** Set for a route: its mean number of answers in a trial. */
  readonly answers?: number;
  readonly costOf: (trial: Trial) => number | undefined;
}

export const routeKey = (name: string) => `route ${name}`;
export const percent = (ratio: number) => `${(100 * ratio).toFixed(1)}%`;
/** Such as `25.0%` or `2.1 times`. */
export const sizeText = (change: number) => (change >= 1 ? `${(1 + change).toFixed(1)} times` : percent(change));
/** The p95 of a few seconds is not judged: it varies too much for a limit of 10 %. */
export const isJudged = (figure: Figure) => figure !== 'p95';
export const isCleared = ({ upper, upperMax }: Measure) => upper < upperMax;
/** The condition of `RegressionOver10Percent` for one round. */
export const looksWorse = ({ change, lower }: Estimate) => change >= CHANGE_MIN && lower > 0;

/** Whether the measure stands in the way of a pass. */
export function isOpen(measure: Measure, rareAnswers = RARE_ANSWERS): boolean {
  const { answers = rareAnswers, change } = measure;
  return !isCleared(measure) && (answers >= rareAnswers || looksWorse(measure) || change >= 1);
}

export function measuresOf(trials: Trials, risk = RISK): Measure[] {
  const figures = compareFigures(trials, risk)
    .filter(({ figure }) => isJudged(figure))
    .map(({ figure, ...found }) => ({
      ...found,
      key: figure,
      name: FIGURE_NAMES[figure],
      upperMax: UPPER_MAX.figure,
      costOf: costOfFigure(figure),
    }));
  const names = routesIn(trials.head);
  // A false alarm has to happen in both rounds. With this risk in each, all routes together raise one as seldom as one route would.
  const lowerRisk = risk / Math.sqrt(names.length);
  const routes = names.flatMap((name) => {
    const costOf = (trial: Trial) => trial.routes?.[name]?.seconds;
    const found = compareCost(trials, costOf, risk, lowerRisk);
    const answers = Math.min(answersOf(trials.base, name), answersOf(trials.head, name));
    return found ? { ...found, key: routeKey(name), name, upperMax: UPPER_MAX.route, answers, costOf } : [];
  });
  return [...figures, ...routes];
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
