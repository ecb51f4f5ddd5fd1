/** What the notes say of a comparison, so that its reader can judge it. */
import { medianOf } from '../bench.ts';
import type { Measured } from './load.ts';

/** The most CPU, in cores, that other processes may use without a note. An otherwise idle machine stays below it. */
const OTHERS_CORES_MAX = 0.2;

/** Every pair's own figure, so that the spread is seen, and which nodes were asked how often. */
export function notesOf(name: string, series: Readonly<Record<string, readonly Measured[]>>): string[] {
  const sides = Object.entries(series);
  const byPair = (say: (measured: Measured) => string) =>
    sides.map(([side, each]) => `${side} ${each.map(say).join(', ')}`).join('; ');
  const failures = sides.some(([, each]) => each.some((measured) => measured.failures > 0));
  return [
    `${name}, operations/s by pair: ${byPair(({ perSecond }) => Math.round(perSecond).toLocaleString('en'))}`,
    `${name}, cores used by other programs, by pair: ${byPair(({ usage, seconds }) => (usage.others / seconds).toFixed(2))}`,
    `${name}, requests to node 0/1/2 by pair: ${byPair(({ byNode }) => byNode.join('/'))}`,
    ...(failures
      ? [`${name}, operations that failed by pair: ${byPair((measured) => String(measured.failures))}`]
      : []),
  ];
}

/** A warning when somebody else used the machine: then the figures are of that, too. */
export function disturbance(measured: readonly Measured[]): string[] {
  const cores = medianOf(measured, ({ usage, seconds }) => usage.others / seconds);
  if (!(cores > OTHERS_CORES_MAX)) return [];
  return [`the machine was busy: other programs used ${cores.toFixed(2)} cores; measure again when it is idle`];
}
