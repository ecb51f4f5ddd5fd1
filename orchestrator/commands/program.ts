/** The program `gameday` and the list of its commands. Each command declares its own flags and help. */

import { join } from 'node:path';
import { Command } from 'commander';
import { variablesHelp } from '../model/environment.ts';
import { addPlanCommand } from './avalanche/plan/flags.ts';
import { addScaleCommand } from './avalanche/scale/flags.ts';
import { addBenchCommand } from './bench.ts';
import { addCheckCommand } from './check.ts';
import { type Context, pathWord } from './cli/context.ts';
import type { Done } from './cli/flags.ts';
import { EXIT_CODES, examples, HELP_COMMAND, pointToOwnHelp, section, withHelp } from './cli/help.ts';
import { addDownCommand } from './cluster/down.ts';
import { addStatusCommand } from './cluster/status.ts';
import { addUpCommand } from './cluster/up.ts';
import { addCompletionCommand } from './completion.ts';
import { addDashboardsCommand } from './dashboards/command.ts';
import { addDoctorCommand } from './doctor.ts';
import { addDrillCommand } from './drill/flags.ts';
import { addExplainCommand } from './explain/command.ts';
import { addFaultCommand } from './fault/flags.ts';
import { addGateCommand } from './gate/flags.ts';
import { addHistoryCommand } from './history/flags.ts';
import { addInitCommand } from './init/command.ts';
import { addKubernetesCommand } from './kubernetes/flags.ts';
import { bombarderCommand } from './kv/program.ts';
import { kvScreen } from './kv/watch/watch.ts';
import { addListCommand } from './list.ts';
import { addRulesCommand } from './rules/command.ts';
import { addRunCommand, addStartCommand } from './run/flags.ts';
import { addResumeCommand } from './run/resume.ts';
import { addOpenCommand } from './runs/open.ts';
import { addRecheckCommand } from './runs/recheck.ts';
import { addReportCommand } from './runs/report.ts';
import { addScriptCommand } from './script.ts';
import { addSearchCommand } from './search/flags.ts';
import { addSimulateCommand } from './simulate/flags.ts';
import { addVerifyCommand } from './verify/command.ts';
import { addWatchCommand } from './watch/command.ts';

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
  done: Done,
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
  addListCommand(program, context, done);
  addCheckCommand(program, context, done);
  addDrillCommand(program, context, done);
  addExplainCommand(program, context, done);
  addSearchCommand(program, context, done);
  addSimulateCommand(program, context, done);
  addScaleCommand(program, context, done);
  addPlanCommand(program, context, done);
  addGateCommand(program, context, done);
  program.commandsGroup(GROUP.clusters);
  addUpCommand(program, context, done);
  addDownCommand(program, context, done);
  addStatusCommand(program, context, done);
  addWatchCommand(program, context, done, new Map([['kv', kvScreen]]));
  addVerifyCommand(program, context, done);
  addScriptCommand(program, context, done);
  addFaultCommand(program, context, done);
  program.commandsGroup(GROUP.reports);
  addOpenCommand(program, context, done);
  addRecheckCommand(program, context, done);
  addReportCommand(program, context, done);
  program.commandsGroup(GROUP.more);
  addHistoryCommand(program, context, done);
  addRulesCommand(program, context, done);
  addDashboardsCommand(program, context, done);
  addKubernetesCommand(program, context, done);
  addBenchCommand(program, context, done);
  addCompletionCommand(program, context, done);
  program.addCommand(bombarderCommand(context, done, environment));
  // Declaring `help` again puts it into the last group.
  program.helpCommand(...HELP_COMMAND);
  pointToOwnHelp(program, context);
  return program;
}
