/** Translates a scenario's `judge` into what it means. Nothing after this reads that field. */
import type { Scenario } from './scenario.ts';

/** It is idempotent. */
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
