/** The command `kubernetes`, with its flags and help. */

import type { Command } from 'commander';
import { integerFrom } from '../../model/flag_values.ts';
import { imageOption, namespaceOption } from '../../model/kubernetes_options.ts';
import { type Cli, lazyAction } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';

export function declareKubernetes(command: Command, cli: Cli): void {
  command
    .command('export')
    .description("Print a scenario's load as a TestRun, and its faults as a Workflow")
    .argument('<scenario>', 'Name, id or file of a scenario')
    .option('--ci', "Use the scenario's smaller and shorter version for CI", false)
    .option('--nodes <count>', 'Number of nodes (default: as in the scenario)', integerFrom(1))
    .option('--host-nodes <count>', 'Number of nodes in each pod', integerFrom(1))
    .option('--seed <number>', 'Seed of the load and of the faults (default: a new one)', integerFrom(0))
    .addOption(namespaceOption('Namespace of the nodes').default('gameday'))
    .addOption(imageOption())
    .option('--load-pods <count>', 'Number of k6 pods that share the load', integerFrom(1), 2)
    .option('--prometheus <url>', 'Prometheus that k6 writes to', 'http://prometheus-operated.monitoring:9090')
    .addHelpText('after', examples('gameday kubernetes export avalanche/scale/CT-004 > experiment.yaml'))
    .action(lazyAction(cli, async () => (await import('./export.ts')).kubernetesExportCommand));
}
