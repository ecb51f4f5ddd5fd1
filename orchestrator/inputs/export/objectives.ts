/** Reads the objectives of an export, and checks that they are those which its rules need. */

import { suggestion } from '../../../basics/suggestion.ts';
import { GamedayError } from '../../model/error.ts';
import { type Objective, objectiveMetricName } from '../../model/scenario.ts';
import { parseObjective } from '../../model/units.ts';
import type { Export } from '../rules/export.ts';

export function parseAssignment(text: string): readonly [string, Objective] {
  const [name = '', value = ''] = text.split(/=(.*)/s);
  const objective = parseObjective(value);
  if (!/^[a-z][a-z0-9_]*$/.test(name) || objective === undefined)
    throw new GamedayError(
      'USAGE',
      `--objective ${text}: expected name=value, such as write_p99=50ms, availability=99.9% or throughput=100/s`,
    );
  return [name, objective];
}

const METRIC = /^gameday_objective_(\w+)_(seconds|ratio|per_second)$/;
const UNIT_EXAMPLE = { seconds: '50ms', ratio: '99.9%', per_second: '100/s' } as const;

function parseMetricName(metric: string): { readonly name: string; readonly unit: keyof typeof UNIT_EXAMPLE } {
  const [, name = metric, unit = 'seconds'] = METRIC.exec(metric) ?? [];
  return { name, unit: unit as keyof typeof UNIT_EXAMPLE };
}

export function refuseUnknown(given: readonly (readonly [string, Objective])[], { objectives }: Export): void {
  const known = [...objectives].map(parseMetricName);
  for (const [name, objective] of given) {
    if (objectives.has(objectiveMetricName(name, objective))) continue;
    const other = known.find((one) => one.name === name);
    if (other !== undefined)
      throw new GamedayError(
        'USAGE',
        `the objective ${name} has another unit: write it like ${name}=${UNIT_EXAMPLE[other.unit]}`,
      );
    const names = known.map((one) => one.name);
    throw new GamedayError(
      'USAGE',
      `unknown objective "${name}": ${names.length === 0 ? 'the rules of this system have none' : `expected ${names.join(', ')}`}${suggestion(name, names)}`,
    );
  }
}

export function refuseMissing({ missing }: Export): void {
  if (missing.size === 0) return;
  const parts = [...missing].map(([metric, rules]) => {
    const { name, unit } = parseMetricName(metric);
    return `${rules.join(', ')} ${rules.length === 1 ? 'needs' : 'need'} the objective ${name}: --objective ${name}=${UNIT_EXAMPLE[unit]}`;
  });
  throw new GamedayError('USAGE', `${parts.join('; ')}, or --scenario with one that has it`);
}
