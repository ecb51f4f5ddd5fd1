/** Describes a system from the files that a team has: a Compose file, k6 scripts and rule files. Nothing is written here. */

import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { ComposeNodes, SystemMetrics } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import { readText } from '../files/read_text.ts';
import { type Layout, layoutOf, namedEndpoint } from '../inputs/compose/layout.ts';
import type { ComposeProject } from '../inputs/compose/project.ts';
import { pushesMetrics } from '../inputs/compose/pushing.ts';
import { readProject } from '../inputs/compose/reading.ts';
import { readScrapeJobs } from '../inputs/compose/scrape_jobs.ts';
import { whyLeftOut } from '../inputs/compose/services.ts';
import { mayPush } from '../inputs/compose/telemetry.ts';
import { alwaysFires } from '../inputs/rules/analysis.ts';
import { type FileRule, readRuleFile } from '../inputs/rules/file.ts';
import { GamedayError } from '../model/error.ts';
import { EXIT } from '../model/exit_code.ts';
import { formatProblem } from '../model/problems.ts';
import type { AlertNotJudged } from '../model/scenario.ts';
import { shellWord } from '../model/shell_word.ts';
import { type AdoptedChart, hasDashboardOf, hasRulesOf, isPartOf, monitoredServices } from './chart.ts';
import { chooseNodes, contextsAround, endpointWord, mountedConfiguration, mountedRules } from './compose_nodes.ts';
import { chooseDashboards } from './dashboards.ts';
import { calledEntries, localAddress, ownServices, portOf, strayAddress } from './entry_choice.ts';
import type { HomeOptions } from './home.ts';
import { chooseEntry, filesWithApplication, NO_APPLICATION } from './load_target.ts';
import { valuesNamedBy } from './named_labels.ts';
import { type Repository, readOrEmpty } from './repository.ts';
import { assertAddressable, rankScripts, whyUnusable } from './script_choice.ts';

/** The user's choices. Paths are absolute. */
export interface AdoptionRequest extends Pick<HomeOptions, 'command' | 'targets'> {
  /** The folder of the manifest. */
  readonly home: string;
  /** Messages give paths from here. */
  readonly workingDirectory: string;
  readonly compose?: readonly string[] | undefined;
  readonly chart?: AdoptedChart | undefined;
  /** Whether the nodes are the chart's pods. Otherwise the chart only adds its monitoring. */
  readonly isChartAlone?: boolean;
  /** What the summary says first. */
  readonly notes?: readonly string[];
  readonly script?: string | undefined;
  readonly rules?: readonly string[] | undefined;
  /** The service that takes the load: `api` or `api:8080`. */
  readonly service?: string | undefined;
  /** Whether to write a script even if the team has one. */
  readonly wantsScript?: boolean;
  /** Where the nodes serve metrics, if that is known. They are then scraped even without rules. */
  readonly metricsPath?: string | undefined;
}

export interface Adoption extends Pick<AdoptionRequest, 'command' | 'targets' | 'chart' | 'isChartAlone'> {
  readonly script: string;
  /** Whether the script does not exist yet, and `init` writes it. */
  readonly isScriptNew: boolean;
  readonly otherScripts: readonly string[];
  readonly ruleFiles: readonly string[];
  /** Those of the files and of the chart. */
  readonly rules: readonly FileRule[];
  readonly dashboards: readonly string[];
  /** It is absent if the nodes are not scraped. */
  readonly metrics?: Pick<SystemMetrics, 'path' | 'job'> | undefined;
  /** Whether a service may push metrics. */
  readonly pushes: boolean;
  /** Without Compose: the `prometheus.yml` that says how pushed metrics are stored. */
  readonly prometheus?: string | undefined;
  /** Its paths are absolute. */
  readonly compose?: ComposeNodes;
  readonly layout?: Layout;
  /** Sentences about what the user should know. */
  readonly notes: readonly string[];
}

/** The team's script is absent if `init` writes one. */
type Found = Pick<Adoption, 'rules'> & { readonly script: string | undefined };

const NEW_SCRIPT = 'k6/load.ts';

