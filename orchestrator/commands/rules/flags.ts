/** The flags and help of `rules`. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { duration, integerFrom } from '../../model/flag_values.ts';
import { durationLiteral } from '../../model/units.ts';
import { type Cli, withSystem } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';
import type { ExportFlags } from './command.ts';

export function declareRules(command: Command, cli: Cli): void {
  const several = (text: string, before: readonly string[]) => [...before, text];
  const exporting = command
    .command('export')
    .description('Write the alert rules of a system for a production Prometheus')
    .addOption(
      new Option('--format <format>', 'Prometheus rule file, or PrometheusRule for the Prometheus Operator')
        .choices(['prometheus', 'prometheusrule'])
        .makeOptionMandatory(),
    );
  withSystem(exporting)
    .option('--scenario <scenario>', 'Use the objectives of this scenario, and its system unless --system is given')
    .option('--objective <name=value>', 'Set an objective, e.g. write_p99=50ms; may be repeated', several, [])
    .addOption(
      new Option('--scrape-interval <duration>', 'How often your Prometheus scrapes the nodes; rules are fitted to it')
        .argParser(scrapeInterval)
        .default(SCRAPE_INTERVAL_MS, durationLiteral(SCRAPE_INTERVAL_MS)),
    )
    .option('--job <name>', 'Label `job` of the nodes in your Prometheus (default: as in a run)', jobName)
    .option('--nodes <count>', 'Number of targets that the job must have (default: as in the last day)', integerFrom(1))
    .option('--runbook-base <url>', 'Base URL for runbook links: your repository', linkBase)
    .option('--dashboard-base <url>', 'Base URL for dashboard links: your Grafana', linkBase)
    .option('--name <name>', 'Name of the PrometheusRule (default: gameday-<system>)')
    .option('--label <key=value>', 'Label of the PrometheusRule, e.g. release=prometheus; may be repeated', several, [])
    .option('--output <file>', 'Write to this file instead of stdout')
    .addHelpText(
      'after',
      examples(
        'gameday rules export --format prometheus --system kv \\\n    --objective write_p99=50ms',
        'gameday rules export --format prometheusrule --scenario kv/leader-kill \\\n    --scrape-interval 30s',
      ),
    )
    .action((flags: ExportFlags, command: Command) => {
      const isIntervalGiven = command.getOptionValueSource('scrapeInterval') !== 'default';
      return cli.run(async (context) =>
        (await import('./command.ts')).exportCommand(context, { ...flags, isIntervalGiven }),
      );
    });
}

/** The interval in the example configuration of Prometheus. */
const SCRAPE_INTERVAL_MS = 15_000;

/** A sample counts for five minutes. With a longer interval, one lost scrape leaves a gap. */
const SCRAPE_INTERVAL_MS_MAX = 120_000;

function scrapeInterval(text: string): number {
  const ms = duration(text);
  if (ms % 1000 !== 0 || ms > SCRAPE_INTERVAL_MS_MAX)
    throw new InvalidArgumentError(`Expected whole seconds, from 1s to ${durationLiteral(SCRAPE_INTERVAL_MS_MAX)}.`);
  return ms;
}

function jobName(text: string): string {
  if (!/^[^\p{Cc}"'`\\{}]+$/u.test(text)) throw new InvalidArgumentError('Expected a name such as kv-prod.');
  return text;
}

/** Adds the slash that a path needs before it. A base may also be a template or a path, or end inside a query. */
function linkBase(text: string): string {
  const isUrl = /^[a-z]+:\/\/\S+$/i.test(text);
  return isUrl && !/[/=?#}]$/.test(text) ? `${text}/` : text;
}
