/** The flags and help of `open`, `recheck` and `report`. */
import { type Command, Option } from 'commander';
import { integerFrom } from '../../model/flag_values.ts';
import { type Cli, inconclusiveOption, JSON_ONLY, lazyAction, RUN } from '../cli/flags.ts';
import { EXIT_CODES, examples } from '../cli/help.ts';

export function declareOpen(command: Command, cli: Cli): void {
  command
    .argument('[run]', RUN)
    .option('--port <port>', 'Port of the history and the reports (default: any free port)', integerFrom(1, 65_535))
    .action(lazyAction(cli, async () => (await import('./open.ts')).openCommand));
}

export function declareRecheck(command: Command, cli: Cli): void {
  command
    .argument('[run]', RUN)
    .addOption(
      new Option(
        '--rules <which>',
        "Alert rules to judge by: the run's own, or the current ones (leaves the stored run unchanged)",
      )
        .choices(['run', 'current'])
        .default('run'),
    )
    .option('--system <name or path>', 'Manifest whose own checkers run again (default: system.ts in this folder)')
    .option('--json', JSON_ONLY, false)
    .addOption(inconclusiveOption())
    .addHelpText('after', EXIT_CODES)
    .action(lazyAction(cli, async () => (await import('./recheck.ts')).recheckCommand));
}

export function declareReport(command: Command, cli: Cli): void {
  command
    .argument('[run]', RUN)
    .option(
      '--against <run>',
      'Compare with this run, also a pruned one: verdict, figures, routes, members and settings',
    )
    .addOption(
      new Option(
        '--bundle <path>',
        "Write the finding for the system's maintainers, without secrets: a folder, .zip or .tar.gz",
      ).conflicts(['against', 'json']),
    )
    .option('--with-data', "With --bundle: add the nodes' data, in which no secret is masked")
    .option('--json', 'With --against: print JSON', false)
    .addHelpText(
      'after',
      examples(
        'gameday report',
        'gameday report --bundle finding.zip',
        'gameday report 20260304T03 --against 20260303T03',
      ),
    )
    .action(lazyAction(cli, async () => (await import('./report.ts')).reportCommand));
}
