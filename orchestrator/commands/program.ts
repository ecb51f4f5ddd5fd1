/** The commands, their flags and their help. */
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { integerFrom, share } from '../backends/flag_values.ts';
import { withPrometheus } from '../backends/prometheus/flags.ts';
import type { ExitCode } from '../model/exit_code.ts';
import { addPlanCommand } from './avalanche/plan/flags.ts';
import { addScaleCommand, withSimulator } from './avalanche/scale/flags.ts';
import { type BenchFlags, benchCommand, HAS_BENCHMARKS } from './bench.ts';
import { type Context, pathWord } from './cli/context.ts';
import { EXIT_CODES, examples, HELP_COMMAND, pointToOwnHelp, section, withHelp } from './cli/help.ts';
import type { SystemFlags } from './cli/system_choice.ts';
import { type DownFlags, downCommand, statusCommand, type UpFlags, upCommand } from './cluster/command.ts';
import { verifyStandingCommand } from './cluster/verify.ts';
import { completionCommand, SHELLS } from './completion.ts';
import { doctorCommand } from './doctor.ts';
import { type DrillFlags, drillCommand } from './drill/command.ts';
import { explainCommand } from './explain.ts';
import {
  type FaultFlags,
  faultHealCommand,
  faultInjectCommand,
  faultListCommand,
  type InjectFlags,
} from './fault/command.ts';
import { faultOptions } from './fault/flags.ts';
import { addGateCommand } from './gate/flags.ts';
import { type InitFlags, initCommand } from './init.ts';
import { addKubernetesCommand, withKubernetes } from './kubernetes/flags.ts';
import { intervalOption } from './kv/options.ts';
import { bombarderCommand } from './kv/program.ts';
import { addRulesCommand, exportCommand } from './rules/command.ts';
import { type RunFlags, runCommand, startCommand } from './run/command.ts';
import { type ResumeFlags, resumeCommand } from './run/resume.ts';
import { openCommand, type RecheckFlags, type ReportFlags, recheckCommand, reportCommand } from './runs/command.ts';
import { listRunsCommand } from './runs/list.ts';
import { checkCommand, listCommand, type ScenarioFlags } from './scenarios.ts';
import { type ScriptFlags, scriptCommand } from './script.ts';
import { addSimulationCommand } from './simulate/flags.ts';
import { watchCommand } from './watch/command.ts';

const ENVIRONMENT = section('Environment variables', [
  ['GAMEDAY_DIRECTORY', 'Where runs and clusters are stored, instead of .gameday'],
  ['GAMEDAY_MIRROR', 'Mirror of https://github.com to download tools from'],
  ['GAMEDAY_K6', 'k6 binary to use; also GAMEDAY_PROMETHEUS and others,'],
  ['', 'see "gameday doctor"'],
  ['HTTPS_PROXY', 'Proxy for downloads'],
  ['NO_COLOR', 'Print without colours'],
]);

const CREDENTIALS = section('Environment variables', [
  ['GAMEDAY_PROMETHEUS_TOKEN', 'Token for --prometheus; or _USER and _PASSWORD'],
  ['GAMEDAY_REMOTE_WRITE_TOKEN', 'The same for --remote-write'],
]);

/** Headings of `gameday --help`, in its order. */
const GROUP = {
  start: 'Start here:',
  scenarios: 'Scenarios:',
  clusters: 'Clusters:',
  reports: 'Reports:',
  more: 'More:',
} as const;

