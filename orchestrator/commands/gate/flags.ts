/** The command `gate`, its flags and its help. */
import { type Command, Option } from 'commander';
import { integerFrom } from '../../model/flag_values.ts';
import { KUBERNETES_HEADING, kubernetesOptions } from '../../model/kubernetes_options.ts';
import { type Cli, inconclusiveOption, lazyAction, setOption, withSystem } from '../cli/flags.ts';
import { examples, section } from '../cli/help.ts';

export function declareGate(command: Command, cli: Cli): void {
  const results = section('Exit codes', [
    ['0', 'Totals under 15% worse, routes under 25%; or nothing to measure'],
    ['1', 'A figure over its limit twice, more errors, or a newly crossed threshold'],
    ['2', 'Wrong usage'],
    ['3', 'Inconclusive: too much noise, or missing evidence'],
    ['4', "A version did not build, crashed, or failed the script's checks"],
  ]);
  const limit = [
    'A slowdown of exactly 10% fails only now and then, and one of 25% nearly always.',
    'The p99, bytes per response, memory and the time to be ready have wider limits.',
  ].join('\n');
  const gate = command
    .requiredOption(
      '--base <ref or run>',
      'Commit to compare with, an earlier gate or run, or NAME=VALUE of a parameter',
    )
    .option('--head <ref>', 'Commit or NAME=VALUE to judge, or the working tree', 'worktree')
    .option('--all', 'Also measure systems that no changed file affects', false)
    .option('--scenario <name>', 'Use its load and nodes, without faults (default: gate, smoke, or the default one)')
    .option('--build <command>', 'Build command to run in the root of each version')
    .option('--pairs <count>', 'Measure exactly this many pairs (default: 4 to 20)', integerFrom(2))
    .option('--fail-fast', 'Stop after the first system that fails')
    .option('--perf-regression-expected', 'Record a regression, but exit with 0', false)
    .option('--history <file>', 'File for main branch results (default: .gameday/gates/history.ndjson)')
    .option('--remote-write <url>', 'Send main branch results to Prometheus')
    .option('--json', 'Print one JSON document on stdout, and progress on stderr', false)
    .addHelpText(
      'after',
      `${results}\n\n${limit}\n${examples('gameday gate --base main', 'gameday gate --base v1.2.0 --head HEAD --build make', 'gameday gate --base version=17 --head version=18', 'gameday gate --context dev --base image/api=api:1 --head image/api=api:2')}`,
    )
    .action(lazyAction(cli, async () => (await import('./command.ts')).gateCommand));
  const backend = new Option('--backend <name>', 'Where the nodes run (default: from the manifest and scenario)');
  withSystem(gate).addOption(setOption()).addOption(inconclusiveOption());
  gate.addOption(backend.choices(['processes', 'compose', 'kubernetes'])).optionsGroup(KUBERNETES_HEADING);
  for (const option of kubernetesOptions()) gate.addOption(option);
}
