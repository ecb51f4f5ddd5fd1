/** Fits a scenario to `--duration` and `--rate`. */

import { GamedayError } from '../../model/error.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { durationLiteral } from '../../model/units.ts';
import type { ScenarioSource } from './document.ts';
import { lastHealMs, onLoadClock } from './fault_times.ts';

/** The schema's limit for `count`. Each injection has its own series, and its own record in `run.json`. */
const ROUNDS_MAX = 100;

/** Throws USAGE if the scenario's load has no rate that `--rate` could replace. */
export function assertTakesRate({ id, load }: ScenarioSource): void {
  const refusal = (why: string) => new GamedayError('USAGE', `--rate cannot be used with ${id}: ${why}`);
  if (load.profile === 'count') throw refusal('it sends a fixed number of operations, whose pace --duration sets');
  if (load.of_peak !== undefined) throw refusal('its rate follows from the measured peak (`of_peak`)');
}

/**
 * Gives each fault that repeats as many rounds as fit into `wantedMs`. It gets more than it had only if it went on until the end
 * of the load. Throws USAGE if a fault does not fit once: without it, a pass would not mean what the scenario says.
 * @param faults as they are written, before `onLoadClock`
 * @param writtenMs the scenario's own duration; 0 if its script decides
 */
export function fitFaults(id: string, faults: readonly FaultPlan[], writtenMs: number, wantedMs: number): FaultPlan[] {
  const fitted = faults.map((fault) => {
    if (fault.repeat === undefined || fault.repeat.everyMs <= 0) return fault;
    const { everyMs, count } = fault.repeat;
    const endMs = Math.max(...roundOf(fault.name, onLoadClock(faults, 0)).map(lastHealMs));
    const restMs = Math.max(0, writtenMs - endMs);
    // The last round keeps its time to recover under load.
    const recoveryMs = Math.min(restMs, Math.max(0, everyMs - fault.healAfterMs));
    const more = Math.floor((wantedMs - recoveryMs - endMs) / everyMs);
    const mayGrow = writtenMs > 0 && restMs < 2 * everyMs - fault.healAfterMs && count > 1;
    const rounds = Math.max(1, count + (mayGrow ? more : Math.min(0, more)));
    // Skipping whole rounds keeps apart the faults that the scenario keeps apart.
    const step = Math.ceil(rounds / ROUNDS_MAX);
    return { ...fault, repeat: { everyMs: everyMs * step, count: Math.ceil(rounds / step) } };
  });
  const [last] = onLoadClock(fitted, 0).sort((one, other) => lastHealMs(other) - lastHealMs(one));
  if (last === undefined || (lastHealMs(last) <= wantedMs && last.atMs < wantedMs)) return fitted;
  const when = `${last.healAfterMs === 0 ? 'starts' : 'ends'} at ${durationLiteral(lastHealMs(last))}`;
  throw new GamedayError(
    'USAGE',
    `--duration ${durationLiteral(wantedMs)} is too short for ${id}: the fault "${last.name}" ${when}. Use a longer duration, or move the faults earlier with --time-scale`,
  );
}

/** Returns a fault with those that follow each of its injections. */
function roundOf(name: string, faults: readonly FaultPlan[]): FaultPlan[] {
  const followers = faults.filter(({ after }) => after?.isEachTime && after.fault === name);
  return [...faults.filter((fault) => fault.name === name), ...followers.flatMap((each) => roundOf(each.name, faults))];
}
