/** The mode of `init` that points a manifest and a scenario to the files that a team has. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { entryOf } from '../inputs/kubernetes/entry.ts';
import { monitorsOf } from '../inputs/kubernetes/monitors/jobs.ts';
import { isBelow } from '../inputs/system_files.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import { adoptedFiles } from './adopted_files.ts';
import { type Adoption, type AdoptionRequest, adopt } from './adoption.ts';
import { type AdoptedChart, adoptChart } from './chart.ts';
import { chartCandidates } from './chart_search.ts';
import { nearestName } from './home.ts';
import { NO_APPLICATION } from './load_target.ts';
import { checkedName, checkedNodeOptions, type Destination, type InitOptions, pathWord } from './options.ts';
import { gitTopAbove, Repository } from './repository.ts';
import { summarize } from './summary.ts';
import { mayHaveMetrics, type WhileRunning, writeTriedHome } from './tried_home.ts';
import { type CreatedHome, writeFiles } from './writing.ts';

const IDLE_CHART = 'The chart is left out, since it has no monitoring. To run on Kubernetes, name it with --chart.';

/** Either the repository to adopt, or a note that says why the template is written instead. An optional one gives way to the template if it does not fit. */
type Search = { readonly repository: Repository; readonly isOptional?: true } | { readonly note?: string };

/**
 * Chooses the repository around the files that the flags name. Otherwise it chooses the destination, if that has a Compose
 * file or a chart, or has any file and a flag says where the nodes come from.
 */
export function searchRepository(destination: Destination, flags: InitOptions): Search {
  const { word, directory } = destination;
  const { compose = [], script, rules = [], service, command, targets, loadFrom, url, chart, values, set } = flags;
  const named = [...compose, ...(script === undefined ? [] : [script]), ...rules, ...(chart || [])];
  if (named.length > 0 || (service ?? loadFrom ?? url ?? values ?? set) !== undefined)
    return { repository: new Repository(folderAround(destination.workingDirectory, named)) };
  if (!existsSync(directory)) return {};
  const repository = new Repository(directory);
  const isEmpty = readdirSync(directory).every((entry) => entry.startsWith('.'));
  if ((command ?? targets) !== undefined) return isEmpty ? {} : { repository, isOptional: true };
  if (repository.listedComposeFiles().length + repository.composeFiles().length > 0) return { repository };
  if (chart !== false && chartCandidates(repository).length > 0) return { repository };
  const [found] = [...repository.scripts(), ...repository.ruleFiles()].map((file) => pathWord(destination, file));
  const init = word === '.' ? 'gameday init' : `gameday init ${pathWord(destination, directory)}`;
  const lack = found === undefined ? 'No Compose file was found' : `${found} was found, but no Compose file`;
  const next = `To test your own service instead, remove the files above, and run \`${init}\` with --compose, --command or --targets.`;
  return { note: `${lack}, so this is a template.${isEmpty ? '' : `\n${next}`}` };
}

/**
 * Returns the working directory. If a file lies outside it, returns the root of that file's Git repository, or else its
 * folder.
 */
function folderAround(workingDirectory: string, words: readonly string[]): string {
  const outside = words.map((word) => resolve(workingDirectory, word)).find((file) => !isBelow(workingDirectory, file));
  if (outside === undefined || !existsSync(outside)) return workingDirectory;
  return gitTopAbove(outside) ?? dirname(outside);
}

