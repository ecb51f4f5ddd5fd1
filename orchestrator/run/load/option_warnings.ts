/** Warns of what a user has asked of k6 and will not get. */
import type { LoadPlan } from '../../model/index.ts';
import { ignoredOptions, splitCores } from '../../programs/index.ts';

export function optionWarnings({ hasOwnCore }: LoadPlan, environment: NodeJS.ProcessEnv): string[] {
  const warnings: string[] = [];
  if (hasOwnCore && splitCores() === undefined)
    warnings.push('`own_core` needs Linux and two cores: k6 shares the cores with the nodes here');
  const names = ignoredOptions(environment);
  const verb = names.length === 1 ? 'is' : 'are';
  if (names.length > 0)
    warnings.push(`${names.join(', ')} ${verb} not passed to k6: the scenario says what the load is`);
  return warnings;
}
