/** The commands, their flags and their help. */

import { join } from 'node:path';
import { Command, Option } from 'commander';
import { targetsOption } from '../backends/elsewhere/backend.ts';
import { commaSeparated, integerFrom } from '../backends/flag_values.ts';
import { variablesHelp } from '../model/environment.ts';
import type { ExitCode } from '../model/exit_code.ts';
import { addPlanCommand } from './avalanche/plan/flags.ts';
import { addScaleCommand } from './avalanche/scale/flags.ts';
import { type BenchFlags, benchCommand, HAS_BENCHMARKS } from './bench.ts';
import { addCheckCommand } from './check.ts';
import { type Context, pathWord } from './cli/context.ts';
import type { Done } from './cli/flags.ts';
import { AS_JSON, HOST_NODES, inconclusiveOption, JSON_ONLY, RUN, withSystem } from './cli/flags.ts';
import { EXIT_CODES, examples, HELP_COMMAND, pointToOwnHelp, section, withHelp } from './cli/help.ts';
import type { SystemFlags } from './cli/system_choice.ts';
import { type DownFlags, downCommand, statusCommand, type UpFlags, upCommand } from './cluster/command.ts';
import { verifyStandingCommand } from './cluster/verify.ts';
import { completionCommand, SHELLS } from './completion.ts';
import { doctorCommand } from './doctor.ts';
import { addDrillCommand } from './drill/flags.ts';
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
import { addKubernetesCommand } from './kubernetes/flags.ts';
import { intervalOption } from './kv/options.ts';
import { bombarderCommand } from './kv/program.ts';
import { addRulesCommand, exportCommand } from './rules/command.ts';
import { addRunCommand, addStartCommand } from './run/flags.ts';
import { addResumeCommand } from './run/resume.ts';
import { openCommand, type RecheckFlags, type ReportFlags, recheckCommand, reportCommand } from './runs/command.ts';
import { listRunsCommand } from './runs/list.ts';
import { listCommand, type ScenarioFlags } from './scenarios.ts';
import { type ScriptFlags, scriptCommand } from './script.ts';
import { addSimulationCommand } from './simulate/flags.ts';
import { watchCommand } from './watch/command.ts';

const ENVIRONMENT = section('Environment variables', variablesHelp('gameday'));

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
  addResumeCommand(program, context, done);
  addScenarioCommands(program, context, done);
  addCheckCommand(program, context, done);
  addDrillCommand(program, context, done);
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

function addScenarioCommands(program: Command, context: Context, done: Done): void {
  withSystem(program.command('list'))
    .description('List scenarios, or with --runs what was run')
    .option('--runs', 'List runs: when, how long, and what came out', false)
    .option('--json', AS_JSON, false)
    .action(async (flags: ScenarioFlags & { readonly runs: boolean }) =>
      done(await (flags.runs ? listRunsCommand : listCommand)(context, flags)),
    );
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
        .argParser(commaSeparated)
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
    .option('--all', 'Stop all clusters, and remove the processes, containers and pods of killed runs', false)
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
  withSystem(program.command('script'))
    .addOption(targetsOption())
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