/** @throws USAGE, RULES_INVALID */
export async function adopt(request: AdoptionRequest, repository: Repository): Promise<Adoption> {
  const { command, targets, service, home, workingDirectory, chart, isChartAlone } = request;
  const files =
    (command ?? targets) === undefined && !isChartAlone ? await chooseComposeFiles(request, repository) : undefined;
  const project = files && (await readProject(files, service === undefined ? [] : [service]));
  const scripts = rankScripts(repository.scripts(), { project, targets }, home);
  const script = request.wantsScript ? undefined : (request.script ?? scripts[0]?.file);
  const loaded = project === undefined ? [] : mountedRules(project);
  const named = request.rules?.filter((file) => !chart || !hasRulesOf(chart, file, 'expression'));
  const ruleFiles = named ?? (loaded.length > 0 ? loaded : repository.ruleFiles()).filter(lackedBy(request));
  const rules = [...readTeamRules(ruleFiles), ...(chart?.rules ?? [])];
  const dashboards = chooseDashboards(repository, project).filter((file) => !chart || !hasDashboardOf(chart, file));
  const otherScripts = scripts.filter(({ file, isUsable }) => isUsable && file !== script).map(({ file }) => file);
  const common = { script, otherScripts, ruleFiles, rules, dashboards, chart, isChartAlone };
  const nodes =
    files === undefined || project === undefined
      ? { command, targets, ...metricsOutside(request, repository, common), notes: [] }
      : await inCompose(files, project, common, request, repository);
  const notes = [
    ...(request.notes ?? []),
    ...nodes.notes,
    ...(chart?.notes ?? []),
    ...unusedRules(request, repository, ruleFiles),
  ];
  if (script === undefined) return { ...common, ...nodes, notes, script: join(home, NEW_SCRIPT), isScriptNew: true };
  assertAddressable(script, { project, targets }, workingDirectory);
  const defect = request.script === undefined ? whyUnusable(script, home) : undefined;
  const ofScript = defect === undefined ? [] : [`Before you run it: ${relative(workingDirectory, script)} ${defect}.`];
  return { ...common, ...nodes, notes: [...ofScript, ...notes], script, isScriptNew: false };
}

/**
 * Returns the path and the job with which the team's Prometheus or chart scrapes the application. Otherwise it returns the
 * usual path, and the most frequent job of the rules, unless the application can only push.
 */
function metricsOutside(
  { targets, metricsPath, chart }: AdoptionRequest,
  repository: Repository,
  { script, rules }: Found,
): Pick<Adoption, 'metrics' | 'pushes' | 'prometheus'> {
  const { canPush, canServe, usualPath } = repository.metricsLibraries();
  const prometheus = repository.prometheusFiles().find(hasOtlpSettings);
  const pushing = { pushes: canPush || prometheus !== undefined, prometheus };
  const address = targets?.[0] ?? (script && localAddress(script));
  const scraped = address === undefined ? undefined : scrapeAt(address, repository);
  const known = scraped?.path ?? metricsPath ?? chart?.targets[0]?.__metrics_path__;
  if (known === undefined && (rules.length === 0 || (canPush && !canServe))) return pushing;
  const job = scraped?.labels.job ?? chart?.targets[0]?.job ?? valuesNamedBy(rules, 'job')[0];
  return {
    ...pushing,
    metrics: { path: known ?? usualPath, ...(job !== undefined && job !== 'gameday' && { job }) },
  };
}

function hasOtlpSettings(prometheusFile: string): boolean {
  return /^otlp:/m.test(readOrEmpty(prometheusFile));
}

function scrapeAt(url: string, repository: Repository) {
  const ports = [{ target: portOf(url), published: String(portOf(url)) }];
  const onHost = { name: 'host', services: { [new URL(url).hostname]: { ports } } };
  const jobs = repository.prometheusFiles().flatMap((file) => readScrapeJobs(file, onHost));
  return jobs.find(({ port }) => port === portOf(url));
}

function lackedBy({ chart, home }: AdoptionRequest): (ruleFile: string) => boolean {
  return (file) => chart === undefined || !(isPartOf(chart, file, home) || hasRulesOf(chart, file, 'name'));
}

function unusedRules(request: AdoptionRequest, repository: Repository, used: readonly string[]): string[] {
  const { rules, workingDirectory } = request;
  const found = rules === undefined ? repository.filesWithRules().filter(lackedBy(request)) : [];
  const unused = found.filter((file) => !used.includes(file));
  const shown = listText(unused.map((file) => relative(workingDirectory, file)));
  return unused.length === 0
    ? []
    : [`The rules in ${shown} are not judged: --rules chooses the files, which must be Prometheus rule files.`];
}

async function chooseComposeFiles(request: AdoptionRequest, repository: Repository): Promise<readonly string[]> {
  const { compose, workingDirectory, home } = request;
  if (compose !== undefined) return compose;
  const listed = repository.listedComposeFiles();
  if (listed.length > 0) return listed;
  const found = repository.composeFiles();
  if (found.length === 1) return found;
  if (found.length === 0)
    throw new GamedayError(
      'USAGE',
      'found no Compose file: name one with `gameday init --compose FILE`, or running nodes with --targets URL,…',
      { reason: NO_APPLICATION },
    );
  const word = (file: string) => shellWord(relative(workingDirectory, file));
  const script = request.script ?? rankScripts(repository.scripts(), {}, home)[0]?.file;
  const likeliest = script === undefined ? undefined : await filesWithApplication(found, found.slice(0, 1), script);
  const flags = (likeliest ?? found.slice(0, 1)).map((file) => `--compose ${word(file)}`).join(' ');
  throw new GamedayError(
    'USAGE',
    `found several Compose files, ${listText(found.map(word))}: choose one, as in \`gameday init ${flags}\``,
  );
}

