/** `search`: random trials until a safety checker objects. */
import { randomBytes, randomInt } from 'node:crypto';
import { join } from 'node:path';
import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import { checkPromises } from '../../inputs/manifest/claims.ts';
import { forWorkloads } from '../../inputs/manifest/connected.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { describeValues, parameterValues, setWords } from '../../model/parameters.ts';
import { flagWords } from '../../model/repetition.ts';
import { shellWord } from '../../model/shell_word.ts';
import { isEnclosed } from '../../programs/namespaces/own.ts';
import { runId } from '../../run/directory.ts';
import { SEARCHES, SearchFolder } from '../../search/folder.ts';
import { Generator } from '../../search/generator.ts';
import { Offer, type Wishes } from '../../search/offer.ts';
import { scriptLoads } from '../../search/script_loads.ts';
import { type SearchResult, search } from '../../search/search.ts';
import type { Space } from '../../search/space.ts';
import { TrialLab } from '../../search/trial_lab.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, commandOn, pathWord, printJson, programName } from '../cli/context.ts';
import { obtainProgramFolders } from '../cli/obtain_tools.ts';
import { manifestHere, type SystemFlags } from '../cli/system_choice.ts';
import { widthOf } from '../cli/terminal.ts';
import { encloseTrials } from '../run/enclosure/whole_command.ts';
import { SearchProgress } from './progress.ts';
import { summaryText } from './summary.ts';

export interface SearchFlags extends SystemFlags, Wishes {
  readonly minutes: number;
  readonly shrinkMinutes: number;
  readonly seed?: number;
  readonly json: boolean;
}

export async function searchCommand(called: Context, flags: SearchFlags): Promise<ExitCode> {
  if (flags.system === undefined && manifestHere(called) === undefined)
    throw new GamedayError(
      'USAGE',
      `name a system with --system: ${called.systems.names().join(', ')}, or the path of a manifest`,
    );
  const { context, choice } = await chooseBackend(called, flags, {});
  const { systems, directories, signals } = context;
  const system = systems.names().find((name) => name === flags.system) ?? systems.names()[0]!;
  const manifest = forWorkloads(await systems.manifest(system));
  await checkPromises(manifest, parameterValues(manifest, flags.set));
  const offer = new Offer(manifest, flags, scriptLoads(context.catalogue, systems.home, system));
  const seed = flags.seed ?? randomInt(2 ** 32);
  directories.data.make();
  const id = runId(system, new Date(), randomBytes(2).toString('hex'));
  const folder = new SearchFolder(join(directories.base, SEARCHES, id));
  const lab = new TrialLab(context, choice, folder, system);
  const plain = await lab.load(new Generator(seed).plain(offer.space())).finally(() => folder.close());
  if ('refused' in plain) throw new GamedayError('USAGE', plain.refused);
  if (!isEnclosed()) await obtainVariedPrograms(context, manifest, offer.space());
  const enclosure = await encloseTrials(context, choice, plain);
  if ('exitCode' in enclosure) return enclosure.exitCode;
  offer.exclude(enclosure.unavailable);
  const budgets = { searchMs: flags.minutes * 60_000, shrinkMs: flags.shrinkMinutes * 60_000 };
  const watcher = new SearchProgress(context);
  watcher.say('search', openingText(system, offer, flags, seed));
  const result = await search({ system, seed, offer, lab, folder, watcher }, budgets, signals.signal).finally(() =>
    watcher[Symbol.dispose](),
  );
  show(context, result, flags);
  return result.exitCode;
}

/** Nothing can be downloaded during the trials, which have a network of their own. */
async function obtainVariedPrograms(context: Context, manifest: SystemManifest, space: Space): Promise<void> {
  if (manifest.programs === undefined) return;
  const namesOf = (parameters: ParameterValues) => String(manifest.programs!(parameters));
  let all = [space.parameters];
  for (const [name, values] of Object.entries(space.varied)) {
    const changed = all.flatMap((parameters) => values.map((value) => ({ ...parameters, [name]: value })));
    all = [...new Map([...all, ...changed].map((parameters) => [namesOf(parameters), parameters])).values()];
  }
  for (const parameters of all) await obtainProgramFolders(context, manifest, parameters);
}

function openingText(system: string, offer: Offer, { set, minutes }: SearchFlags, seed: number): string {
  const given = describeValues(set);
  const calm = offer.hasFaults() ? '' : '; no fault can be tried, so only the load varies';
  return `${system}${given && ` with ${given}`} for ${minutes} min, seed ${seed}${calm}`;
}

function show(context: Context, result: SearchResult, flags: SearchFlags): void {
  const { terminal, systems } = context;
  const { manifestFile } = systems;
  const own = (command: string, rest: string) => `${programName(context)} ${command}${rest}`;
  const runCommand = manifestFile === undefined ? own('run', '') : commandOn(context, 'run', manifestFile);
  const again =
    manifestFile === undefined
      ? own('search', ` --system ${result.system}`)
      : commandOn(context, 'search', manifestFile);
  const { nodes, minutes, faults, workloads } = flags;
  const narrowed = { nodes, faults: faults && (faults.join() || 'none'), workloads: workloads?.join() };
  const given = [...setWords(flags.set), ...flagWords({ ...narrowed, minutes, seed: result.seed })];
  const words = {
    path: (path: string) => pathWord(context, path),
    run: (file: string) => `${runCommand} ${pathWord(context, file)}`,
    repeat: [again, ...given.map(shellWord)].join(' '),
  };
  // With `--json` the text for people goes to stderr, so that the log of a CI job has it.
  const stream = flags.json ? terminal.stderr : terminal.stdout;
  const page = { width: widthOf(stream), colors: flags.json ? terminal.errColors : terminal.outColors };
  stream.write(`\n${summaryText(result, words, page)}\n`);
  if (flags.json) printJson(context, result);
}
