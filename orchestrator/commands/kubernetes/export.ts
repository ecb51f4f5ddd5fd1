/** `kubernetes export`: writes a scenario as objects of k6-operator and Chaos Mesh, for nodes that are already deployed. */

import { randomInt } from 'node:crypto';
import { listText } from '../../../basics/list_text.ts';
import { BackendChoice } from '../../backends/choice.ts';
import { kubernetes } from '../../backends/kubernetes/backend.ts';
import { testRun } from '../../backends/kubernetes/experiment/test_run.ts';
import { workflow } from '../../backends/kubernetes/experiment/workflow.ts';
import { yamlOf } from '../../backends/kubernetes/yaml_of.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { Scenario } from '../../model/scenario.ts';
import { parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import { hostOf } from '../cli/backend_choice.ts';
import { type Context, note, print, programName } from '../cli/context.ts';

export interface KubernetesExportFlags {
  readonly ci: boolean;
  readonly nodes?: number;
  readonly hostNodes?: number;
  readonly seed?: number;
  readonly namespace: string;
  readonly image?: string;
  readonly loadPods: number;
  readonly prometheus: string;
}

export async function kubernetesExportCommand(
  context: Context,
  word: string,
  flags: KubernetesExportFlags,
): Promise<ExitCode> {
  const entries = context.catalogue.find([word], context.workingDirectory);
  if (entries.length !== 1) throw new GamedayError('USAGE', `${word} stands for ${entries.length} scenarios: name one`);
  const { ci, nodes, hostNodes, namespace, seed = randomInt(2 ** 31), image = process.env.GAMEDAY_IMAGE } = flags;
  if (!image) throw new GamedayError('USAGE', 'name the image of deploy/Dockerfile with --image or GAMEDAY_IMAGE');
  const prometheus = parseEndpoint(flags.prometheus, '--prometheus', 'GAMEDAY_PROMETHEUS', {});
  if (prometheus.credentials !== null)
    throw new GamedayError(
      'USAGE',
      '--prometheus: leave the password out, since everybody who may read the TestRun would see it',
    );
  const choice = new BackendChoice({ backend: kubernetes.name }, hostOf(context));
  const loader = scenarioLoader(context.root, choice.systems(context.systems));
  const loaded = await loader.load(entries[0]!.file, choice.scenarioOptions({ ci, timeScale: 1, nodes, hostNodes }));
  const { id, faults, load } = loaded.scenario;
  if (load.segmentMs !== undefined)
    throw new GamedayError(
      'USAGE',
      `${id} is a chain of k6 processes, and a TestRun is one: shorten the load to one \`segment\`, or use \`gameday run --backend kubernetes\``,
    );
  const name = `${id
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 30)}-${seed}`;
  const objects = [
    testRun(loaded, { name, namespace, image, seed, pods: flags.loadPods, prometheus }),
    ...(faults.length === 0 ? [] : [await workflow(loaded, { name, namespace, seed })]),
  ];
  print(context, yamlOf(objects).trimEnd());
  for (const line of remarks(loaded.scenario, programName(context))) note(context, line);
  return EXIT.pass;
}

/** Lists the parts of the scenario that the export leaves out or changes. */
function remarks({ system, load, faults }: Scenario, program: string): string[] {
  const stopped = faults.filter(({ kind }) => kind === 'kill' || kind === 'restart').map(({ name }) => `"${name}"`);
  const lines = [
    `left out the criteria, the alert rules and k6's thresholds, so nothing judges this load: \`${program} rules export --system ${system}\` writes the rules`,
  ];
  if (load.history) lines.push('left out the history and its checkers: pods have no common clock');
  if (stopped.length > 0)
    lines.push(`exported ${listText(stopped)} as \`pod-failure\`, which is the same for \`kill\` and \`restart\``);
  return lines;
}
