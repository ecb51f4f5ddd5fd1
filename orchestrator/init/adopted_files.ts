/** Generates a manifest and a scenario that point to a team's files where they are. */

import { parse, relative, sep } from 'node:path';
import { stringify } from 'yaml';
import type { KubernetesChart } from '../../api/kubernetes.ts';
import { needsRate } from '../inputs/scenario/script_load.ts';
import { secretValues } from '../inputs/secrets/kubernetes.ts';
import type { AlertNotJudged } from '../model/scenario.ts';
import { codeOf } from '../programs/k6/imports.ts';
import { STAND_IN } from '../programs/k6/own_load.ts';
import { namedStatuses } from '../programs/k6/statuses.ts';
import { type Adoption, unfitAlerts } from './adoption.ts';
import { variableOf } from './chart.ts';
import { argumentText, type HomeFile, nearestName } from './home.ts';
import { Code, oneLine } from './script/literal.ts';

/** With more criteria on lines of their own, manifest and scenario together would exceed 20 lines. */
const CRITERION_LINES_MAX = 4;
/** Below this availability a run without the objective would be inconclusive. With the objective it fails. */
const AVAILABILITY = '95%';

/**
 * Returns the manifest, and a scenario for the script.
 * @param home an absolute path
 * @param allowsWrites whether a script of `init` may write outside a copy
 */
export function adoptedFiles(name: string, home: string, adoption: Adoption, allowsWrites = false): HomeFile[] {
  const { script, rules, isScriptNew } = adoption;
  const scenario = scenarioText({ system: name, home, script, isScriptNew, unfit: unfitAlerts(rules) });
  // A copy needs no permission, and it would also hold for a later run with --targets.
  const writes = allowsWrites && isScriptNew && adoption.compose === undefined && !adoption.isChartAlone;
  return [
    { path: 'system.ts', text: manifestText(name, home, adoption, writes) },
    { path: `scenarios/${scenarioName(script)}.yaml`, text: scenario },
  ];
}

export function scenarioName(script: string): string {
  return nearestName(parse(script).name, 'load');
}

function manifestText(name: string, home: string, adoption: Adoption, allowsWrites: boolean): string {
  const { compose, command, targets, metrics, ruleFiles, dashboards, prometheus, script } = adoption;
  const path = (file: string) => pathFromHome(home, file);
  const paths = (files: readonly string[]) => (files.length === 0 ? undefined : files.map(path));
  const files = { rules: paths(ruleFiles), dashboards: paths(dashboards), prometheus: prometheus && path(prometheus) };
  const fields = {
    version: 1,
    name,
    ports: command && ['http'],
    compose: compose && {
      ...compose,
      file: typeof compose.file === 'string' ? path(compose.file) : compose.file.map(path),
      prometheus: compose.prometheus && path(compose.prometheus),
    },
    kubernetes: adoption.chart && withoutSecrets(adoption.chart.field),
    elsewhere: targets && { targets },
    metrics: metrics && { path: metrics.path, job: metrics.job === name ? undefined : metrics.job },
    files: Object.values(files).some(Boolean) ? files : undefined,
    environment: allowsWrites ? { ALLOW_WRITES: 'true' } : undefined,
    defaultScenario: scenarioName(script),
  };
  const lines = Object.entries(fields).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}: ${oneLine(value)}`,
  );
  if (command !== undefined) lines.splice(3, 0, startText(command));
  return `export default {\n${lines.map((line) => `  ${line},\n`).join('')}};\n`;
}

function withoutSecrets(chart: KubernetesChart) {
  const read = secretValues(chart.set).map(([key]) => [key, new Code(`process.env.${variableOf(key)} ?? ''`)]);
  return { ...chart, set: chart.set && { ...chart.set, ...Object.fromEntries(read) } };
}

/** The node learns its port from `PORT`, as with the template. */
function startText([program = '', ...words]: readonly string[]): string {
  const fields = `command: ${oneLine(program)}, arguments: [${words.map(argumentText).join(', ')}], environment: { PORT: String(node.ports.http) }`;
  return `start: (node) => ({ ${fields} })`;
}

function pathFromHome(home: string, file: string): string {
  return relative(home, file).replaceAll(sep, '/');
}

export interface ScriptScenario {
  readonly system: string;
  /** `home` and `script` are absolute paths. */
  readonly home: string;
  readonly script: string;
  /** Whether `init` writes the script. It may not exist yet. */
  readonly isScriptNew?: boolean;
  readonly unfit: readonly AlertNotJudged[];
}

/** Returns a scenario in which the script makes the load, no fault is injected, and all alerts must stay silent. */
export function scenarioText({ system, home, script, isScriptNew, unfit }: ScriptScenario): string {
  const pace = { rate: `${STAND_IN.ratePerSecond}/s`, duration: `${STAND_IN.durationMs / 1000}s` };
  const load = { script: pathFromHome(home, script), ...(!isScriptNew && needsRate(script) && pace) };
  const criteria = [
    ...unfit.map(({ alert, reason }) => ({ alert, not_judged: reason })),
    { alert: 'others', expect: 'silent', stretch: 'auto' },
  ];
  const listed =
    criteria.length > CRITERION_LINES_MAX
      ? ` ${flow(criteria)}`
      : criteria.map((each) => `\n  - ${flow(each)}`).join('');
  const lines = [
    'version: 2',
    `id: ${`${system}-${scenarioName(script)}`.slice(0, 64)}`,
    `title: ${flow(`${system} under the load of ${parse(script).base}`.slice(0, 120))}`,
    `system: ${flow(system)}`,
    `load: ${flow(load)}`,
    ...(!isScriptNew && judgesOwnFailures(script) ? [] : [`objectives: { availability: ${AVAILABILITY} }`]),
    `criteria:${listed}`,
  ];
  return `${lines.join('\n')}\n`;
}

function flow(value: unknown): string {
  return stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();
}

/** Whether the script says how many requests may fail, or provokes failures on purpose. */
function judgesOwnFailures(script: string): boolean {
  return codeOf(script).lines.flat().includes('http_req_failed') || namedStatuses(script).length > 0;
}
