/** Draws cases from a seed: an alert, a behaviour that is aimed at its limit, and the run that watches it. */
import { Prng } from '../../../../basics/prng.ts';
import type { Behaviour } from './behaviour.ts';
import { findLever } from './lever.ts';
import type { Intervals } from './real_time.ts';
import { type Alert, shortestRangeSeconds } from './rules.ts';
import { noiseOf, type Shape, shapesFor } from './shapes.ts';
import { sourcesOf } from './sources.ts';

/** A team's intervals and its run. All cases of one setting share a stored run. */
export interface Setting extends Intervals {
  readonly loadSeconds: number;
  /** Set if the system's metrics have no `# TYPE`. */
  readonly isUntyped?: true;
  /** Set if a healthy replica runs beside each system, and alerts and recordings have groups with their own `interval`. */
  readonly isSpread?: true;
  /** With a fault, the shape holds only during it. */
  readonly fault?: { readonly name: string; readonly from: number; readonly to: number };
}

export const SETTINGS: readonly Setting[] = [
  { scrapeSeconds: 15, evaluationSeconds: 15, loadSeconds: 30 },
  { scrapeSeconds: 15, evaluationSeconds: 60, loadSeconds: 45 },
  { scrapeSeconds: 30, evaluationSeconds: 30, loadSeconds: 20 },
  { scrapeSeconds: 60, evaluationSeconds: 60, loadSeconds: 60, isUntyped: true },
  { scrapeSeconds: 30, evaluationSeconds: 30, loadSeconds: 40, fault: { name: 'trouble', from: 10, to: 22 } },
];

export interface Case {
  readonly id: string;
  readonly alert: Alert;
  readonly setting: Setting;
  /** The kind of the shape, such as `bursts`. */
  readonly kind: string;
  readonly behaviour: Behaviour;
  /** Whether the load, or the fault, has at least two full periods of the behaviour. */
  readonly isSeenWhole: boolean;
}

const REQUESTS_PER_SECOND = [2, 10, 20, 50];

/** Returns `count` cases for each alert, and none for an alert that no single quantity of one instance turns. */
export function drawCases(alerts: readonly Alert[], count: number, seed: number, settings = SETTINGS): Case[] {
  return alerts.flatMap((alert, index) => {
    const kinds = new Set<string>();
    return Array.from({ length: count }, (_, i) => `A${index}_${i}`).flatMap((id) => {
      const drawn = drawCase(id, alert, kinds, settings, new Prng(seed).fork(id));
      if (drawn !== undefined) kinds.add(drawn.kind);
      return drawn ?? [];
    });
  });
}

/** Prefers a kind of shape that the alert has not had. */
function drawCase(
  id: string,
  alert: Alert,
  used: ReadonlySet<string>,
  settings: readonly Setting[],
  prng: Prng,
): Case | undefined {
  const sources = sourcesOf(alert);
  const lever = findLever(alert, sources, prng.pick(REQUESTS_PER_SECOND), prng);
  if (lever === undefined) return undefined;
  // No team scrapes so rarely that a range of its rules has fewer than two samples.
  const usable = settings.filter(({ scrapeSeconds }) => 2 * scrapeSeconds <= Math.max(30, shortestRangeSeconds(alert)));
  const source = sources[lever.source]!;
  const setting = prng.pick(usable.filter(({ fault }) => fault === undefined || source.kind !== 'timestamp'));
  const { fault, loadSeconds } = setting;
  const seconds = fault === undefined ? loadSeconds : fault.to - fault.from;
  const shapes = shapesFor({ lever, source, seconds, prng });
  const all = Object.entries(fault === undefined ? shapes : ofFault(shapes));
  const unused = all.filter(([kind]) => !used.has(kind));
  const [kind, shape] = prng.pick(unused.length > 0 ? unused : all);
  const behaviour = { sources, lever, shape, hidesZero: prng.float() < 0.5, head: prng.float() };
  const noise = noiseOf(prng);
  const unevenness = prng.float() < 0.5 ? (second: number) => 0.7 + 0.6 * noise(second) : undefined;
  return {
    id,
    alert,
    setting,
    kind,
    behaviour: { ...behaviour, unevenness, hasReplica: setting.isSpread },
    isSeenWhole: 2 * shape.period <= seconds,
  };
}

/** A fault causes no shape that was there before it, and it may take the whole target down. */
function ofFault(shapes: Readonly<Record<string, Shape>>): Record<string, Shape> {
  const caused = Object.entries(shapes).filter(([, shape]) => !shape.ignoresLoad);
  return { ...Object.fromEntries(caused), down: { ...shapes.healthy!, text: 'no answer', period: 0, isDown: true } };
}
