/**
 * Describes the checks and faults that a manifest rules out by omitting fields. They are shown before a run, since an
 * alert that cannot fire proves nothing.
 */

import type { SystemManifest } from '../../../api/system.ts';
import { appliesTo } from '../../../checkers/index.ts';
import { LEADER_METRIC } from '../../model/bridge.ts';
import type { WithContainers } from '../../model/containers.ts';
import { baseUrl, urlOf } from '../../model/node_address.ts';
import { CHECKERS, type Checker, missingHook } from '../checkers/list.ts';

/** An alerting rule and the metrics without which it cannot be decided. */
export interface JudgedRule {
  readonly name: string;
  readonly metrics: readonly string[];
}

/** The orchestrator exports this metric for every system whose manifest has `checkers`. */
const CHECKER_PENDING = 'gameday_checker_pending';

/** Matches the metrics of the orchestrator, k6 and Prometheus itself, and recording rules, whose names have a colon. */
const NOT_A_NODE_METRIC = /^(gameday_|k6_|up$|scrape_)|:/;
/** The orchestrator exports this metric if the nodes are scraped. */
const NODES_EXPECTED = 'gameday_nodes_expected';

const ALERTS_SHOWN = 6;

/**
 * Returns why a rule that needs these metrics can never be decided for the system, or undefined when it may be.
 * @param isOwn whether it is the system's own rule, whose metrics the nodes may push
 */
export function neverJudged(metrics: readonly string[], manifest: SystemManifest, isOwn = false): string | undefined {
  const needed = isOwn ? metrics.filter((metric) => NOT_A_NODE_METRIC.test(metric)) : metrics;
  return needed.map((metric) => whyNeverExported(metric, manifest)).find((reason) => reason !== undefined);
}

function whyNeverExported(metric: string, manifest: SystemManifest): string | undefined {
  const { name, metrics, checkers, connect, compose } = manifest;
  const lacks = (field: string) => `it needs ${metric}, but the manifest of ${name} has no \`${field}\``;
  if ((metrics ?? compose?.prometheus) === undefined && isNodeMetric(metric)) return lacks('metrics');
  if (connect === undefined && metric === LEADER_METRIC) return lacks('connect');
  if (checkers === undefined) return isCheckerMetric(metric) ? lacks('checkers') : undefined;
  const checker = checkerExporting(metric);
  if (checker === undefined) return undefined;
  if (checker.field !== undefined && manifest[checker.field] === undefined) return lacks(checker.field);
  const hook = missingHook(checker, checkers);
  if (hook !== undefined) return lacks(`checkers.${hook}`);
  if (appliesTo(checker, checkers.model)) return undefined;
  return `it is for systems of the model "${checker.models?.join('" or "')}", but ${name} has the model "${checkers.model}"`;
}

function checkerExporting(metric: string): Checker | undefined {
  return CHECKERS.find(({ metrics }) => Object.hasOwn(metrics, metric));
}

function isCheckerMetric(metric: string): boolean {
  return metric === CHECKER_PENDING || checkerExporting(metric) !== undefined;
}

function isNodeMetric(metric: string): boolean {
  return metric === NODES_EXPECTED || !NOT_A_NODE_METRIC.test(metric);
}

/**
 * Returns one sentence for each thing that the manifest leaves out. The list is empty if everything can be judged.
 * @param hasLibrary whether a script uses Gameday's k6 library. A plain one records nothing that checkers could judge.
 */
export function limitsOf(manifest: WithContainers, alerts: Iterable<JudgedRule>, hasLibrary = true): string[] {
  const { elsewhere, metrics, checkers, roles, faults, compose, containers } = manifest;
  // With `connect`, the connection reports readiness and roles.
  const hasOnlyHttp = manifest.connect === undefined;
  const rules = [...alerts];
  const alertsNeeding = (isMissing: (metric: string) => boolean) =>
    namesInBrackets(rules.filter((rule) => rule.metrics.some(isMissing)).map(({ name }) => name));
  const withoutHook = CHECKERS.filter(
    (checker) =>
      checkers !== undefined && appliesTo(checker, checkers.model) && missingHook(checker, checkers) !== undefined,
  );
  const limits: [boolean, string][] = [
    [(manifest.start ?? compose ?? containers ?? elsewhere?.up) === undefined, noStartText(elsewhere)],
    [
      (metrics ?? compose?.prometheus) === undefined,
      `no \`metrics\`: nothing is scraped, so alerts on the nodes have only what is pushed${alertsNeeding(isNodeMetric)}`,
    ],
    [
      hasOnlyHttp && (compose ?? containers) === undefined && manifest.paths?.ready === undefined,
      'no `paths.ready`: a node counts as ready when it accepts a TCP connection',
    ],
    [
      checkers === undefined && (hasLibrary || !hasOnlyHttp),
      `no \`checkers\`: linearizability, lost writes and diverged states are not checked${alertsNeeding(isCheckerMetric)}`,
    ],
    ...withoutHook.map((checker): [boolean, string] => [
      // The replicas of a system with `connect` are compared through the connection.
      hasOnlyHttp,
      `no \`checkers.${checker.requires?.hook}\`: ${checker.requires?.question} is not checked${alertsNeeding((metric) => checkerExporting(metric) === checker)}`,
    ]),
    [
      hasOnlyHttp && (roles ?? compose ?? containers) === undefined,
      'no `roles`: faults can only target `any`, `all` and `node:N`',
    ],
    [(faults ?? []).length === 0, 'no `faults`: nodes cannot be killed, paused or restarted'],
  ];
  return limits.flatMap(([applies, text]) => (applies ? [text] : []));
}

function noStartText(elsewhere: SystemManifest['elsewhere']): string {
  const urls = elsewhere?.targets.map((target) => baseUrl(urlOf(target))) ?? [];
  return urls.length === 0
    ? 'no `start` and no `elsewhere`: a run needs running nodes, given with `--targets URL,…`'
    : `no \`start\`: uses the running nodes at ${urls.join(', ')}, without starting or stopping them`;
}

function namesInBrackets(names: readonly string[]): string {
  if (names.length === 0) return '';
  const more = names.length > ALERTS_SHOWN ? ` and ${names.length - ALERTS_SHOWN} more` : '';
  return ` (${names.slice(0, ALERTS_SHOWN).join(', ')}${more})`;
}
