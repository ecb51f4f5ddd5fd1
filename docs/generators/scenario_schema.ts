/** Writes the kinds of faults into the schema of scenarios. The rest of that file is written by hand. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT_ROOT } from '../../orchestrator/inputs/project.ts';
import { FAULT_KINDS, FAULTS } from '../../orchestrator/model/fault_kinds.ts';

export const SCENARIO_SCHEMA = 'scenarios/scenario.schema.json';

export function scenarioSchema(): string {
  const properties = FAULT_KINDS.map((kind) => {
    const { description, takesGroups } = FAULTS[kind];
    const value = kind === 'spike' ? 'factor' : takesGroups ? 'targetOrGroups' : 'target';
    return `"${kind}": ${JSON.stringify({ description, $ref: `#/$defs/${value}` })},\n`;
  });
  const oneOf = FAULT_KINDS.map((kind) => `{ "required": ["${kind}"] }`);
  const unhealed = FAULT_KINDS.filter((kind) => FAULTS[kind].needsNoHeal ?? FAULTS[kind].mayHealAtOnce).map((kind) => ({
    required: [kind],
  }));
  const names = `${FAULT_KINDS.slice(0, -1).join(', ')} or ${FAULT_KINDS.at(-1)}`;
  const input = readFileSync(join(PROJECT_ROOT, SCENARIO_SCHEMA), 'utf8')
    .replace(/"kill": \{.*?(?="direction": \{)/s, () => properties.join(''))
    .replace(/\{ "required": \["kill"\] \}.*?(?=\n *\],)/s, () => oneOf.join(',\n'))
    .replace(
      /(?<="if": )\{\s*"anyOf": \[\s*\{ "required": \["upgrade"\].*?(?=,\s*"else")/s,
      JSON.stringify({ anyOf: [...unhealed, { required: ['one_at_a_time'] }] }),
    )
    .replace(/(?<="exactly one of )kill.*?(?= with its target)/, names);
  const biome = join(PROJECT_ROOT, 'node_modules/.bin/biome');
  return execFileSync(biome, ['format', `--stdin-file-path=${SCENARIO_SCHEMA}`], {
    input,
    cwd: PROJECT_ROOT,
    encoding: 'utf8',
  });
}
