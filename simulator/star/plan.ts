import { Prng } from '../../basics/prng.ts';
import type { Fault, Micros, Plan, Scheduled } from '../types.ts';
import { generateWeather } from '../weather.ts';

export const START_US: Micros = 200_000;
const RECOVER_WITHIN_US: Micros = 20_000_000;

/** The system-specific parts of a plan. Each is drawn from its own random generator. */
export interface StarPlanParts<Setup, Operation extends Scheduled, Action> {
  /** The name of the system. */
  readonly name: string;
  /** From the first request to the time when everything is mended. */
  readonly spanUs: Micros;
  readonly faultsMax: number;
  setup(random: Prng): Setup;
  operations(random: Prng): readonly Operation[];
  fault(random: Prng, atUs: Micros): Fault<Action>;
}

/** The plan of a seed: nodes, climate, requests and faults. */
export function generateStarPlan<Setup, Operation extends Scheduled, Action>(
  seed: number,
  parts: StarPlanParts<Setup, Operation, Action>,
): Plan<Setup, Operation, Action> {
  const { name, spanUs, faultsMax } = parts;
  const random = new Prng(seed).fork(`${name} plan`);
  const nodes = random.pick([3, 4, 4, 4, 6]);
  const faults = (own: Prng) =>
    Array.from({ length: own.integer(0, faultsMax + 1) }, () =>
      parts.fault(own, START_US + own.integer(0, spanUs)),
    ).sort((a, b) => a.atUs - b.atUs);
  return {
    seed,
    nodes,
    setup: parts.setup(random.fork('setup')),
    weather: generateWeather(random.fork('weather'), nodes),
    operations: parts.operations(random.fork('operations')),
    faults: faults(random.fork('faults')),
    healAtUs: START_US + spanUs,
    recoverWithinUs: RECOVER_WITHIN_US,
  };
}
