/** Describes a system from the files that a team has: a Compose file, k6 scripts and rule files. Nothing is written here. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { ComposeNodes } from '../../api/system.ts';
import { groupBy } from '../../basics/group_by.ts';
import { listText } from '../../basics/list_text.ts';
import type { ComposeProject, FileRule } from '../inputs/index.ts';
import {
  endpointAt,
  type Layout,
  layoutOf,
  namedEndpoint,
  readProject,
  readScrapeJobs,
  type ScrapeJob,
  whyLeftOut,
} from '../inputs/index.ts';
import { GamedayError } from '../model/index.ts';
import { addressVariables, sourcesOf, writtenAddresses } from '../programs/index.ts';
import {
  chooseEntry,
  chooseNodes,
  contextsAround,
  endpointWord,
  mountedConfiguration,
  mountedRules,
  mountedScripts,
} from './compose_nodes.ts';
import type { HomeOptions } from './home.ts';
import type { Repository } from './repository.ts';
import { jobsNamedBy, readTeamRules } from './team_rules.ts';

/** The user's choices. Paths are absolute. */
export interface AdoptionRequest extends Pick<HomeOptions, 'command' | 'targets'> {
  /** The folder of the manifest. */
  readonly home: string;
  /** Messages give paths from here. */
  readonly workingDirectory: string;
  readonly compose?: readonly string[] | undefined;
  readonly script?: string | undefined;
  readonly rules?: readonly string[] | undefined;
  /** The service that takes the load: `api` or `api:8080`. */
  readonly service?: string | undefined;
}

export interface Adoption extends Pick<HomeOptions, 'command' | 'targets'> {
  readonly script: string;
  readonly otherScripts: readonly string[];
  readonly ruleFiles: readonly string[];
  readonly rules: readonly FileRule[];
  /** It is absent if the nodes are not scraped. */
  readonly metricsPath?: string | undefined;
  /** Its paths are absolute. */
  readonly compose?: ComposeNodes;
  readonly layout?: Layout;
  /** Sentences about what the user should know. */
  readonly notes: readonly string[];
}

/** Patterns for the names of scripts, from the likeliest first test to the least likely. */
const SCRIPT_RANKS = [/load/i, /smoke/i, /^(?!.*(stress|soak|spike|break|endurance))/i, /./];

/** @throws USAGE, RULES_INVALID */
export async function adopt(request: AdoptionRequest, repository: Repository): Promise<Adoption> {
  const { command, targets } = request;
  const files = command === undefined && targets === undefined ? chooseComposeFiles(request, repository) : undefined;
  const project = files && (await readProject(files));
  const scripts = rankedScripts(repository.scripts(), project);
  const script = request.script ?? scripts[0];
  if (script === undefined)
    throw new GamedayError(
      'USAGE',
      'found no k6 script: name one with --script, or start from a template with `gameday init DIRECTORY`',
    );
  const loaded = project === undefined ? [] : mountedRules(project);
  const ruleFiles = request.rules ?? (loaded.length > 0 ? loaded : repository.ruleFiles());
  const rules = readTeamRules(ruleFiles);
  assertAddressable(script, project, request.workingDirectory);
  const common = { script, otherScripts: scripts.filter((other) => other !== script), ruleFiles, rules };
  const notes = unusedRules(request, repository, ruleFiles);
  if (files === undefined || project === undefined)
    return { ...common, command, targets, metricsPath: rules.length > 0 ? '/metrics' : undefined, notes };
  const nodes = inCompose(files, project, common, request, repository);
  return { ...common, ...nodes, notes: [...composeNotes(project, request), ...notes] };
}

function unusedRules(
  { rules, workingDirectory }: AdoptionRequest,
  repository: Repository,
  used: readonly string[],
): string[] {
  const unused = rules === undefined ? repository.filesWithRules().filter((file) => !used.includes(file)) : [];
  const shown = listText(unused.map((file) => relative(workingDirectory, file)));
  return unused.length === 0
    ? []
    : [`The rules in ${shown} are not judged: --rules chooses the files, which must be Prometheus' own.`];
}

function chooseComposeFiles({ compose, workingDirectory }: AdoptionRequest, repository: Repository): readonly string[] {
  if (compose !== undefined) return compose;
  const found = repository.composeFiles();
  const shown = found.map((file) => relative(workingDirectory, file));
  if (found.length === 1) return found;
  throw new GamedayError(
    'USAGE',
    found.length === 0
      ? 'found no Compose file: name one with `gameday init --compose FILE`, or running nodes with --targets URL,…'
      : `found several Compose files, ${listText(shown)}: choose one, as in \`gameday init --compose ${shown[0]}\``,
  );
}

