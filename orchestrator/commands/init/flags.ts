/** The flags and help of `init`. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { InitOptions } from '../../init/index.ts';
import { commaSeparated } from '../../model/flag_values.ts';
import type { Cli } from '../cli/flags.ts';
import { examples } from '../cli/help.ts';

function setting(word: string, earlier: InitOptions['set'] = {}): InitOptions['set'] {
  // As for Helm, a comma ends a value, except after a backslash and in a list such as `{a,b}`.
  const pairs = (word.match(/(?:=\{[^}]*\}|\\.|[^,])+/gs) ?? ['']).map((pair) => {
    const [, key, value] = /^([^=]+)=(.*)$/s.exec(pair) ?? [];
    if (key === undefined) throw new InvalidArgumentError('Expected a key and a value, such as metrics.enabled=true.');
    return [key, value!.startsWith('{') ? value : value!.replace(/\\(.)/gs, '$1')];
  });
  return { ...earlier, ...Object.fromEntries(pairs) };
}

export function declareInit(command: Command, cli: Cli): void {
  const each = (file: string, earlier: readonly string[] = []) => [...earlier, file];
  command
    .argument('[directory]', 'Where to create the files (default: here); a new folder gets a template')
    .option('--name <name>', 'Name of the system (default: the directory or example name)')
    .addOption(
      new Option(
        '--from <example>',
        'Copy an example: api, etcd, kafka, nats, postgres, redis, register, shop or valkey-cluster',
      ).conflicts(['compose', 'script', 'rules', 'service', 'command', 'targets', 'loadFrom', 'url', 'writes']),
    )
    .addOption(
      new Option('--compose <file>', 'Compose file; repeat it for overrides (default: search for it)')
        .argParser(each)
        .conflicts(['command', 'targets']),
    )
    .addOption(
      new Option('--chart <path>', 'Helm chart, kustomization or manifests; can be repeated (default: search for it)')
        .argParser((path, earlier?: readonly string[] | false) => each(path, earlier || []))
        .conflicts('from'),
    )
    .option('--no-chart', 'Leave out the chart')
    .addOption(new Option('--values <file>', "Helm's values file; can be repeated").argParser(each).conflicts('from'))
    .addOption(
      new Option('--set <key=value>', 'A value for Helm; can be repeated').argParser(setting).conflicts('from'),
    )
    .option('--script <file>', 'k6 script (default: search for it, or else write one)')
    .addOption(
      new Option(
        '--load-from <source>',
        'Write the script from this file, or from this path of the application',
      ).conflicts(['script', 'url']),
    )
    .addOption(
      new Option('--url <path>', 'Write a script that reads this path; can be repeated')
        .argParser(each)
        .conflicts('script'),
    )
    .addOption(
      new Option('--writes', 'Let the written script change data with --command or --targets').conflicts('script'),
    )
    .option('--no-trial', 'Do not start the system to try the written script')
    .option('--rules <file>', 'Prometheus rule file; can be repeated (default: search for them)', each)
    .addOption(
      new Option('--service <name>', 'Service that takes the load, e.g. api or api:8080').conflicts([
        'command',
        'targets',
      ]),
    )
    .option('--command <command>', "Command that starts a node, e.g. 'node server.mjs'")
    .addOption(
      new Option('--targets <urls>', 'Base URLs of nodes that are already running (comma-separated)')
        .argParser(commaSeparated)
        .conflicts('command'),
    )
    .addHelpText(
      'after',
      examples(
        'gameday init',
        'gameday init my-redis --from redis',
        'gameday init --compose stack.yml --script load.js --rules alerts.yml',
        'gameday init --chart deploy/chart --values deploy/staging.yaml',
        'gameday init --load-from /v3/api-docs',
        "gameday init my-system --command 'node server.mjs'",
        'gameday init my-system --targets http://10.0.0.1:8080,http://10.0.0.2:8080',
      ),
    )
    .action((word: string | undefined, flags: InitOptions) =>
      cli.run(async (context) => (await import('./command.ts')).initCommand(context, word ?? '.', flags)),
    );
}
