/** Writes a scenario as objects of k6-operator and Chaos Mesh, for nodes that are already deployed. */
import { listText } from '../../../../basics/list_text.ts';
import { yamlOf } from '../../../files/kubernetes_yaml.ts';
import type { LoadedScenario } from '../../../inputs/scenario/load.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { type TestRunOptions, testRun } from './test_run.ts';
import { workflow } from './workflow.ts';

/** Returns the YAML, and remarks on what it leaves out. Throws USAGE for a scenario that cannot be exported. */
export async function exportExperiment(
  loaded: LoadedScenario,
  options: Omit<TestRunOptions, 'name'>,
): Promise<{ readonly text: string; readonly remarks: readonly string[] }> {
  const { namespace, seed } = options;
  const { id, faults, load } = loaded.scenario;
  if (load.segmentMs !== undefined)
    throw new GamedayError(
      'USAGE',
      `${id} needs several k6 processes in sequence, but a TestRun has only one: shorten the load to one \`segment\`, or use \`gameday run --backend kubernetes\``,
    );
  const name = `${id
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 30)}-${seed}`;
  const objects = [
    testRun(loaded, { ...options, name }),
    ...(faults.length === 0 ? [] : [await workflow(loaded, { name, namespace, seed })]),
  ];
  return { text: yamlOf(objects), remarks: remarks(loaded.scenario) };
}

/** Lists the parts of the scenario that the export leaves out or changes. */
function remarks({ system, load, faults }: Scenario): string[] {
  const stopped = faults.filter(({ kind }) => kind === 'kill' || kind === 'restart').map(({ name }) => `"${name}"`);
  const lines = [
    `left out the criteria, the alert rules and k6's thresholds, so nothing judges this load: \`gameday rules export --system ${system}\` writes the rules`,
  ];
  if (load.own?.parts ?? load.own?.scenarios)
    lines.push("left out the scenario's rate, length and profile: the script keeps its own executors");
  if (load.history) lines.push('left out the history and its checkers: pods have no common clock');
  if (stopped.length > 0)
    lines.push(`exported ${listText(stopped)} as \`pod-failure\`, which is the same for \`kill\` and \`restart\``);
  return lines;
}
