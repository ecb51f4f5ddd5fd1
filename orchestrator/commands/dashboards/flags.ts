/** The flags and help of `dashboards`. */
import { type Command, Option } from 'commander';
import { type Cli, lazyAction, withSystem } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';

export function declareDashboards(command: Command, cli: Cli): void {
  const several = (text: string, before: readonly string[]) => [...before, text];
  const exporting = command.command('export');
  withSystem(exporting)
    .description('Write the dashboards of a system, without any data source')
    .addOption(
      new Option('--format <format>', "JSON files, or ConfigMaps for the Grafana Helm chart's sidecar")
        .choices(['files', 'configmaps'])
        .default('files'),
    )
    .option('--output <path>', 'Folder for the files, or file for the ConfigMaps instead of stdout')
    .option('--datasource <uid>', 'Prometheus data source that the dashboards open with')
    .option(
      '--label <key=value>',
      'Label of the ConfigMaps instead of grafana_dashboard=1; may be repeated',
      several,
      [],
    )
    .addHelpText(
      'after',
      examples(
        'gameday dashboards export --system kv --output dashboards',
        'gameday dashboards export --format configmaps --datasource prometheus',
      ),
    )
    .action(lazyAction(cli, async () => (await import('./command.ts')).exportCommand));
}
