/** `kubernetes export`: writes a scenario as objects of k6-operator and Chaos Mesh, for nodes that are already deployed. */

import { randomInt } from 'node:crypto';
import { BackendChoice, exportExperiment, kubernetes } from '../../backends/index.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import { hostOf } from '../cli/backend_choice.ts';
import { type Context, note, printExport } from '../cli/context.ts';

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
  if (entries.length !== 1) throw new GamedayError('USAGE', `${word} matches ${entries.length} scenarios: name one`);
  const { ci, nodes, hostNodes, namespace, seed = randomInt(2 ** 31), image = process.env.GAMEDAY_IMAGE } = flags;
  if (!image)
    throw new GamedayError('USAGE', 'name the image built from deploy/Dockerfile with --image or GAMEDAY_IMAGE');
  const prometheus = parseEndpoint(flags.prometheus, '--prometheus', 'GAMEDAY_PROMETHEUS', {});
  if (prometheus.credentials !== null)
    throw new GamedayError(
      'USAGE',
      '--prometheus: leave the password out, since anyone who can read the TestRun would see it',
    );
  const choice = new BackendChoice({ backend: kubernetes.name }, hostOf(context));
  const loader = scenarioLoader(context.root, choice.systems(context.systems));
  const loaded = await loader.load(entries[0]!.file, choice.scenarioOptions({ ci, timeScale: 1, nodes, hostNodes }));
  const { text, remarks } = await exportExperiment(loaded, {
    namespace,
    image,
    seed,
    pods: flags.loadPods,
    prometheus,
  });
  printExport(context, text.trimEnd());
  for (const line of remarks) note(context, line);
  return EXIT.pass;
}
