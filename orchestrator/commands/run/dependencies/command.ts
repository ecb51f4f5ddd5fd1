/** `run --dependencies`: pauses, kills and slows each service that the tested one depends on, each time in a run of its own. */

import { addAbortListener } from 'node:events';
import { join, resolve } from 'node:path';
import { listText } from '../../../../basics/list_text.ts';
import { messageOf } from '../../../../basics/message_of.ts';
import { suggestion } from '../../../../basics/suggestion.ts';
import type { BackendChoice } from '../../../backends/index.ts';
import type { RunEvent } from '../../../context/events.ts';
import type { SharedImages } from '../../../context/options.ts';
import { makeFolder } from '../../../files/data_directory.ts';
import { replaceFile } from '../../../files/replace_file.ts';
import { type Dependencies, dependenciesOf } from '../../../inputs/compose/dependencies.ts';
import { readLayout } from '../../../inputs/compose/layout.ts';
import { rulesOf } from '../../../inputs/project.ts';
import { serviceTargets } from '../../../inputs/scenario/check_services.ts';
import type { ScenarioSource } from '../../../inputs/scenario/document.ts';
import type { LoadedScenario } from '../../../inputs/scenario/load.ts';
import { ALL_ALIASES, parseYamlText, readYamlText } from '../../../inputs/scenario/yaml_text.ts';
import { serviceTarget } from '../../../model/containers.ts';
import { GamedayError, hasCode } from '../../../model/error.ts';
import { EXIT, type ExitCode } from '../../../model/exit_code.ts';
import { interruptedBy } from '../../../model/interruption.ts';
import { isOwnRule } from '../../../model/other_alerts.ts';
import type { PlannedRun, StoredRun } from '../../../run/index.ts';
import { chooseBackend } from '../../cli/backend_choice.ts';
import { type Context, commandOn, note, pathWord, printJson, programName } from '../../cli/context.ts';
import { exitCodeOfRun, worstExitCode } from '../../cli/exit_code.ts';
import { remoteWriteOf } from '../../cli/remote_write.ts';
import { withScriptScenarios } from '../../cli/script_scenarios.ts';
import { manifestHere } from '../../cli/system_choice.ts';
import {
  chosenDefaultScenario,
  loadAll,
  outputPage,
  type RunFlags,
  recordedArguments,
  runOne,
  summary,
  warnOfLeftovers,
} from '../command.ts';
import { type DependencyRow, hasFailedEarly, readRow, type Subject, unrunRow } from './rows.ts';
import { type Attempt, BREAKS, ROW_MS, rowName, rowScenario } from './scenarios.ts';
import { dependencyTable } from './table.ts';

/** What all rows share. */
interface Sweep {
  readonly context: Context;
  readonly choice: BackendChoice;
  readonly flags: RunFlags;
  readonly base: LoadedScenario;
  readonly subject: Subject;
  readonly attempts: readonly Attempt[];
}

interface Results {
  readonly rows: DependencyRow[];
  readonly runs: StoredRun[];
}

/** The events that every row would repeat. */
const UNSHOWN: readonly RunEvent['type'][] = ['limit', 'prometheus'];

export async function dependenciesCommand(
  called: Context,
  named: readonly string[],
  given: RunFlags,
): Promise<ExitCode> {
  const sweep = await prepare(called, named, given);
  const { context, flags, attempts } = sweep;
  warnOfLeftovers(context);
  const { rows, runs } = await runRows(sweep);
  rows.push(...attempts.slice(rows.length).map((attempt) => unrunRow(attempt)));
  const isLenient = flags.inconclusive === 'warn';
  const codes = runs.map(({ record }) => exitCodeOfRun(record, isLenient));
  const signal = interruptedBy(context.signals.signal);
  const exitCode = worstExitCode([
    ...codes,
    ...(signal === undefined ? [] : [EXIT[signal]]),
    ...(runs.length < attempts.length && !isLenient ? [EXIT.inconclusive] : []),
  ]);
  const { stream, ...page } = outputPage(context, flags);
  stream.write(`\n${dependencyTable(rows, page)}\n${nextSteps(context, rows)}`);
  if (flags.json)
    printJson(context, { exitCode, runs: runs.map((run, index) => summary(run, codes[index]!)), dependencies: rows });
  return exitCode;
}

function usage(message: string): GamedayError {
  return new GamedayError('USAGE', message);
}

async function prepare(called: Context, named: readonly string[], given: RunFlags): Promise<Sweep> {
  const { context: command, words, flags } = await withScriptScenarios(called, named, given);
  if (words.length === 0 && flags.system === undefined && manifestHere(command) === undefined)
    throw usage('name a k6 script, as in `gameday run k6/load.js --dependencies`, or run `gameday init` first');
  const { context, choice } = await chooseBackend(command, flags, { scenarios: words });
  const wanted = words.length > 0 ? words : await chosenDefaultScenario(context, flags.system);
  const entries = context.catalogue.find(wanted, context.workingDirectory);
  if (entries.length > 1) throw usage(`--dependencies takes the load of one scenario, and not of ${entries.length}`);
  const base = (await loadAll(context, choice, entries, flags))[0]!;
  const { name, compose, metrics } = base.manifest;
  if (compose === undefined || choice.backendFor(base).name !== 'compose')
    throw usage(
      `--dependencies breaks the services of a Compose file, and ${name} does not run from one: ` +
        'give its manifest `compose`, or let `gameday search` try faults on its nodes',
    );
  const found = dependenciesOf(await readLayout({ compose, metrics }, base.home));
  const services = chosenServices(base, found, flags.only);
  const attempts = services.flatMap((service) => BREAKS.map((fault) => ({ service, fault })));
  const minutes = Math.ceil((attempts.length * ROW_MS) / 60_000);
  note(context, `pausing, killing and slowing ${listText(services)}: ${attempts.length} runs, about ${minutes} min`);
  for (const { name, reason } of flags.only === undefined ? found.others : [])
    note(context, `  not ${name}: ${reason}`);
  const subject = { tested: found.tested, alerts: await ownAlerts(context, base) };
  // The rows are files of their own, so the command that repeats one has to name a manifest that was generated.
  return { context: { ...context, scripts: undefined }, choice, flags, base, subject, attempts };
}

