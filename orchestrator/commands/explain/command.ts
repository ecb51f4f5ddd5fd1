/** `explain`: everything that is known about one alert, for the person on call. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { lastDrill } from '../../drill/index.ts';
import { readAlerts, rulesNamed } from '../../inputs/alerts.ts';
import { withLinkTargets } from '../../inputs/pages.ts';
import { readRules } from '../../inputs/rules/catalogue.ts';
import type { AlertingRule } from '../../inputs/rules/rule_set.ts';
import { expandTemplate } from '../../inputs/rules/text.ts';
import { isTestDrill } from '../../model/drill.ts';
import { formatDuration } from '../../model/duration.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { RUNBOOKS, runbookFor } from '../../model/runbook_text.ts';
import { assignments, usedIn } from '../../model/runbook_variables.ts';
import { commandRules, currentState } from '../../run/index.ts';
import { type Context, commandFor, pathWord, print, printJson } from '../cli/context.ts';
import { type ChosenSystem, contextOf, type SystemFlags } from '../cli/system_choice.ts';
import { drillText } from '../drill/result.ts';
import { type ClusterState, clusterState, runningSystems, stateText } from './clusters.ts';

export async function explainCommand(
  command: Context,
  alert: string,
  flags: SystemFlags & { readonly json: boolean },
): Promise<ExitCode> {
  const chosen = await contextOf(command, flags, { alerts: [alert] });
  const running = await withAlert(await runningSystems(command, flags.system), alert);
  // The alert of a cluster that is up can be explained in any folder.
  const context = running.length === 0 || (await readAlerts(chosen)).has(alert) ? chosen : running[0]!.context;
  const runRules = await readAlerts(context);
  const ofCommands = await readRules(context.root, Object.values(await commandRules(context.root)));
  const named = rulesNamed(alert, new Map([...ofCommands.alerts, ...runRules]));
  // Several rules may share a name. Their summary, drill and runbook are shown once.
  const rule = named.find(({ annotations }) => annotations.drill !== undefined) ?? named[0]!;
  const runbooks = (await runbookFolders(context)).map((folder) => join(folder, `${alert}.md`));
  const file = runbooks.find((path) => existsSync(path));
  const systems = (await context.systems.manifests()).map(({ name }) => name);
  const runbook = file === undefined ? null : readRunbook(file, systems);
  const drilled = lastDrill(context.directories.data, alert);
  const clusters = await Promise.all(running.map((system) => clusterState(system, alert)));
  const inRun = await currentState(context.directories, alert, rule.expression.text);
  const states = [...(inRun === undefined ? [] : [inRun]), ...clusters.map(stateText)];
  if (flags.json) {
    const documents = named.map(({ name, forMs, labels, annotations, place, expression }) => ({
      alert: name,
      expr: expression.text.trim(),
      forMs,
      labels,
      annotations,
      place,
    }));
    const more = documents.length > 1 ? { rules: documents } : {};
    const now = states.join('; ') || null;
    printJson(context, { ...documents[0], ...more, runbook, lastDrill: drilled ?? null, now, clusters });
  } else {
    const { bold } = context.terminal.outColors;
    const last = drilled
      ? drillText(drilled)
      : !isTestDrill(rule.annotations.drill ?? '')
        ? `never run here: run \`${commandFor(context, `drill ${alert}`, '')}\``
        : "a test in Gameday's repository";
    const { drill } = rule.annotations;
    const facts = [
      [
        'drill',
        drill === undefined ? 'none: add the annotation `drill` with the name of a scenario' : `${drill}: ${last}`,
      ],
      ...(rule.annotations.stays === undefined ? [] : [['stays', rule.annotations.stays]]),
      ...(states.length === 0 ? ['no run in progress, and no cluster with this alert is up'] : states).map((text) => [
        'now',
        text,
      ]),
    ];
    const [active] = clusters.flatMap(({ alerts }) => alerts);
    const summary = expandTemplate(rule.annotations.summary ?? '', active && { labels: active.labels, peak: null });
    print(context, `${bold(alert)}  ${summary}\n`);
    const show = (name = '', text = '') => print(context, `${name.padEnd(9)} ${text}`);
    for (const one of named) {
      print(context, `${indented(one)}\n`);
      show('severity', one.labels.severity ?? 'none');
      show('rule', `${pathWord(context, one.place)}, for ${formatDuration(one.forMs)}`);
      if (one !== named.at(-1)) print(context, '');
    }
    for (const [name, text] of facts) show(name, text);
    for (const cluster of clusters) showVariables(context, cluster, runbook ?? '');
    print(context, `\n${runbook ?? `it has no runbook: write ${pathWord(context, runbooks[0]!)}`}`);
  }
  return EXIT.pass;
}

/** Returns the systems whose own or shared rules have the alert. */
async function withAlert(systems: readonly ChosenSystem[], alert: string): Promise<ChosenSystem[]> {
  const found: ChosenSystem[] = [];
  for (const system of systems) {
    const rules = await readAlerts(system.context, system.name);
    if (rules.has(alert)) found.push(system);
  }
  return found;
}

/** A terminal cannot follow a relative link, so each becomes the URL of its file. */
function readRunbook(file: string, systems: readonly string[]): string {
  const text = runbookFor(readFileSync(file, 'utf8'), systems).trim();
  return withLinkTargets(text, ({ path, fragment }) => pathToFileURL(join(dirname(file), path)).href + fragment);
}

/** Prints the variables that the runbook's commands need, for the first node about which the alert fires. */
function showVariables(context: Context, cluster: ClusterState, runbook: string): void {
  const { variables } = cluster.alerts.find(({ state }) => state === cluster.state) ?? cluster;
  const lines = assignments(usedIn(runbook, variables));
  if (lines.length === 0) return;
  print(context, `\nTo run the commands below on the cluster ${cluster.system}, paste this first:\n`);
  for (const line of lines) print(context, `    ${line}`);
}

function indented({ expression }: AlertingRule): string {
  return expression.text
    .trim()
    .split('\n')
    .map((line) => `    ${line}`)
    .join('\n');
}

/** Returns the systems' own folders of runbooks, then the shared folder. */
async function runbookFolders({ root, systems }: Context): Promise<string[]> {
  const own = (await systems.manifests()).map(({ files }) => join(systems.home, files.runbooks ?? RUNBOOKS));
  return [...own, join(root, RUNBOOKS)];
}
