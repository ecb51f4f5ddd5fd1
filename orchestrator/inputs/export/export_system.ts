/** Turns the rules of a system into rules for a Prometheus in production. */
import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { parseLabels } from '../../model/kubernetes_labels.ts';
import { objectiveMetricName, type Scenario } from '../../model/scenario.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { durationLiteral } from '../../model/units.ts';
import { ruleFiles, type Systems } from '../manifest/systems.ts';
import { RUNBOOKS } from '../project.ts';
import { type Export, type ExportOptions, exportRules } from '../rules/export.ts';
import { type FileGroup, rulesYaml } from '../rules/file.ts';
import { HomeRules } from '../rules/home_rules.ts';
import { readRuleSources } from '../rules/rule_set.ts';
import { seriesRules } from '../rules/series_rules.ts';
import { SAMPLES_IN_RANGE_MIN } from '../rules/short_range.ts';
import { nodeAlert } from './node_alert.ts';
import { parseAssignment, refuseMissing, refuseUnknown } from './objectives.ts';
import { exportRemarks } from './remarks.ts';
import { runbookWarnings } from './runbook_ranges.ts';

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
  const faster = `, or scrape more often and give --scrape-interval ${durationLiteral(fittingMs)}`;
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
