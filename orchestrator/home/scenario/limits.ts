/** What a manifest leaves out, and what can then not be judged or done. It is said before a run, since an alert that cannot fire proves nothing. */
import type { SystemCheckers, SystemManifest } from '../../../kit/system.ts';
import { baseUrl, urlOf } from '../../model/node_address.ts';

/** An alerting rule and the metrics without which it cannot be decided. */
export interface JudgedRule {
  readonly name: string;
  readonly metrics: readonly string[];
}

/** What only the checkers export, by the field of `checkers` that they ask. */
const CHECKER_RESULTS: Readonly<Record<string, 'readAll' | 'state'>> = {
  gameday_checker_pending: 'readAll',
  gameday_linearizability_violations: 'readAll',
  gameday_impossible_reads: 'readAll',
  gameday_acknowledged_writes_lost: 'readAll',
  gameday_state_hashes_distinct: 'state',
};

/** Results that some kinds of systems have only. */
const MODELS: Readonly<Record<string, readonly SystemCheckers['model'][]>> = {
  gameday_linearizability_violations: ['register'],
  gameday_impossible_reads: ['counter', 'replicated'],
};

/** What the orchestrator, k6 and Prometheus itself export; a colon is in the names of recording rules only. */
const NOT_OF_NODES = /^(gameday_|k6_|up$|scrape_)|:/;
/** Exported where nodes are scraped. */
const NODES_EXPECTED = 'gameday_nodes_expected';

const ALERTS_SHOWN = 6;

/** Why a rule that needs these metrics can never be decided for the system; undefined when it may be. */
export function neverJudged(metrics: readonly string[], manifest: SystemManifest): string | undefined {
  const { checkers } = manifest;
  for (const metric of metrics) {
    if (manifest.metrics === undefined && isOfNodes(metric))
      return `it needs ${metric}, but the manifest of ${manifest.name} has no \`metrics\``;
    const asked = CHECKER_RESULTS[metric];
    if (asked !== undefined && checkers?.[asked] === undefined)
      return `it needs ${metric}, but the manifest of ${manifest.name} has no \`${checkers === undefined ? 'checkers' : `checkers.${asked}`}\``;
    const models = MODELS[metric];
    if (models !== undefined && (checkers === undefined || !models.includes(checkers.model)))
      return `it is for systems of the model "${models.join('" or "')}", but ${manifest.name} has the model "${checkers?.model}"`;
  }
  return undefined;
}

function isOfNodes(metric: string): boolean {
  return metric === NODES_EXPECTED || !NOT_OF_NODES.test(metric);
}

/** One sentence for each thing that the manifest leaves out; empty when everything can be judged. */
export function limitsOf(manifest: SystemManifest, alerts: Iterable<JudgedRule>): string[] {
  const { elsewhere, paths, metrics, checkers, roles, faults } = manifest;
  const rules = [...alerts];
  const reading = (isLost: (metric: string) => boolean) =>
    named(rules.filter((rule) => rule.metrics.some(isLost)).map(({ name }) => name));
  const asks = (field: 'readAll' | 'state') => (metric: string) => CHECKER_RESULTS[metric] === field;
  const limits: [boolean, string][] = [
    [manifest.start === undefined && elsewhere?.up === undefined, whereTheyRun(elsewhere)],
    [metrics === undefined, `no \`metrics\`: alerts on metrics of the nodes cannot be judged${reading(isOfNodes)}`],
    [
      paths?.ready === undefined && paths?.health === undefined,
      'no `paths.ready` and no `paths.health`: a node counts as ready when it accepts a TCP connection',
    ],
    [
      paths?.probe === undefined,
      'no `paths.probe`: how long clients get no answer during a fault is not measured, only when all nodes are ready again',
    ],
    [
      checkers === undefined,
      `no \`checkers\`: linearizability, lost writes and diverged states are not checked${reading((metric) => metric in CHECKER_RESULTS)}`,
    ],
    [
      checkers !== undefined && checkers.state === undefined,
      `no \`checkers.state\`: whether the nodes have the same state is not checked${reading(asks('state'))}`,
    ],
    [roles === undefined, 'no `roles`: faults can only target `any`, `all` and `node:N`'],
    [(faults ?? []).length === 0, 'no `faults`: nodes cannot be killed, paused or restarted'],
  ];
  return limits.flatMap(([applies, text]) => (applies ? [text] : []));
}

function whereTheyRun(elsewhere: SystemManifest['elsewhere']): string {
  const urls = elsewhere?.targets.map((target) => baseUrl(urlOf(target))) ?? [];
  return urls.length === 0
    ? 'no `start` and no `elsewhere`: a run needs running nodes, given with `--targets URL,…`'
    : `no \`start\`: uses the running nodes at ${urls.join(', ')}, without starting or stopping them`;
}

function named(names: readonly string[]): string {
  if (names.length === 0) return '';
  const more = names.length > ALERTS_SHOWN ? ` and ${names.length - ALERTS_SHOWN} more` : '';
  return ` (${names.slice(0, ALERTS_SHOWN).join(', ')}${more})`;
}