export async function initFromRepository(
  destination: Destination,
  flags: InitOptions,
  repository: Repository,
  whileRunning?: WhileRunning,
): Promise<CreatedHome> {
  const { workingDirectory, directory: home, takenNames: taken } = destination;
  const file = (flag: string) => (word: string) => existingFile(flag, word, workingDirectory);
  const wished = {
    ...checkedNodeOptions(flags, workingDirectory, home),
    home,
    workingDirectory,
    compose: flags.compose?.map(file('--compose')),
    script: flags.script === undefined ? undefined : scriptNamed(flags.script, workingDirectory),
    rules: flags.rules?.map(file('--rules')),
    service: flags.service,
    wantsScript: (flags.loadFrom ?? flags.url) !== undefined,
  };
  const { request, adoption } = await adoptWithChart(wished, destination, flags, repository);
  const name =
    flags.name === undefined
      ? suggestedName(adoption, repository.folder, taken)
      : checkedName(flags.name, false, taken);
  const script = `--script ${pathWord(destination, adoption.script)}`;
  const remedy = adoption.isScriptNew
    ? 'Move them, or name another directory, with --compose or --load-from'
    : `Move them, or choose another directory, as in \`gameday init gameday ${script}\``;
  const others = adoption.otherScripts.slice(0, 3).map((other) => `run ${pathWord(destination, other)}`);
  const onCluster = adoption.chart ? ['check', 'run --backend kubernetes --context NAME'] : [];
  const commands = request.isChartAlone
    ? ['check', 'run --context NAME', 'audit --context NAME']
    : ['run', 'audit', ...onCluster, ...others];
  if (adoption.isScriptNew || mayHaveMetrics(adoption, repository)) {
    const adopted = { name, request, adoption, repository, remedy };
    return {
      ...(await writeTriedHome(destination, flags, adopted, request.isChartAlone ? undefined : whileRunning)),
      commands,
    };
  }
  const written = writeFiles(destination, name, adoptedFiles(name, home, adoption), remedy);
  return { ...written, summary: summarize(destination, name, adoption), commands };
}

/** Compose or a command stays the way to start the nodes. A chart does that only if nothing else does. */
async function adoptWithChart(
  wished: AdoptionRequest,
  destination: Destination,
  flags: InitOptions,
  repository: Repository,
): Promise<{ readonly request: AdoptionRequest; readonly adoption: Adoption }> {
  const adopted = async (request: AdoptionRequest) => ({ request, adoption: await adopt(request, repository) });
  const isNamed = (flags.chart ?? flags.values ?? flags.set) !== undefined;
  const lacksApplication = (error: unknown) => hasCode(error, 'USAGE') && error.details.reason === NO_APPLICATION;
  let chart: AdoptedChart | undefined;
  try {
    chart = await adoptChart(destination, flags, repository);
  } catch (ofChart) {
    if (isNamed || hasCode(ofChart, 'INTERRUPTED')) throw ofChart;
    return adopted({ ...wished, notes: [`The chart is left out: ${messageOf(ofChart)}`] }).catch((error: unknown) => {
      throw lacksApplication(error) ? ofChart : error;
    });
  }
  // Every run would need Helm for a chart that adds nothing to it.
  const isIdle =
    chart && !isNamed && chart.rules.length + chart.dashboards.length + monitorsOf(chart.rendered).length === 0;
  return adopted(isIdle ? { ...wished, notes: [IDLE_CHART] } : { ...wished, chart }).catch((error: unknown) => {
    const isOfCompose = (wished.compose ?? wished.command ?? wished.targets) === undefined && hasCode(error, 'USAGE');
    if (chart === undefined || !isOfCompose) throw error;
    if (!isNamed && !lacksApplication(error)) {
      const alone = `To use the chart alone, run \`gameday init --chart ${pathWord(destination, chart.paths[0]!)}\`.`;
      throw new GamedayError('USAGE', `${error.message}\n${alone}`);
    }
    const field = { ...chart.field, entry: wished.service };
    entryOf(chart.rendered, field);
    const notes = repository.composeFiles().length > 0 ? [`Compose is left out: ${error.message.split('\n')[0]}`] : [];
    return adopted({ ...wished, chart: { ...chart, field }, isChartAlone: true, notes });
  });
}

function existingFile(flag: string, word: string, workingDirectory: string): string {
  const path = resolve(workingDirectory, word);
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry?.isFile()) return path;
  throw new GamedayError(
    'USAGE',
    `${flag} ${word} ${entry === undefined ? 'does not exist' : 'is a folder: name a file'}`,
  );
}

function scriptNamed(word: string, workingDirectory: string): string {
  if (/\.(js|mjs|ts)$/.test(word)) return existingFile('--script', word, workingDirectory);
  throw new GamedayError('USAGE', `--script ${word}: expected a k6 script that ends with .js, .mjs or .ts`);
}

/** Names the system after the job of its nodes, or else after its folder. */
export function suggestedName({ metrics }: Adoption, folder: string, taken: readonly string[]): string {
  const name = nearestName(metrics?.job ?? basename(folder));
  return [...taken, 'gameday'].includes(name) ? `my-${name}` : name;
}
