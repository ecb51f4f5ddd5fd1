/** Translates a scenario's `judge` into what it means. Nothing after this reads that field. */
import type { Scenario } from './scenario.ts';

/** Returns the scenario with the settings that its `judge` implies. Applying it twice changes nothing. */
export function withTerms(scenario: Scenario): Scenario {
  const { judge, load, faults } = scenario;
  if (judge === 'recovery') return { ...scenario, load: { ...load, endsAtRecovery: true } };
  if (judge !== 'safety') return scenario;
  return {
    ...scenario,
    ignores: ['threshold', 'script', 'objective', 'recovery'],
    examinesMembers: true,
    faults: faults.map((fault) => ({ ...fault, isRapid: true })),
  };
}
