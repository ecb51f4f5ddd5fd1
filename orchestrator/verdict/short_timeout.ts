/**
 * A run gives a scrape less time than the team's Prometheus does. An exporter that only waits for a slow service then seems
 * down, and its series vanish. This finds the answers that rest on that alone.
 */
import { listText } from '../../basics/list_text.ts';
import { formatDuration } from '../model/duration.ts';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { SCRAPE_MS } from '../model/scrape_times.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { BLINDED } from './lengthen/decision.ts';

/** The reason for each fault in which that happened, by the fault's name. */
type Timeouts = ReadonlyMap<string | undefined, string>;

/** The default `scrape_timeout` of Prometheus. */
const AT_HOME_MS = 10_000;

export async function findTimeouts(api: Pick<PromApi, 'query'>, record: RunRecord): Promise<Timeouts> {
  const { teamIntervals, scrapeIntervalMs = SCRAPE_MS } = record;
  if (teamIntervals === undefined || scrapeIntervalMs >= AT_HOME_MS) return new Map();
  const reasons = new Map<string | undefined, string>();
  for (const fault of record.faults) {
    const late = await lateTargets(api, record, fault);
    if (late.length === 0) continue;
    const text = `in the fault "${fault.name}", ${listText(late)} seemed down only because a scrape timed out in the run, while your own Prometheus may wait for ${formatDuration(AT_HOME_MS)}`;
    reasons.set(fault.name, `${text}: raise \`metrics.timeoutSeconds\`, and let the fault last for five such timeouts`);
  }
  return reasons;
}

const readsUp = ({ expr }: CriterionResult) => /\bup\b/.test(expr);

export function timeoutReason(criterion: CriterionResult, timeouts: Timeouts): string | undefined {
  const { expect, result, firing, faultsActive, during, reason } = criterion;
  const isAllowed = expect === 'silent' && result === 'pass';
  if (firing.length > 0 && readsUp(criterion) && !isAllowed) return timeouts.get(faultsActive[0]);
  return reason.includes(BLINDED) ? timeouts.get(during) : undefined;
}

/** Returns what the alerts would do if each fault lasted. That is unknown where it rests on a timeout. */
export function forecasts(judged: Pick<Verdict, 'criteria' | 'ifFaultsLasted'>, timeouts: Timeouts) {
  const onUp = judged.criteria.filter(readsUp).map(({ alert }) => alert);
  return judged.ifFaultsLasted?.map(({ fault, alerts }) => ({
    fault,
    alerts: alerts.map((each) => {
      const isAffected = each.outcome === 'fires' ? onUp.includes(each.alert) : each.reason.includes(BLINDED);
      const reason = timeouts.get(fault);
      return isAffected && reason !== undefined ? { alert: each.alert, outcome: 'unknown' as const, reason } : each;
    }),
  }));
}

/** Returns the targets whose scrapes timed out in the fault. It returns none if the fault really took a target down. */
async function lateTargets(api: Pick<PromApi, 'query'>, record: RunRecord, fault: FaultRecord): Promise<string[]> {
  const { injectedAt, healedAt } = fault;
  if (injectedAt === undefined || healedAt === undefined) return [];
  const during = async (expr: string) => {
    const found = await api.query(`count_over_time((${expr})[${Math.ceil(healedAt - injectedAt)}ms:1s])`, healedAt);
    return found.map(({ labels }) => labels.instance ?? '');
  };
  const down = 'up{job!="gameday"} == 0';
  const late = await during(`${down} and scrape_duration_seconds >= ${SCRAPE_MS / 1000}`);
  // A target that was down before the fault is no work of it.
  const wasUp = `up @ ${injectedAt / 1000} == 1`;
  const refusing = await during(`${down} and scrape_duration_seconds < ${SCRAPE_MS / 1000} and ${wasUp}`);
  const isReal = refusing.length > 0 || late.some((instance) => isStruck(instance, fault, record));
  return isReal ? [] : [...new Set(late)];
}

function isStruck(instance: string, { kind, target, node, nodes = [] }: FaultRecord, record: RunRecord): boolean {
  if (kind === 'latency' || kind === 'partition') return false;
  const [service] = target.split(':');
  // The host is the service's name, or that of a container, such as `shop-api-2`.
  const host = instance.replace(/([-_]\d+)?(:\d+)?$/, '');
  const isNode = record.nodes.some(({ index }) => index === node || nodes.includes(index));
  return isNode || host === service || host.endsWith(`-${service}`) || host.endsWith(`_${service}`);
}