function rankedScripts(scripts: readonly string[], project: ComposeProject | undefined): string[] {
  const mounted = project === undefined ? [] : mountedScripts(project);
  const rank = (file: string) =>
    SCRIPT_RANKS.findIndex((pattern) => pattern.test(basename(file))) -
    (mounted.includes(file) ? SCRIPT_RANKS.length : 0);
  return scripts.toSorted((a, b) => rank(a) - rank(b));
}

/** Refuses a script that a run could not send to its nodes: its load would go to whatever its text names. */
export function assertAddressable(script: string, project: ComposeProject | undefined, workingDirectory: string): void {
  if (addressVariables(script).length > 0 || sourcesOf(script).some((source) => source.includes('GAMEDAY_LOAD')))
    return;
  const written = writtenAddresses(script);
  if (project !== undefined && written.some((address) => endpointAt(project, address) !== undefined)) return;
  const [address] = written.filter((each) => !/jslib\.k6\.io|githubusercontent/.test(each));
  throw new GamedayError(
    'USAGE',
    `${relative(workingDirectory, script)} reads no variable for its address, so its load would not reach the nodes: ` +
      `write \`__ENV.BASE_URL${address === undefined ? '' : ` || '${address}'`}\` where it has the address`,
  );
}

function inCompose(
  files: readonly string[],
  project: ComposeProject,
  { script, rules }: Pick<Adoption, 'script' | 'rules'>,
  request: AdoptionRequest,
  repository: Repository,
): Pick<Adoption, 'compose' | 'layout' | 'metricsPath'> {
  const entry =
    request.service === undefined
      ? chooseEntry(project, addressVariables(script)[0]?.name, writtenAddresses(script))
      : namedEndpoint(project, request.service);
  const { prometheus, jobs } = choosePrometheus(project, repository);
  const services = chooseNodes(project, entry, jobs);
  const entryWord = endpointWord(project, entry);
  const compose: ComposeNodes = {
    file: files.length === 1 ? files[0]! : files,
    services,
    ...(entryWord !== services[0] && { entry: entryWord }),
    ...(prometheus === undefined ? guessedJobs(services, jobsNamedBy(rules)) : { prometheus }),
  };
  const ownJob = jobs.find(({ service }) => service === services[0]!.split(':')[0]);
  const metricsPath = ownJob?.path ?? (rules.length > 0 ? '/metrics' : undefined);
  const metrics = metricsPath === undefined ? undefined : { path: metricsPath };
  const layout = layoutOf(project, jobs, { compose, metrics });
  return { compose, layout, metricsPath };
}

/**
 * Chooses the configuration that the project mounts, or else the first one that scrapes a service which a run starts.
 */
function choosePrometheus(project: ComposeProject, repository: Repository): { prometheus?: string; jobs: ScrapeJob[] } {
  const mounted = mountedConfiguration(project);
  for (const prometheus of mounted === undefined ? repository.prometheusFiles() : [mounted]) {
    const jobs = readScrapeJobs(prometheus, project).filter(
      ({ service }) => !whyLeftOut(service, project.services[service]!),
    );
    if (jobs.length > 0) return { prometheus, jobs };
  }
  return { jobs: [] };
}

/**
 * Gives each service the job in the rules whose name contains the service's name. A single service gets the most
 * frequent job.
 */
function guessedJobs(words: readonly string[], named: readonly string[]): Pick<ComposeNodes, 'jobs'> {
  const pairs = words.flatMap((word) => {
    const service = word.split(':')[0]!;
    if (named.includes(service)) return [];
    const job = named.find((each) => each.includes(service)) ?? (words.length === 1 ? named[0] : undefined);
    return job === undefined ? [] : [[service, job] as const];
  });
  return pairs.length === 0 ? {} : { jobs: Object.fromEntries(pairs) };
}

function composeNotes(project: ComposeProject, { home, workingDirectory }: AdoptionRequest): string[] {
  const byReason = groupBy(Object.keys(project.services), (name) => whyLeftOut(name, project.services[name]!));
  const leftOut = [...byReason].flatMap(([reason, names]) =>
    reason === undefined ? [] : `A run does not start ${listText(names)}: ${reason}.`,
  );
  const unignored = contextsAround(project, home)
    .map((context) => join(context, '.dockerignore'))
    .filter((file) => !existsSync(file) || !readFileSync(file, 'utf8').includes('.gameday'))
    .map((file) => `Add **/.gameday to ${relative(workingDirectory, file)}, so that runs do not get into your image.`);
  return [...leftOut, ...unignored];
}