/** `done` receives the exit code of the command that ran. */
export function createProgram(
  context: Context,
  version: string,
  done: (code: ExitCode) => void,
  environment: NodeJS.ProcessEnv = {},
): Command {
  const program = withHelp(new Command('gameday'), context)
    .description(
      'Put a system under load, break it on purpose, and let Prometheus alert rules decide whether it passed.',
    )
    .version(version, '-V, --version', 'Show the version')
    .addHelpText(
      'after',
      [
        ENVIRONMENT,
        EXIT_CODES,
        examples('gameday start', 'gameday run kv/leader-kill', 'gameday run kv --ci', 'gameday open'),
        `\nManual: ${pathWord(context, join(context.root, 'README.md'))}`,
      ].join('\n'),
    );
  program.commandsGroup(GROUP.start);
  addStartCommand(program, context, done);
  addInitCommand(program, context, done);
  addDoctorCommand(program, context, done);
  program.commandsGroup(GROUP.scenarios);
  addRunCommand(program, context, done);
  addScenarioCommands(program, context, done);
  addAlertCommands(program, context, done);
  addSimulationCommand(program, context, done);
  addScaleCommand(program, context, done);
  addPlanCommand(program, context, done);
  withSystem(addGateCommand(program, context, done)).addOption(inconclusiveOption());
  program.commandsGroup(GROUP.clusters);
  addClusterCommands(program, context, done);
  addFaultCommands(program, context, done);
  program.commandsGroup(GROUP.reports);
  addRecordCommands(program, context, done);
  program.commandsGroup(GROUP.more);
  addRulesCommand(program, async (flags) => done(await exportCommand(context, flags)));
  addKubernetesCommand(program, context, done);
  addMachineCommands(program, context, done);
  program.addCommand(bombarderCommand(context, done, environment));
  // Again, for its group.
  program.helpCommand(...HELP_COMMAND);
  pointToOwnHelp(program, context);
  return program;
}

type Done = (code: ExitCode) => void;

function addStartCommand(program: Command, context: Context, done: Done): void {
  withKubernetes(withRunFlags(program.command('start').argument('[system]', 'System to run, or "all"')))
    .description('Run a first scenario: start a cluster, break it, get a verdict')
    .addHelpText('after', `${EXIT_CODES}\n${examples('gameday start', 'gameday start counter', 'gameday start all')}`)
    .action(async (system: string | undefined, flags: RunFlags) => done(await startCommand(context, system, flags)));
}

function addRunCommand(program: Command, context: Context, done: Done): void {
  const run = program
    .command('run')
    .argument('[scenario...]', 'Name, id or file of a scenario, a folder such as kv, or "all"');
  withKubernetes(withSimulator(withPrometheus(withRunFlags(run))))
    .description('Run scenarios, judge them and write reports')
    .addHelpText(
      'after',
      [
        CREDENTIALS,
        EXIT_CODES,
        examples(
          'gameday run kv/leader-kill',
          'gameday run kv --ci --json > result.json',
          'gameday run scenarios/kv/smoke.yaml --nodes 5',
          'gameday run kv/leader-kill --backend kubernetes --context my-cluster',
          'gameday run --system ./my-system/system.ts storm',
        ),
      ].join('\n'),
    )
    .action(async (words: string[], flags: RunFlags) => done(await runCommand(context, words, flags)));
  program
    .command('resume')
    .description('Continue a run after Gameday was killed')
    .argument('[run]', RUN)
    .option('--json', JSON_ONLY, false)
    .addOption(inconclusiveOption())
    .addHelpText('after', EXIT_CODES)
    .action(async (run: string | undefined, flags: ResumeFlags) => done(await resumeCommand(context, run, flags)));
}

function withSystem(command: Command): Command {
  return command.option('--system <name or path>', 'System to use: its name, or the path of its manifest');
}

function withTargets(command: Command): Command {
  return withSystem(command).option(
    '--targets <urls>',
    'Use nodes that are already running, at these base URLs (comma-separated)',
    urls,
  );
}

const HOST_NODES = 'Number of nodes in each process, for systems that can host several';
const SEED = 'Repeat the random choices of an earlier run';
const JSON_ONLY = 'Print one JSON document on stdout, and progress on stderr';
const RUN = 'Id of a run, the start of one, or a directory (default: the last run)';
const AS_JSON = 'Print JSON';

