/** Turns the rules of a system into rules for a Prometheus in production. */
import { join, posix } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { parseLabels } from '../../model/kubernetes_labels.ts';
import { NODE_ALERT } from '../../model/other_alerts.ts';
import { RUNBOOKS } from '../../model/runbook_text.ts';
import { type Objective, objectiveMetricName, type Scenario } from '../../model/scenario.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { durationLiteral, parseObjective } from '../../model/units.ts';
import { ruleFiles, type Systems } from '../manifest/systems.ts';
import { type Export, type ExportOptions, exportRules } from '../rules/export.ts';
import { type FileGroup, type RuleSource, readRuleFile, rulesYaml } from '../rules/file.ts';
import { HomeRules } from '../rules/home_rules.ts';
import { pathOfLink, RUNBOOK_LINK } from '../rules/link_bases.ts';
import { isInRepository } from '../rules/links.ts';
import { nodeRules, type WatchedNodes } from '../rules/node_rules.ts';
import { readRuleSources } from '../rules/rule_set.ts';
import { seriesRules } from '../rules/series_rules.ts';
import { SAMPLES_IN_RANGE_MIN } from '../rules/short_range.ts';
import { exportRemarks } from './remarks.ts';
import { runbookWarnings } from './runbook_ranges.ts';

const RUNBOOK = `docs/runbooks/${NODE_ALERT}.md`;

interface NodeAlert {
  readonly source: RuleSource;
  readonly remarks: readonly string[];
}

export interface ExportRequest {
  readonly format: 'prometheus' | 'prometheusrule';
  /** The objectives of a scenario. */
  readonly objectives?: Scenario['objectives'];
  /** Further objectives, each written as `name=value`. */
  readonly objective: readonly string[];
  /** The scrape interval in milliseconds. */
  readonly scrapeInterval: number;
  /** Unless the user has given the interval, it is shortened to one at which all rules work. */
  readonly isIntervalGiven?: boolean;
  readonly job?: string;
  readonly nodes?: number;
  readonly runbookBase?: string;
  readonly dashboardBase?: string;
  /** The name of the PrometheusRule. */
  readonly name?: string;
  /** Its labels, each written as `key=value`. */
  readonly label: readonly string[];
}

/** Kubernetes requires a DNS subdomain as in RFC 1123. */
const RESOURCE_NAME = /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/;
const RESOURCE_NAME_LENGTH_MAX = 253;

/**
 * Returns the YAML of the export, and remarks on what was changed and left out.
 * @throws USAGE, RULES_INVALID
 */
export async function exportSystemRules(
  place: { readonly root: string; readonly systems: Systems },
  manifest: SystemManifest,
  request: ExportRequest,
): Promise<{ readonly text: string; readonly remarks: readonly string[] }> {
  const { root, systems } = place;
  // Check the rules now: the production Prometheus would refuse the same mistakes.
  await new HomeRules(root, systems.home).of(manifest);
  const sources = await readRuleSources(ruleFiles(root, systems.home, manifest.files.rules));
  const given = request.objective.map(parseAssignment);
  const objectives = new Map(
    [...Object.entries(request.objectives ?? {}), ...given].map(([name, objective]) => [
      objectiveMetricName(name, objective),
      objective.value,
    ]),
  );
  const written = manifest.metrics?.job ?? manifest.name;
  const { runbookBase, dashboardBase, scrapeInterval: scrapeIntervalMs, job = written } = request;
  const asked = {
    objectives,
    runbookBase,
    dashboardBase,
    scrapeIntervalMs,
    job: { written, actual: job },
  };
  const own = sources.filter(({ name }) => manifest.files.rules.some((file) => name === join(systems.home, file)));
  const nodes = manifest.metrics && nodeAlert(place, { system: manifest.name, job, count: request.nodes }, own);
  const { result, options, warnings } = fitInterval(asked, request, (each) =>
    exportRules(nodes ? [...sources, nodes.source] : sources, each, seriesRules(manifest)),
  );
  refuseUnknown(given, result);
  refuseMissing(result);
  if (request.isIntervalGiven && result.misfits.length > 0)
    throw new GamedayError('USAGE', misfitsText(result, options));
  const { groups } = result;
  if (groups.length === 0) throw new GamedayError('USAGE', `${manifest.name} has no alerts that work outside a run`);
  const runbooks = { home: systems.home, system: manifest.name, folder: manifest.files.runbooks ?? RUNBOOKS };
  return {
    text: rulesYaml(request.format === 'prometheus' ? { groups } : prometheusRule(groups, manifest.name, request)),
    remarks: [
      ...exportRemarks(result, options),
      ...(nodes?.remarks ?? []),
      ...runbookWarnings(result, runbooks, options.scrapeIntervalMs),
      ...warnings,
    ],
  };
}

/** The default interval is only a guess, and no reason to refuse rules that work at a shorter one. */
function fitInterval(
  asked: ExportOptions,
  { isIntervalGiven }: ExportRequest,
  exportWith: (options: ExportOptions) => Export,
) {
  const first = exportWith(asked);
  if (isIntervalGiven || first.misfits.length === 0) return { result: first, options: asked, warnings: [] };
  const options = { ...asked, scrapeIntervalMs: Math.max(SCRAPE_MS, longestFittingMs(first)) };
  const needed = formatDuration(options.scrapeIntervalMs);
  const warning = `warning: this export needs a scrape every ${needed}, since ${misfitsText(first, asked)}`;
  return { result: exportWith(options), options, warnings: [warning] };
}

