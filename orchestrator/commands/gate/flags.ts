/** The command `gate`, its flags and its help. */
import type { Command } from 'commander';
import { integerFrom } from '../../model/flag_values.ts';
import { type Cli, inconclusiveOption, lazyAction, setOption, withSystem } from '../cli/flags.ts';
import { examples, section } from '../cli/help.ts';

export function declareGate(command: Command, cli: Cli): void {
  const results = section('Exit codes', [
    ['0', 'Less than 15% worse with 95% confidence, or nothing to measure'],
    ['1', 'At least 10% worse, confirmed by a repeat'],
    ['2', 'Wrong usage'],
    ['3', 'Inconclusive: a busy machine, or missing evidence'],
    ['4', 'A version did not build, crashed, or gave wrong answers'],
  ]);
  const gate = command
    .requiredOption('--base <ref or run>', 'Commit to compare with, or the id or folder of an earlier gate or run')
    .option('--head <ref>', 'Commit to judge, or the files as they are', 'worktree')
    .option('--all', 'Also measure systems that no changed file reaches', false)
    .option('--scenario <name>', 'Take the load script and the nodes from it (default: gate, or else smoke)')
    .option('--build <command>', 'Run this in the root of each version first')
    .option('--pairs <count>', 'Measure exactly this many pairs (default: 4 to 10)', integerFrom(2))
    .option('--fail-fast', 'Measure no further system after one has failed')
    .option('--perf-regression-expected', 'Record a regression, but exit with 0', false)
    .option('--history <file>', 'Where results of the main branch are kept (default: .gameday/gates/history.ndjson)')
    .option('--remote-write <url>', 'Send results of the main branch to a Prometheus')
    .option('--json', 'Print one JSON document on stdout, and progress on stderr', false)
    .addHelpText(
      'after',
      `${results}\n${examples('gameday gate --base main', 'gameday gate --base v1.2.0 --head HEAD --build make')}`,
    )
    .action(lazyAction(cli, async () => (await import('./command.ts')).gateCommand));
  withSystem(gate).addOption(setOption()).addOption(inconclusiveOption());
}