async function inCompose(
  files: readonly string[],
  project: ComposeProject,
  { script, rules }: Found,
  request: AdoptionRequest,
  repository: Repository,
): Promise<Pick<Adoption, 'compose' | 'layout' | 'metrics' | 'pushes' | 'notes'>> {
  const { service: chosen, workingDirectory, chart } = request;
  const entry =
    chosen === undefined
      ? await chooseEntry(project, files, { repository, workingDirectory, script })
      : namedEndpoint(project, chosen);
  const entryWord = endpointWord(project, entry);
  const prometheus = choosePrometheus(project, entryWord, repository);
  const jobs = prometheus === undefined ? [] : readScrapeJobs(prometheus, project);
  const { canPush, canServe, usualPath } = repository.metricsLibraries();
  const onlyPushes = canPush && !canServe && pushesMetrics(project, entry.service);
  // Without a prometheus.yml, rules need metrics of every node, which a further service may not have.
  const guessesMetrics =
    prometheus === undefined && (request.metricsPath !== undefined || (rules.length > 0 && !onlyPushes));
  const monitored = guessesMetrics && chart ? monitoredServices(chart, ownServices(project), entry.service) : [];
  const called = guessesMetrics || chosen ? [] : calledEntries(project, script);
  const all = chooseNodes(project, entry, called, [...jobs, ...monitored]);
  // An entry that the chart's monitors leave out has no metrics.
  const withMetrics = all.filter(({ service }) => monitored.some((each) => each.service === service));
  const nodes = withMetrics.length > 0 ? withMetrics : all;
  const services = nodes.map((node) => endpointWord(project, { ...node, path: '' }));
  const compose: ComposeNodes = {
    file: files.length === 1 ? files[0]! : files,
    services,
    ...(entryWord !== services[0] && { entry: entryWord }),
    ...(prometheus !== undefined && { prometheus }),
    ...(guessesMetrics && guessedJobs(services, valuesNamedBy(rules, 'job'))),
  };
  // The manifest's `metrics` says that every node serves them.
  const paths = nodes.map(({ service }) => jobs.find((job) => job.service === service)?.path);
  const scrapedPath = paths.includes(undefined) ? undefined : paths[0];
  const metricsPath = guessesMetrics
    ? (request.metricsPath ?? chart?.targets[0]?.__metrics_path__ ?? usualPath)
    : scrapedPath;
  const metrics = metricsPath === undefined ? undefined : { path: metricsPath };
  const layout = layoutOf(project, prometheus, { compose, metrics });
  const stray = chosen === undefined ? strayAddress(project, script) : undefined;
  const guess = `No service is at ${stray}, which the script names, so the load goes to ${entry.service}: --service chooses another.`;
  return {
    compose,
    layout,
    metrics,
    pushes: takesPushes(layout),
    notes: [...(stray ? [guess] : []), ...composeNotes(layout, request)],
  };
}

function takesPushes(layout: Layout): boolean {
  return mayPush(layout) || layout.started.some((name) => pushesMetrics(layout.project, name));
}

/**
 * Chooses the configuration that the project mounts, or else the first one of the repository. It must scrape or probe a
 * service of a run, or be about pushed metrics.
 */
function choosePrometheus(project: ComposeProject, entry: string, repository: Repository): string | undefined {
  const mounted = mountedConfiguration(project);
  const described = { compose: { file: [], services: [entry] } };
  const files = mounted === undefined ? repository.prometheusFiles() : [mounted];
  return files.find((file) => {
    const layout = layoutOf(project, file, described);
    return layout.scrapes.length > 0 || hasOtlpSettings(file) || (file === mounted && mayPush(layout));
  });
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

function composeNotes({ project, started }: Layout, { home, workingDirectory }: AdoptionRequest): string[] {
  const byReason = Map.groupBy(
    Object.keys(project.services).filter((name) => !started.includes(name)),
    (name) => whyLeftOut(name, project.services[name]!) ?? 'COMPOSE_PROFILES in .env chooses the profiles',
  );
  const leftOut = [...byReason].map(([reason, names]) => `A run does not start ${listText(names)}: ${reason}.`);
  const unignored = contextsAround(project, home)
    .map((context) => join(context, '.dockerignore'))
    .filter((file) => !existsSync(file) || !readFileSync(file, 'utf8').includes('.gameday'))
    .map((file) => `Add **/.gameday to ${relative(workingDirectory, file)}, so that runs do not get into your image.`);
  return [...leftOut, ...unignored];
}

/** @throws RULES_INVALID with the place of each mistake */
export function readTeamRules(files: readonly string[]): FileRule[] {
  const read = files.map((name) => readRuleFile({ name, text: readText(name) }));
  const errors = read.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'error'));
  const details = { problems: errors, exitCode: EXIT.usage };
  if (errors.length > 0) throw new GamedayError('RULES_INVALID', errors.map(formatProblem).join('\n'), details);
  return read.flatMap(({ groups }) => groups.flatMap(({ rules }) => rules));
}

/** Returns the watchdogs, which fire in every run, whatever the system does. */
export function unfitAlerts(rules: readonly FileRule[]): AlertNotJudged[] {
  const watchdogs = rules.flatMap(({ alert, expr }) => (alert && alwaysFires(expr) ? alert : []));
  return [...new Set(watchdogs)].map((alert) => ({ alert, reason: 'it always fires' }));
}