/** Returns the longest interval of whole seconds at which the rules that cannot be widened work as they are. */
function longestFittingMs({ misfits }: Export): number {
  return Math.floor(Math.min(...misfits.map(({ intervalMsMax }) => intervalMsMax)) / 1000) * 1000;
}

function misfitsText(result: Export, { scrapeIntervalMs }: ExportOptions): string {
  const fittingMs = longestFittingMs(result);
  const faster = `, or scrape more often and pass --scrape-interval ${durationLiteral(fittingMs)}`;
  const lines = [
    `these rules cannot be widened for a scrape every ${formatDuration(scrapeIntervalMs)}:`,
    ...new Set(result.misfits.map(({ rule, because }) => `  ${rule}: ${because}`)),
    `write them with ranges of ${formatDuration(SAMPLES_IN_RANGE_MIN * scrapeIntervalMs)} or more, in \`expr\` or in the annotation \`export_expr\`${fittingMs < SCRAPE_MS ? '' : faster}`,
  ];
  return lines.join('\n');
}

function prometheusRule(groups: readonly FileGroup[], system: string, request: ExportRequest): object {
  const name = request.name ?? `gameday-${system}`.toLowerCase().replaceAll(/[^-a-z0-9.]/g, '-');
  if (!RESOURCE_NAME.test(name) || name.length > RESOURCE_NAME_LENGTH_MAX)
    throw new GamedayError(
      'USAGE',
      `--name ${name}: Kubernetes allows only lower-case letters, digits, dashes and dots, at most ${RESOURCE_NAME_LENGTH_MAX}`,
    );
  return {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name, ...(request.label.length > 0 && { labels: parseLabels(request.label) }) },
    spec: { groups },
  };
}

// The alert for dead nodes in an export. Its runbook is Gameday's, so the repository of a user's system needs a copy.

/** @param own the system's rule files */
function nodeAlert(
  { root, systems }: { readonly root: string; readonly systems: Systems },
  nodes: WatchedNodes,
  own: readonly RuleSource[],
): NodeAlert {
  const expected =
    nodes.count === undefined
      ? 'as many as in the last day: without --nodes, it is silent if your Prometheus has no such job'
      : `${nodes.count} of them`;
  const remarks = [`${NODE_ALERT} watches the targets with job="${nodes.job}" (--job), and expects ${expected}`];
  const runbook = posix.join(runbookFolder(own), `${NODE_ALERT}.md`);
  if (isInRepository(runbook, systems.home)) return { source: nodeRules(root, nodes, runbook), remarks };
  const advice = `${NODE_ALERT} has no link to a runbook: copy ${join(root, RUNBOOK)} to ${runbook}, and export again`;
  return { source: nodeRules(root, nodes, null), remarks: [...remarks, advice] };
}

/** Returns the folder of the system's runbooks, as its links name it. */
function runbookFolder(own: readonly RuleSource[]): string {
  const rules = own.flatMap((source) => readRuleFile(source).groups.flatMap((group) => group.rules));
  const [path] = rules.flatMap((rule) => pathOfLink(rule, RUNBOOK_LINK) ?? []);
  return path === undefined ? 'runbooks' : posix.dirname(path);
}

/** Reads the objectives of an export, and checks that they are those which its rules need. */
function parseAssignment(text: string): readonly [string, Objective] {
  const [name = '', value = ''] = text.split(/=(.*)/s);
  const objective = parseObjective(value);
  if (!/^[a-z][a-z0-9_]*$/.test(name) || objective === undefined)
    throw new GamedayError(
      'USAGE',
      `--objective ${text}: expected name=value, such as write_p99=50ms, availability=99.9% or throughput=100/s`,
    );
  return [name, objective];
}

const METRIC = /^gameday_objective_(\w+)_(seconds|ratio|per_second)$/;
const UNIT_EXAMPLE = { seconds: '50ms', ratio: '99.9%', per_second: '100/s' } as const;

function parseMetricName(metric: string): { readonly name: string; readonly unit: keyof typeof UNIT_EXAMPLE } {
  const [, name = metric, unit = 'seconds'] = METRIC.exec(metric) ?? [];
  return { name, unit: unit as keyof typeof UNIT_EXAMPLE };
}

function refuseUnknown(given: readonly (readonly [string, Objective])[], { objectives }: Export): void {
  const known = [...objectives].map(parseMetricName);
  for (const [name, objective] of given) {
    if (objectives.has(objectiveMetricName(name, objective))) continue;
    const other = known.find((one) => one.name === name);
    if (other !== undefined)
      throw new GamedayError(
        'USAGE',
        `the objective ${name} has the wrong unit: write it like ${name}=${UNIT_EXAMPLE[other.unit]}`,
      );
    const names = known.map((one) => one.name);
    throw new GamedayError(
      'USAGE',
      `unknown objective "${name}": ${names.length === 0 ? 'the rules of this system have none' : `expected ${names.join(', ')}`}${suggestion(name, names)}`,
    );
  }
}

function refuseMissing({ missing }: Export): void {
  if (missing.size === 0) return;
  const parts = [...missing].map(([metric, rules]) => {
    const { name, unit } = parseMetricName(metric);
    return `${rules.join(', ')} ${rules.length === 1 ? 'needs' : 'need'} the objective ${name}: --objective ${name}=${UNIT_EXAMPLE[unit]}`;
  });
  throw new GamedayError('USAGE', `${parts.join('; ')}, or use --scenario with a scenario that sets it`);
}