function withRunFlags(command: Command): Command {
  return withTargets(command)
    .addOption(
      new Option(
        '--backend <where>',
        'Run nodes as processes, in the containers of docker-compose.scale-test.yml, as pods, or in virtual time',
      )
        .choices(['processes', 'compose', 'kubernetes', 'simulator'])
        .default('processes'),
    )
    .option('--ci', "Use the scenario's smaller and shorter version for CI", false)
    .option('--nodes <count>', 'Number of nodes (default: as in the scenario)', integerFrom(1))
    .option('--host-nodes <count>', HOST_NODES, integerFrom(1))
    .option('--seed <number>', SEED, integerFrom(0))
    .addOption(
      new Option('--time-scale <factor>', 'Shorten the schedule, but not the objectives: 0.5 takes half the time')
        .argParser(factor)
        .default(1),
    )
    .option(
      '--traces <share>',
      'Share of the operations to trace, such as 1%; 0 for none (default: five a second)',
      share,
    )
    .option('--json', JSON_ONLY, false)
    .option('--keep', 'Never delete this run; without it, only the last 30 runs are kept', false)
    .addOption(inconclusiveOption());
}

function inconclusiveOption(): Option {
  return new Option('--inconclusive <how>', 'With "warn", an inconclusive run exits with 0')
    .choices(['fail', 'warn'])
    .default('fail');
}

function addScenarioCommands(program: Command, context: Context, done: Done): void {
  withSystem(program.command('list'))
    .description('List scenarios, or with --runs what was run')
    .option('--runs', 'List runs: when, how long, and what came out', false)
    .option('--json', AS_JSON, false)
    .action(async (flags: ScenarioFlags & { readonly runs: boolean }) =>
      done(await (flags.runs ? listRunsCommand : listCommand)(context, flags)),
    );
  withTargets(program.command('check'))
    .description('Find mistakes in scenarios and manifests without running them')
    .argument('[scenario...]', 'As for "gameday run" (default: all)')
    .option('--json', AS_JSON, false)
    .addHelpText(
      'after',
      examples(
        'gameday check',
        'gameday check scenarios/kv/leader-kill.yaml',
        'gameday check --system ./my-system/system.ts',
      ),
    )
    .action(async (words: string[], flags: ScenarioFlags) => done(await checkCommand(context, words, flags)));
}

function addInitCommand(program: Command, context: Context, done: Done): void {
  program
    .command('init')
    .description('Create the files to test your own system; overwrites nothing')
    .argument('[directory]', 'Where to create them (default: here)')
    .option('--name <name>', 'Name of the system (default: that of the directory)')
    .option('--command <command>', "Command that starts a node, e.g. 'node server.mjs'")
    .addOption(
      new Option('--targets <urls>', 'Base URLs of nodes that are already running (comma-separated)')
        .argParser(urls)
        .conflicts('command'),
    )
    .addHelpText(
      'after',
      examples(
        "gameday init my-system --command 'node server.mjs'",
        'gameday init my-system --targets http://10.0.0.1:8080,http://10.0.0.2:8080',
      ),
    )
    .action((directory: string | undefined, flags: InitFlags) => done(initCommand(context, directory ?? '.', flags)));
}

function addAlertCommands(program: Command, context: Context, done: Done): void {
  withTargets(program.command('drill'))
    .description('Prove that alerts fire under their fault, and only then')
    .argument('[alert...]', 'Names of alerts')
    .option('--all', 'Drill every alert', false)
    .option('--list', 'List alerts with the fault that makes them fire, and run nothing', false)
    .option('--no-healthy', 'Skip the run without a fault')
    .option('--page', 'Send the alerts through Alertmanager to this terminal; nobody else is notified', false)
    .addOption(
      new Option('--routes <file>', 'Like --page, with your own Alertmanager configuration').implies({ page: true }),
    )
    .option('--seed <number>', SEED, integerFrom(0))
    .option('--json', JSON_ONLY, false)
    .option('--keep', 'Never delete these runs', false)
    .addHelpText(
      'after',
      `${EXIT_CODES}\n${examples('gameday drill KvNoLeader', 'gameday drill KvNoLeader --page', 'gameday drill --all', 'gameday drill --list')}`,
    )
    .action(async (alerts: string[], flags: DrillFlags) => done(await drillCommand(context, alerts, flags)));
  withSystem(program.command('explain'))
    .description("Show an alert's rule, runbook, last drill and current state")
    .argument('<alert>', 'Name of the alert')
    .option('--json', AS_JSON, false)
    .addHelpText('after', examples('gameday explain KvNoLeader'))
    .action(async (alert: string, flags: SystemFlags & { json: boolean }) =>
      done(await explainCommand(context, alert, flags)),
    );
}

