/** `simulate --exhaustive`: visits every state of a system within small bounds. */

import { availableParallelism } from 'node:os';
import { suggestion } from '../../basics/suggestion.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import {
  type Context,
  EXIT,
  type ExitCode,
  GamedayError,
  interruptedBy,
  print,
  printJson,
  withProgramNames,
} from '../../orchestrator/index.ts';
import { searchSpaces } from '../exhaustive/search.ts';
import type { Explored } from '../space.ts';
import { type SimulatedSystem, simulatedSystem, simulatedSystemNames } from '../systems.ts';
import { SimulationProgress } from './progress.ts';
import type { SimulateFlags } from './settings.ts';

export async function searchExhaustively(
  context: Context,
  system: SimulatedSystem,
  flags: SimulateFlags,
): Promise<ExitCode> {
  const bug = flags.bug ?? null;
  const spaces = chooseSpaces(system, flags.exhaustive);
  const { signal } = context.signals;
  const progress = new SimulationProgress(context.terminal, null);
  const startedAt = performance.now();
  const explored = await searchSpaces({
    system: system.name,
    bug,
    spaces,
    workers: flags.workers ?? availableParallelism(),
    keepGoing: flags.keepGoing,
    signal: flags.duration === undefined ? signal : withTimeLimit(signal, flags.duration),
    onProgress: (sofar) => progress.searching(sofar, spaces.length),
  }).finally(() => progress.end());
  const seconds = (performance.now() - startedAt) / 1000;

  const interruption = interruptedBy(signal);
  const broken = explored.filter(({ counterexample }) => counterexample !== null);
  const complete = explored.filter(({ isComplete }) => isComplete).length;
  const concluded = broken.length > 0 ? EXIT.fail : complete < spaces.length ? EXIT.inconclusive : EXIT.pass;
  const exitCode = interruption ? EXIT[interruption] : concluded;
  if (flags.json) {
    printJson(context, {
      exitCode,
      system: system.name,
      bug,
      seconds,
      interrupted: interruption ?? null,
      spaces: explored,
    });
    return exitCode;
  }
  const { outColors: colors } = context.terminal;
  const width = Math.max(...spaces.map(({ length }) => length));
  for (const each of explored) print(context, describeSpace(each, width));
  for (const { name, counterexample } of broken) {
    const { invariant, message, moves } = counterexample!;
    const repeat = `gameday simulate ${system.name} --exhaustive ${name}${bug === null ? '' : ` --bug ${bug}`}`;
    const steps = moves.map((move, place) => `  ${String(place + 1).padStart(2)}. ${move}`);
    const head = [colors.red(`${name} breaks ${invariant}`), `  ${message}`];
    print(context, ['', ...head, '', ...steps, '', `repeat  ${withProgramNames(context, repeat)}`].join('\n'));
  }
  const states = explored.reduce((sum, each) => sum + each.states, 0).toLocaleString('en-US');
  const verdicts = {
    [EXIT.pass]: colors.green('every state within these bounds is safe'),
    [EXIT.fail]: colors.red(`${broken.length} of ${spaces.length} searches failed`),
    [EXIT.inconclusive]: colors.yellow(`only ${complete} of ${spaces.length} searches were finished`),
  };
  const advice = concluded === EXIT.inconclusive && !interruption ? '; use a longer --duration' : '';
  print(context, `\n${verdicts[concluded]}: ${states} states in ${seconds.toFixed(1)} s${advice}`);
  if (system.notSearched !== undefined) print(context, `not searched, and tested only by seeds: ${system.notSearched}`);
  return exitCode;
}

function chooseSpaces(system: SimulatedSystem, chosen: SimulateFlags['exhaustive']): readonly string[] {
  if (system.spaces === undefined) {
    const others = simulatedSystemNames.filter((name) => simulatedSystem(name).spaces !== undefined);
    throw new GamedayError('USAGE', `${system.name} has no exhaustive search; ${others.join(', ')} has one`);
  }
  const spaces = system.spaces(null);
  const names = spaces.map(({ name }) => name);
  if (typeof chosen !== 'string') return names;
  const current = (name: string) => spaces.find(({ formerName }) => formerName === name)?.name ?? name;
  const wanted = [...new Set(chosen.split(',').map(current))];
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown === undefined) return wanted;
  throw new GamedayError(
    'USAGE',
    `unknown search "${unknown}": expected ${names.join(', ')}${suggestion(unknown, names)}`,
  );
}

function describeSpace({ name, bounds, states, moves, isComplete, counterexample }: Explored, width: number): string {
  const result = counterexample !== null ? 'broken' : isComplete ? 'safe' : 'not finished';
  const counts = `${states.toLocaleString('en-US')} states, ${moves.toLocaleString('en-US')} moves`;
  return `${name.padEnd(width)}  ${result}: ${counts} (${bounds})`;
}
