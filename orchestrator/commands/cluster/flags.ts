/** The flags and help of `up`, `down` and `status`. */
import type { Command } from 'commander';
import { integerFrom } from '../../model/flag_values.ts';
import { AS_JSON, type Cli, HOST_NODES, lazyAction, setOption, withSystem } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';
import type { SystemFlags } from '../cli/system_choice.ts';

export function declareUp(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'Name of the system')
    .option('--nodes <count>', 'Number of nodes (default: depends on the system)', integerFrom(1))
    .option('--host-nodes <count>', HOST_NODES, integerFrom(1))
    .addOption(setOption())
    .option('--port <port>', 'First port of node 0; all other ports move with it', integerFrom(1))
    .option('--links', 'Put a proxy between the nodes, to allow network faults', false)
    .option('--faults', 'Enable the fault endpoints of the nodes, to allow disk, clock and message faults', false)
    .option('--observe', 'Also start Grafana, a live page, Prometheus, Alertmanager and tracing', false)
    .option('--replace <node>', 'Replace this damaged node of a running cluster with an empty one', integerFrom(0))
    .addHelpText('after', examples('gameday up kv', 'gameday up kv --port 18080', 'curl http://127.0.0.1:18080/status'))
    .action(lazyAction(cli, async () => (await import('./up.ts')).upCommand));
}

export function declareDown(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'Name of the system')
    .option('--all', 'Stop all clusters, and remove the processes, disks, containers and pods of killed runs', false)
    .option('--delete-data', 'Also delete the data of the nodes', false)
    .action(lazyAction(cli, async () => (await import('./down.ts')).downCommand));
}

export function declareStatus(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'Name of the system (default: all)')
    .option('--json', AS_JSON, false)
    .action((system: string | undefined, flags: SystemFlags & { json: boolean }) =>
      cli.run(async (context) => (await import('./status.ts')).statusCommand(context, system ?? flags.system, flags)),
    );
}