const SYSTEM = 'Name of the system';
const SYSTEM_UP = 'Name of the system (default: the one that is running)';

function addClusterCommands(program: Command, context: Context, done: Done): void {
  withSystem(program.command('up'))
    .description('Start a cluster and leave it running')
    .argument('[system]', SYSTEM)
    .option('--nodes <count>', 'Number of nodes (default: depends on the system)', integerFrom(1))
    .option('--host-nodes <count>', HOST_NODES, integerFrom(1))
    .option('--port <port>', 'First port of node 0; all other ports move with it', integerFrom(1))
    .option('--links', 'Put a proxy between the nodes, to allow network faults', false)
    .option('--faults', 'Enable the fault endpoints of the nodes, to allow disk, clock and message faults', false)
    .option('--observe', 'Also start Prometheus, Alertmanager, the OpenTelemetry collector and Jaeger', false)
    .option('--replace <node>', 'In a running cluster, put an empty node in place of this damaged one', integerFrom(0))
    .addHelpText('after', examples('gameday up kv', 'gameday up kv --port 18080', 'curl http://127.0.0.1:18080/status'))
    .action(async (system: string | undefined, flags: UpFlags) => done(await upCommand(context, system, flags)));
  withSystem(program.command('down'))
    .description('Stop a cluster')
    .argument('[system]', SYSTEM)
    .option('--all', 'Stop all clusters, and everything that a killed run left behind', false)
    .option('--delete-data', 'Also delete the data of the nodes', false)
    .action(async (system: string | undefined, flags: DownFlags) => done(await downCommand(context, system, flags)));
  withSystem(program.command('status'))
    .description('List clusters and their nodes')
    .argument('[system]', 'Name of the system (default: all)')
    .option('--json', AS_JSON, false)
    .action(async (system: string | undefined, flags: SystemFlags & { json: boolean }) =>
      done(await statusCommand(context, system ?? flags.system, flags)),
    );
  withSystem(program.command('watch'))
    .description('Show a run or a running cluster live, until q or Ctrl-C')
    .argument('[system]', 'Name of the system, or id of a run (default: what is running)')
    .addOption(intervalOption())
    .action(async (system: string | undefined, flags: SystemFlags & { interval: number }) =>
      done(await watchCommand(context, system ?? flags.system, flags)),
    );
  withSystem(program.command('verify'))
    .description('Check that all nodes of a running cluster have the same state')
    .argument('[system]', SYSTEM_UP)
    .option('--json', AS_JSON, false)
    .action(async (system: string | undefined, flags: SystemFlags & { json: boolean }) =>
      done(await verifyStandingCommand(context, system ?? flags.system, flags)),
    );
  withTargets(program.command('script'))
    .description('Run your own TypeScript test against a running cluster')
    .argument('<file>', 'TypeScript file')
    .argument('[arguments...]', 'Arguments of the script; write -- before one that starts with a dash')
    .addHelpText(
      'after',
      examples(
        'gameday up graph',
        'gameday script my-test.ts',
        'gameday script my-test.ts --targets http://10.0.0.1:3001',
      ),
    )
    .action(async (file: string, words: string[], flags: ScriptFlags) =>
      done(await scriptCommand(context, file, words, flags)),
    );
}

