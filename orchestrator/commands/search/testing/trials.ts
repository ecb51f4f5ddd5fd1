/**
 * Runs scenario files as trials in one process, and prints a line of JSON for each: its result, the milliseconds of its phases, and
 * what the process holds afterwards. For tests, and to measure what a trial costs besides its load.
 * Usage: trials.ts --system <name or path> [--set name=value] [--times N] <file…>
 */

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Command } from 'commander';
import { readRecord } from '../../../context/directory.ts';
import { scenarioLoader } from '../../../inputs/project.ts';
import { EXIT, type ExitCode } from '../../../model/exit_code.ts';
import { runInNamespaces } from '../../../run/index.ts';
import { runTrial } from '../../../run/trial/trial.ts';
import { planTrials } from '../../../search/trial_plan.ts';
import { chooseBackend } from '../../cli/backend_choice.ts';
import { type Context, print } from '../../cli/context.ts';
import { type SetFlags, setOption, withSystem } from '../../cli/flags.ts';
import type { SystemFlags } from '../../cli/system_choice.ts';
import { runCommandLine } from '../../command_line.ts';
import { createEngine } from '../../run/engine.ts';

interface Flags extends SystemFlags, SetFlags {
  readonly times: number;
  readonly keep: boolean;
  readonly calls: boolean;
}

async function trials(called: Context, files: readonly string[], flags: Flags): Promise<ExitCode> {
  const { context, choice } = await chooseBackend(called, flags, {});
  const { root, signals } = context;
  const loader = scenarioLoader(root, context.systems);
  const options = choice.scenarioOptions({ ci: false, timeScale: 1, set: flags.set });
  const scenarios = await Promise.all(files.map((file) => loader.load(resolve(file), options)));
  const engine = createEngine(context, choice, {});
  const { plan: ofAll, ...faults } = await planTrials(engine, scenarios[0]!);
  return runInNamespaces(engine, ofAll, async () => {
    print(context, JSON.stringify(faults));
    for (let seed = 1; seed <= flags.times; seed += 1) {
      for (const loaded of scenarios) {
        const plan = await choice.plan(loaded, []);
        const before = processorTimes();
        const result = await runTrial(engine, plan, { seed, signal: signals.signal, recordsCalls: flags.calls });
        const [own, children] = processorTimes().map((ms, place) => ms - before[place]!);
        const { phases } = readRecord({ id: '', path: result.directory });
        const phasesMs = Object.fromEntries(phases.map(({ name, from, to = from }) => [name, to - from]));
        const overheadMs = Math.round(result.seconds * 1000) - loaded.scenario.load.durationMs;
        if (!flags.keep) rmSync(result.directory, { recursive: true });
        // Node closes the handle of a child that has just ended at the end of this turn of the event loop.
        await delay(0);
        print(
          context,
          JSON.stringify({ ...result, phasesMs, overheadMs, processorMs: { own, children }, held: held() }),
        );
      }
    }
    return EXIT.pass;
  });
}

/** The milliseconds of processor time that this process and its ended children have used. Linux only. */
function processorTimes(): number[] {
  if (process.platform !== 'linux') return [];
  const stat = readFileSync('/proc/self/stat', 'utf8');
  // Fields 14 to 17 of proc_pid_stat(5), in hundredths of a second.
  const ticks = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11, 15)
    .map(Number);
  return [10 * (ticks[0]! + ticks[1]!), 10 * (ticks[2]! + ticks[3]!)];
}

function held() {
  const resources = process.getActiveResourcesInfo();
  return {
    descriptors: readdirSync('/dev/fd').length,
    children: resources.filter((kind) => kind === 'ProcessWrap').length,
    servers: resources.filter((kind) => kind === 'TCPServerWrap').length,
    megabytes: Math.round(process.memoryUsage().heapUsed / 1e6),
  };
}

const exitCode = await runCommandLine((cli) =>
  withSystem(new Command('trials'))
    .argument('<files...>')
    .addOption(setOption())
    .option('--times <n>', 'Run each scenario so many times', Number, 1)
    .option('--keep', 'Keep the folders of the trials', false)
    .option('--calls', 'Record the calls of the nodes', false)
    .exitOverride()
    .action((files: string[], flags: Flags) => cli.run((context) => trials(context, files, flags))),
);
process.stdout.write('', () => process.exit(exitCode));
