/** Waits for the first scrapes of a team's targets, and notes those that do not answer. */
import { setTimeout as delay } from 'node:timers/promises';
import { listText } from '../../../basics/list_text.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError } from '../../model/error.ts';
import type { Change } from '../../model/evidence.ts';
import type { RunRecord } from '../../model/record.ts';
import { nodeMatchers } from '../../model/scrape_targets.ts';
import type { ScrapeTimes } from '../../model/scrape_times.ts';
import type { PromApi, ScrapeTarget } from '../../programs/prometheus/api.ts';
import { DEFINITE_SCRAPES, explainFailure, hasInvalidResponse, SCRAPED_TIMEOUT_MS } from './scrape.ts';

const POLL_MS = 100;

/** A target that Prometheus is given. */
export interface Expected {
  /** The labels of its series. */
  readonly labels: Readonly<Record<string, string>>;
  /** Where the team lists it. Absent for a target that Gameday has added. */
  readonly target?: object | undefined;
  /** The node, if no other target stands for it. */
  readonly node?: number | undefined;
}

export interface FirstScrapes {
  readonly api: Pick<PromApi, 'targets'>;
  readonly team: { readonly listed: readonly Expected[]; withdraw(added: Expected): void };
  readonly times: ScrapeTimes;
  readonly signal: AbortSignal;
}

/**
 * A dead target of the file stays, as it does at home. A node that the file lacks need not serve metrics.
 * @returns the targets that do not answer, each with the reason
 */
export async function untilTeamScraped(options: FirstScrapes): Promise<Map<Expected, string>> {
  const { api, team, times, signal } = options;
  const definiteMs = DEFINITE_SCRAPES * times.intervalMs;
  const startedAt = performance.now();
  const { listed } = team;
  let down: (readonly [Expected, ScrapeTarget | undefined])[];
  for (;;) {
    const active = await api.targets();
    down = listed.map((each) => [each, activeAs(each, active)] as const).filter(([, found]) => found?.health !== 'up');
    const isOrchestratorUp = active.some(
      ({ labels, health }) => labels.job === 'gameday' && !labels.node && health === 'up',
    );
    const isDefinite = down.every(([, found]) => found !== undefined && hasInvalidResponse(found));
    const waitMs = definiteMs + (isDefinite && isOrchestratorUp ? 0 : SCRAPED_TIMEOUT_MS);
    if ((down.length === 0 && isOrchestratorUp) || performance.now() - startedAt > waitMs) break;
    await delay(POLL_MS, undefined, { signal });
  }
  const dead = new Map(down.map(([each, found]) => [each, reasonOf(found)]));
  const added = [...dead.keys()].filter(({ target }) => target === undefined);
  for (const each of added) team.withdraw(each);
  while (added.length > 0 && (await api.targets().then((active) => added.some((each) => activeAs(each, active)))))
    await delay(POLL_MS, undefined, { signal });
  return dead;
}

/** Returns the error for a run in which no target answers. */
export function noTargetAnswers(dead: ReadonlyMap<Expected, string>): GamedayError {
  const lines = [...dead].map(([{ labels }, reason]) => `the job ${labels.job} (${labels.instance}): ${reason}`);
  const message = ['Prometheus gets metrics from none of the targets', ...lines].join('\n');
  return new GamedayError('TELEMETRY_MISSING', message);
}

/** Throws the error of a Prometheus that did not start. A job that promtool had to let through may be the cause. */
export function explainRefusal(error: unknown): never {
  const [, mistake] = /jobs\.yml\\": (.*)" \(log/.exec(messageOf(error)) ?? [];
  if (mistake === undefined) throw error;
  const text = mistake.replaceAll(/\\n\s*(line \d+: )?/g, ' ').replaceAll('\\"', '"');
  const step = 'name a file without templates and settings of other programs in `compose.prometheus`';
  throw new GamedayError('USAGE', `the run's Prometheus rejects a job of your prometheus.yml (${text}): ${step}`);
}

function activeAs({ labels }: Expected, active: readonly ScrapeTarget[]): ScrapeTarget | undefined {
  return active.find((each) => Object.entries(labels).every(([name, value]) => each.labels[name] === value));
}

/** The address in an error of Prometheus has the job's parameters, which may hold a token. */
function reasonOf(found: ScrapeTarget | undefined): string {
  if (found === undefined) return 'Prometheus does not list it: see logs/prometheus.log';
  return explainFailure(found).replaceAll(/"https?:\/\/[^"]*"/g, (url) => url.replace(/\?.*/, '"'));
}

/** Returns the record's nodes and unscraped targets, with those that never answered. */
export function withDead(
  record: RunRecord,
  dead: ReadonlyMap<Expected, string>,
): Pick<RunRecord, 'nodes' | 'unscraped'> {
  const found = [...dead]
    .filter(([{ labels }]) => labels.job !== 'gameday')
    .map(([{ labels }, reason]) => ({
      job: labels.job ?? '',
      address: labels.instance!,
      reason,
    }));
  const unscraped = [...(record.unscraped ?? []), ...found];
  const isDead = (index: number) => [...dead.keys()].some(({ node }) => node === index);
  return {
    nodes: record.nodes.map((node) => (isDead(node.index) ? { ...node, scraped: false } : node)),
    unscraped: unscraped.length === 0 ? undefined : unscraped,
  };
}

/** Says which targets of the file the run lacks, which replicas the file does not tell apart, and which nodes it lacks. */
export function targetChanges({ unscraped = [], nodes, teamIntervals, deadMonitors }: RunRecord): Change[] {
  const leftOut = [...Map.groupBy(unscraped, ({ job, reason }) => `${job} ${reason}`).values()].map((same) => {
    const { job, reason } = same[0]!;
    return `the job ${job} has no series of ${listText(same.map(({ address }) => address))}: ${reason}`;
  });
  const shared = [...Map.groupBy(nodes, nodeMatchers).values()]
    .filter((same) => same.length > 1)
    .map(
      ([node]) =>
        `${node!.target!.instance} reaches only one of its replicas per scrape, as in your own stack: use \`dns_sd_configs\` to scrape all of them`,
    );
  const added = nodes
    .flatMap(({ target, scraped }) => (scraped === false || target === undefined ? [] : [target]))
    .filter(({ job = '' }) => deadMonitors === undefined && teamIntervals?.byJob[job] === undefined)
    .map(({ job, instance }) => `prometheus.yml does not list ${instance}, which was scraped as the job ${job}`);
  return [...leftOut, ...shared, ...added].map((text) => ({ text }));
}