function chosenServices({ manifest }: LoadedScenario, found: Dependencies, only?: readonly string[]): string[] {
  const canStrike = (service: string) => serviceTargets(manifest).includes(serviceTarget(service, manifest));
  const all = [...found.names, ...found.others.map(({ name }) => name)].filter(canStrike);
  const unknown = only?.find((service) => !all.includes(service));
  if (unknown !== undefined)
    throw usage(`--only ${unknown}: a fault can strike ${listText(all)}${suggestion(unknown, all)}`);
  const services = [...new Set(only ?? found.names.filter(canStrike))];
  if (services.length > 0) return services;
  const reasons = found.others.map(({ name, reason }) => `\n  not ${name}: ${reason}`).join('');
  throw usage(
    `the Compose file has no service that ${listText(found.tested)} depends on: name one with --only${reasons}`,
  );
}

async function ownAlerts({ root }: Context, base: LoadedScenario): Promise<string[]> {
  const { alerts } = await rulesOf(root, base);
  const alwaysFires = (expr: string) => /^\s*vector\(\d+\)\s*$/.test(expr);
  return [...alerts]
    .filter(([, rules]) => rules.some((rule) => isOwnRule(rule) && !alwaysFires(rule.expression.text)))
    .map(([name]) => name);
}

/** Each row starts new containers, so that it does not inherit the damage of the last. */
async function runRows(sweep: Sweep): Promise<Results> {
  const { context, flags, attempts, subject } = sweep;
  const results: Results = { rows: [], runs: [] };
  const images: SharedImages = {};
  let removal: Promise<void> | undefined;
  const removeImages = () => {
    removal ??= images.kept?.remove();
    return removal;
  };
  // An interrupted command has only seconds, so this overlaps the end of the row. The first row removes its own images.
  using _ = addAbortListener(context.signals.signal, () => {
    if (results.runs.length > 0) removeImages()?.catch(() => undefined);
  });
  const options = { seed: flags.seed, keep: flags.keep, remoteWrite: remoteWriteOf(flags), images, unshown: UNSHOWN };
  try {
    for (const [index, attempt] of attempts.entries()) {
      if (context.signals.signal.aborted) break;
      note(context, `\n${index + 1} of ${attempts.length}`);
      const file = writeScenario(sweep, attempt, results.rows);
      const plan = await planRow(sweep, file).catch((error: unknown) => {
        // A fault that one service cannot take must not cost the results of the others.
        if (index === 0 || !hasCode(error, 'SCENARIO_INVALID', 'USAGE')) throw error;
        results.rows.push(unrunRow(attempt, [`${attempt.service} ${attempt.fault}: ${error.message}`]));
      });
      if (plan === undefined) continue;
      let run = await runOne(context, plan, options);
      if (hasFailedEarly(run.record) && !context.signals.signal.aborted) {
        note(
          context,
          '\nan alert would fire if the system stayed as it was after the heal: running again with more time to recover',
        );
        run = await runOne(context, await planRow(sweep, writeScenario(sweep, attempt, results.rows, true)), options);
      }
      results.runs.push(run);
      results.rows.push({ ...readRow(attempt, run.record, subject), scenario: file });
      // A system that does not start, or does not serve its load, would do the same in every row.
      if (index === 0 && (run.record.error !== undefined || run.record.clients?.noBaseline !== undefined)) break;
    }
  } finally {
    await removeImages()?.catch((error: unknown) => note(context, `warning: ${messageOf(error)}`));
  }
  return results;
}

function writeScenario(
  { context, base, flags }: Sweep,
  attempt: Attempt,
  earlier: readonly DependencyRow[],
  isPatient = false,
): string {
  const { data } = context.directories;
  const { document } = parseYamlText(readYamlText(resolve(base.home, base.file)));
  const text = rowScenario(document!.toJS(ALL_ALIASES) as ScenarioSource, attempt, {
    target: serviceTarget(attempt.service, base.manifest),
    isUsed: earlier.some(({ service, clients }) => service === attempt.service && clients?.isNoticed),
    ci: flags.ci,
    isPatient,
  });
  const folder = join(data.base, 'dependencies');
  const file = join(folder, `${rowName(attempt)}.yaml`);
  data.make();
  makeFolder(folder);
  replaceFile(file, text);
  return file;
}

async function planRow({ context, choice, flags }: Sweep, file: string): Promise<PlannedRun> {
  const [loaded] = await loadAll(context, choice, context.catalogue.find([file], context.workingDirectory), flags);
  return choice.plan(loaded!, recordedArguments(flags));
}

/** Shows, by the row that matters most, how to open and to repeat each. */
function nextSteps(context: Context, rows: readonly DependencyRow[]): string {
  const ran = rows.filter(({ run }) => run !== undefined);
  const row = ran.find(({ result }) => result === 'fail') ?? ran.find(({ findings }) => findings.length > 0) ?? ran[0];
  if (row === undefined) return '';
  const file = pathWord(context, row.scenario!);
  return [
    '\nEach row is a run with a report, and a scenario file that you can keep:',
    `open    ${programName(context)} open ${row.run}`,
    `repeat  ${commandOn(context, 'run', context.systems.manifestFile!)} ${file}\n`,
  ].join('\n');
}
