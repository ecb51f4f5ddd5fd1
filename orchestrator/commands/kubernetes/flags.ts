/** The command `kubernetes` and the flags of a run on Kubernetes, with their help. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { duration, integerFrom } from '../../backends/flag_values.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import type { Context } from '../cli/context.ts';
import { examples } from '../cli/help.ts';
import type { KubernetesExportFlags } from './export.ts';

export interface KubernetesFlags {
  readonly context?: string;
  readonly namespace?: string;
  readonly image?: string;
  readonly overlay?: string;
  /** Milliseconds. */
  readonly startTimeout?: number;
}

const IMAGE = ['--image <image>', 'Image of deploy/Dockerfile (default: $GAMEDAY_IMAGE)'] as const;

export function withKubernetes(command: Command): Command {
  return command
    .optionsGroup('On Kubernetes:')
    .option('--context <name>', 'Context of kubectl; the current one is never used')
    .addOption(namespaceOption('Namespace, which must be empty (default: a new one)'))
    .option(...IMAGE)
    .option(
      '--overlay <folder>',
      'Kustomization to deploy: a folder, or 150, 1k, 5k, 10k (default: by system and size)',
    )
    .option('--start-timeout <time>', 'How long to wait for machines and pods (default: 15m)', duration);
}

/** Those that were given, as they are typed. */
export function kubernetesWords({
  context,
  namespace,
  image,
  overlay,
  startTimeout,
}: KubernetesFlags): [flag: string, value: string][] {
  const all = { context, namespace, image, overlay, 'start-timeout': startTimeout && `${startTimeout / 1000}s` };
  return Object.entries(all).flatMap(([flag, value]) => (value === undefined ? [] : [[`--${flag}`, String(value)]]));
}

export function addKubernetesCommand(program: Command, context: Context, done: (code: ExitCode) => void): void {
  program
    .command('kubernetes')
    .description('Export a scenario for k6-operator and Chaos Mesh')
    .command('export')
    .description("Print a scenario's load as a TestRun, and its faults as a Workflow")
    .argument('<scenario>', 'Name, id or file of a scenario')
    .option('--ci', "Use the scenario's smaller and shorter version for CI", false)
    .option('--nodes <count>', 'Number of nodes (default: as in the scenario)', integerFrom(1))
    .option('--host-nodes <count>', 'Number of nodes in each pod', integerFrom(1))
    .option('--seed <number>', 'Seed of the load and of the faults (default: a new one)', integerFrom(0))
    .addOption(namespaceOption('Namespace of the nodes').default('gameday'))
    .option(...IMAGE)
    .option('--load-pods <count>', 'Number of k6 pods that share the load', integerFrom(1), 2)
    .option('--prometheus <url>', 'Prometheus that k6 writes to', 'http://prometheus-operated.monitoring:9090')
    .addHelpText('after', examples('gameday kubernetes export avalanche/scale/CT-004 > experiment.yaml'))
    .action(async (word: string, flags: KubernetesExportFlags) =>
      done(await (await import('./export.ts')).kubernetesExportCommand(context, word, flags)),
    );
}

function namespaceOption(description: string): Option {
  return new Option('--namespace <name>', description).argParser((text) => {
    if (/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(text)) return text;
    throw new InvalidArgumentError('Expected at most 63 lower-case letters, digits and dashes.');
  });
}