function addFaultCommands(program: Command, context: Context, done: Done): void {
  const system = ['--system <name or path>', 'System to use (default: the one that is running)'] as const;
  const fault = program.command('fault').description('Inject faults into a running cluster');
  fault
    .command('list')
    .description('List faults, and which of them the running cluster supports')
    .option(...system)
    .option('--json', AS_JSON, false)
    .action(async (flags: FaultFlags & { json: boolean }) => done(await faultListCommand(context, flags)));
  const inject = fault
    .command('inject')
    .description('Inject a fault, for some time or until "gameday fault heal"')
    .argument('<kind>', 'Kind of fault, see "gameday fault list"')
    .argument('<target>', 'leader, follower, followers, any, all or node:N');
  for (const option of faultOptions()) inject.addOption(option);
  inject
    .option(...system)
    .addHelpText(
      'after',
      examples(
        'gameday fault inject kill leader --for 5s',
        'gameday fault inject latency follower --delay 50ms --for 10s',
      ),
    )
    .action(async (kind: string, target: string, flags: InjectFlags) =>
      done(await faultInjectCommand(context, kind, target, flags)),
    );
  fault
    .command('heal')
    .description('Undo all faults: start and resume nodes, restore links')
    .option(...system)
    .action(async (flags: FaultFlags) => done(await faultHealCommand(context, flags)));
}

function addRecordCommands(program: Command, context: Context, done: Done): void {
  program
    .command('open')
    .description("Serve a run's report and metrics until Ctrl-C")
    .argument('[run]', RUN)
    .option('--port <port>', 'Port of the report (default: any free port)', integerFrom(1, 65_535))
    .action(async (run: string | undefined, flags: { port?: number }) => done(await openCommand(context, run, flags)));
  program
    .command('recheck')
    .description('Judge a run again from its stored data')
    .argument('[run]', RUN)
    .addOption(
      new Option(
        '--rules <which>',
        'Alert rules to judge by: those that the run used, or the current ones, which changes nothing in the stored run',
      )
        .choices(['run', 'current'])
        .default('run'),
    )
    .option('--json', JSON_ONLY, false)
    .addOption(inconclusiveOption())
    .addHelpText('after', EXIT_CODES)
    .action(async (run: string | undefined, flags: RecheckFlags) => done(await recheckCommand(context, run, flags)));
  program
    .command('report')
    .description("Write a run's reports again, or compare it with another run")
    .argument('[run]', RUN)
    .option('--against <run>', 'Show both runs side by side: criteria, figures, and what differs')
    .option('--json', 'With --against: print JSON', false)
    .addHelpText('after', examples('gameday report', 'gameday report 20260304T03 --against 20260303T03'))
    .action(async (run: string | undefined, flags: ReportFlags) => done(await reportCommand(context, run, flags)));
}

function addDoctorCommand(program: Command, context: Context, done: Done): void {
  program
    .command('doctor')
    .description('Check tools, ports, disk space, and which faults work here')
    .option('--json', AS_JSON, false)
    .action(async (flags: { json: boolean }) => done(await doctorCommand(context, flags)));
}

function addMachineCommands(program: Command, context: Context, done: Done): void {
  program
    .command('bench', { hidden: !HAS_BENCHMARKS })
    .description('Run benchmarks')
    .argument('[name]', 'Name of the benchmark (default: list them)')
    .option('--only <metrics>', 'Measure only these metrics (comma-separated)')
    .option('--pairs <number>', 'Number of pairs of measurements; the result is their median', integerFrom(1))
    .option('--seconds <number>', 'Length of each measurement', integerFrom(1))
    .option('--seeds <number>', 'Number of simulated seeds', integerFrom(1))
    .option('--profile <directory>', 'Write CPU profiles of the nodes to this directory instead of measuring')
    .option('--json', JSON_ONLY, false)
    .addHelpText('after', examples('gameday bench kv --json', 'gameday bench kv --only writes_per_second --pairs 3'))
    .action(async (name: string | undefined, flags: BenchFlags) => done(await benchCommand(context, name, flags)));
  program
    .command('completion')
    .description('Print a completion script for your shell')
    .argument('<shell>', SHELLS.join(', '))
    .action(async (shell: string) => done(await completionCommand(context, shell, program)));
}

function urls(text: string): readonly string[] {
  return text.split(',').map((url) => url.trim());
}

function factor(text: string): number {
  const value = Number(text);
  if (!(value > 0 && value <= 1)) throw new InvalidArgumentError('Expected a number above 0 and at most 1.');
  return value;
}
