/** Warns of what a user has asked of k6 and will not get. */
import type { LoadPlan } from '../model/scenario.ts';
import { ignoredOptions } from '../programs/k6/k6_environment.ts';
import { splitCores } from '../programs/k6/own_core.ts';

const HOUR_MS = 3_600_000;

export function optionWarnings(
  { hasOwnCore, durationMs, segmentMs, own }: LoadPlan,
  environment: NodeJS.ProcessEnv,
): string[] {
  const warnings: string[] = [];
  if (hasOwnCore && splitCores() === undefined)
    warnings.push('`own_core` needs Linux and two cores: k6 shares the cores with the nodes here');
  if (durationMs > HOUR_MS && segmentMs === undefined)
    warnings.push(
      own === undefined
        ? 'k6 keeps all samples in memory: give a load of over an hour a `segment`, such as `1h`'
        : 'k6 keeps all samples in memory, so it grows with each request until the load ends',
    );
  const names = ignoredOptions(environment);
  const verb = names.length === 1 ? 'is' : 'are';
  if (names.length > 0) warnings.push(`${names.join(', ')} ${verb} not passed to k6: the scenario defines the load`);
  return warnings;
}
