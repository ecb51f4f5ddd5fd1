/** `rules export`: the rules of a system for a Prometheus in production. */

import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { noteWritten } from '../../files/housekeeping.ts';
import { ruleFiles } from '../../inputs/manifest/systems.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { type Export, type ExportOptions, exportRules } from '../../inputs/rules/export.ts';
import { type FileGroup, rulesYaml } from '../../inputs/rules/file.ts';
import { HomeRules } from '../../inputs/rules/home_rules.ts';
import { readRuleSources } from '../../inputs/rules/rule_set.ts';
import { seriesRules } from '../../inputs/rules/series_rules.ts';
import { SAMPLES_IN_RANGE_MIN } from '../../inputs/rules/short_range.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { suggestion } from '../../model/problems.ts';
import type { Objective } from '../../model/scenario.ts';
import { objectiveMetricName } from '../../model/scenario.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { durationLiteral, parseObjective } from '../../model/units.ts';
import { type Context, note, print } from '../cli/context.ts';
import { contextOf, type SystemFlags } from '../cli/system_choice.ts';
import { nodeAlert } from './node_alert.ts';
import { exportRemarks } from './remarks.ts';

export interface ExportFlags extends SystemFlags {
  readonly format: 'prometheus' | 'prometheusrule';
  readonly scenario?: string;
  /** `name=value`, as written. */
  readonly objective: readonly string[];
  /** In milliseconds. */
  readonly scrapeInterval: number;
  readonly isIntervalGiven?: boolean;
  readonly job?: string;
  readonly nodes?: number;
  readonly runbookBase?: string;
  readonly dashboardBase?: string;
  readonly name?: string;
  /** `key=value`, as written. */
  readonly label: readonly string[];
  readonly output?: string;
}

/** Kubernetes: DNS subdomain of RFC 1123. */
const RESOURCE_NAME = /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/;
const RESOURCE_NAME_LENGTH_MAX = 253;

export async function exportCommand(command: Context, flags: ExportFlags): Promise<ExitCode> {
  const context = await contextOf(command, flags, { scenarios: flags.scenario === undefined ? [] : [flags.scenario] });
  const scenario = flags.scenario === undefined ? undefined : await loadScenario(context, flags.scenario);
  const word = flags.system !== undefined && context.systems.names().includes(flags.system) ? flags.system : undefined;
  const manifest = await context.systems.manifest(word ?? scenario?.system ?? onlySystem(context));
  // Check the rules now: the production Prometheus would refuse the same mistakes.
  await new HomeRules(context.root, context.systems.home).of(manifest);
  const files = ruleFiles(context.root, context.systems.home, manifest.files.rules);
  const sources = await readRuleSources(files);
  const given = flags.objective.map(parseAssignment);
  const objectives = new Map(
    [...Object.entries(scenario?.objectives ?? {}), ...given].map(([name, objective]) => [
      objectiveMetricName(name, objective),
      objective.value,
    ]),
  );
  const { runbookBase, dashboardBase, scrapeInterval: scrapeIntervalMs, job = manifest.name } = flags;
  const asked = {
    objectives,
    runbookBase,
    dashboardBase,
    scrapeIntervalMs,
    job: { written: manifest.name, actual: job },
  };
  const own = sources.filter(({ name }) =>
    manifest.files.rules.some((file) => name === join(context.systems.home, file)),
  );
  const nodes = manifest.metrics && nodeAlert(context, { system: manifest.name, job, count: flags.nodes }, own);
  const exportWith = (options: ExportOptions) =>
    exportRules(nodes ? [...sources, nodes.source] : sources, options, seriesRules(manifest));
  const first = exportWith(asked);
  // The default is only a guess at the interval, and no reason to refuse rules that work at a shorter one.
  const isShortened = !flags.isIntervalGiven && first.misfits.length > 0;
  const options = isShortened ? { ...asked, scrapeIntervalMs: Math.max(SCRAPE_MS, fittingMsOf(first)) } : asked;
  const result = isShortened ? exportWith(options) : first;
  refuseUnknown(given, result);
  refuseMissing(result);
  if (flags.isIntervalGiven && result.misfits.length > 0) throw new GamedayError('USAGE', misfitsText(result, options));
  if (result.groups.length === 0)
    throw new GamedayError('USAGE', `${manifest.name} has no alerts that work outside a run`);
  const { groups } = result;
  const text = rulesYaml(flags.format === 'prometheus' ? { groups } : prometheusRule(groups, manifest.name, flags));
  if (flags.output === undefined) print(context, text.trimEnd());
  else {
    const file = resolve(context.workingDirectory, flags.output);
    writeFileSync(file, text);
    noteWritten(file);
  }
  if (flags.format === 'prometheus' && (flags.name !== undefined || flags.label.length > 0))
    note(context, '--name and --label are not used: a rule file of Prometheus has neither');
  for (const line of [...exportRemarks(result, options), ...(nodes?.remarks ?? [])]) note(context, line);
  if (isShortened) {
    const needed = formatDuration(options.scrapeIntervalMs);
    note(context, `warning: this export needs a scrape every ${needed}, since ${misfitsText(first, asked)}`);
  }
  return EXIT.pass;
}

async function loadScenario(context: Context, word: string) {
  const entries = context.catalogue.find([word], context.workingDirectory);
  const [entry] = entries;
  if (entry === undefined || entries.length > 1)
    throw new GamedayError('USAGE', `--scenario ${word} stands for ${entries.length} scenarios: name one`);
  return (await scenarioLoader(context.root, context.systems).load(entry.file, { ci: false, timeScale: 1 })).scenario;
}

function onlySystem({ systems }: Context): string {
  const [name, ...more] = systems.names();
  if (name === undefined || more.length > 0)
    throw new GamedayError('USAGE', `name a system: --system ${systems.names().join(', --system ')}`);
  return name;
}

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

function objectiveOf(metric: string): { readonly name: string; readonly unit: keyof typeof UNIT_EXAMPLE } {
  const [, name = metric, unit = 'seconds'] = METRIC.exec(metric) ?? [];
  return { name, unit: unit as keyof typeof UNIT_EXAMPLE };
}

function refuseUnknown(given: readonly (readonly [string, Objective])[], { objectives }: Export): void {
  const known = [...objectives].map(objectiveOf);
  for (const [name, objective] of given) {
    if (objectives.has(objectiveMetricName(name, objective))) continue;
    const other = known.find((one) => one.name === name);
    if (other !== undefined)
      throw new GamedayError(
        'USAGE',
        `the objective ${name} has another unit: write it like ${name}=${UNIT_EXAMPLE[other.unit]}`,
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
    const { name, unit } = objectiveOf(metric);
    return `${rules.join(', ')} ${rules.length === 1 ? 'needs' : 'need'} the objective ${name}: --objective ${name}=${UNIT_EXAMPLE[unit]}`;
  });
  throw new GamedayError('USAGE', `${parts.join('; ')}, or --scenario with one that has it`);
}

/** The longest interval of whole seconds at which the rules that cannot be widened work as they are. */
function fittingMsOf({ misfits }: Export): number {
  return Math.floor(Math.min(...misfits.map(({ intervalMsMax }) => intervalMsMax)) / 1000) * 1000;
}

function misfitsText(result: Export, { scrapeIntervalMs }: ExportOptions): string {
  const fittingMs = fittingMsOf(result);
  const faster = `, or scrape more often and give --scrape-interval ${durationLiteral(fittingMs)}`;
  const lines = [
    `these rules cannot be widened for a scrape every ${formatDuration(scrapeIntervalMs)}:`,
    ...new Set(result.misfits.map(({ rule, because }) => `  ${rule}: ${because}`)),
    `write them with ranges of ${formatDuration(SAMPLES_IN_RANGE_MIN * scrapeIntervalMs)} or more, in \`expr\` or in the annotation \`export_expr\`${fittingMs < SCRAPE_MS ? '' : faster}`,
  ];
  return lines.join('\n');
}

function prometheusRule(groups: readonly FileGroup[], system: string, flags: ExportFlags): object {
  const name = flags.name ?? `gameday-${system}`.toLowerCase().replaceAll(/[^-a-z0-9.]/g, '-');
  if (!RESOURCE_NAME.test(name) || name.length > RESOURCE_NAME_LENGTH_MAX)
    throw new GamedayError(
      'USAGE',
      `--name ${name}: Kubernetes allows only lower-case letters, digits, dashes and dots, at most ${RESOURCE_NAME_LENGTH_MAX}`,
    );
  const labels = flags.label.map((text) => {
    const [key = '', value] = text.split(/=(.*)/s);
    if (key === '' || value === undefined) throw new GamedayError('USAGE', `--label ${text}: expected key=value`);
    return [key, value] as const;
  });
  return {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name, ...(labels.length === 0 ? {} : { labels: Object.fromEntries(labels) }) },
    spec: { groups },
  };
}
