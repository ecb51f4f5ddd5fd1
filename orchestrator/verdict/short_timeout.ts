/**
 * A run gives a scrape less time than the team's Prometheus does. An exporter that only waits for a slow service then seems
 * down, and its series vanish. This takes back the answers that rest on that alone.
 */
import { listText } from '../../basics/list_text.ts';
import { formatDuration } from '../model/duration.ts';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { SCRAPE_MS } from '../model/scrape_times.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { BLINDED } from './lengthen/decision.ts';

type Answers = Pick<Verdict, 'criteria' | 'ifFaultsLasted'>;

/** The default `scrape_timeout` of Prometheus. */
const AT_HOME_MS = 10_000;

export async function withShortTimeout(
  api: Pick<PromApi, 'query'>,
  record: RunRecord,
  answers: Answers,
): Promise<Answers> {
  const { teamIntervals, scrapeIntervalMs = SCRAPE_MS } = record;
  if (teamIntervals === undefined || scrapeIntervalMs >= AT_HOME_MS) return answers;
  const reasons = new Map<string | undefined, string>();
  for (const fault of record.faults) {
    const late = await lateTargets(api, record, fault);
    if (late.length === 0) continue;
    const text = `in the fault "${fault.name}", ${listText(late)} seemed down only because a scrape of the run timed out, and yours may wait for ${formatDuration(AT_HOME_MS)}`;
    reasons.set(fault.name, `${text}: raise \`metrics.timeoutSeconds\`, and let the fault last for five such timeouts`);
  }
  const readsUp = (name: string) => answers.criteria.some(({ alert, expr }) => alert === name && /\bup\b/.test(expr));
  const undecided = (criterion: CriterionResult): CriterionResult => {
    const { alert, expect, result, firing, faultsActive, during, reason } = criterion;
    const isAllowed = expect === 'silent' && result === 'pass';
    const hasFired = firing.length > 0 && readsUp(alert) && !isAllowed;
    const why = reasons.get(hasFired ? faultsActive[0] : reason.includes(BLINDED) ? during : undefined);
    return why === undefined ? criterion : { ...criterion, result: 'inconclusive', reason: why };
  };
  return {
    criteria: answers.criteria.map(undecided),
    ifFaultsLasted: answers.ifFaultsLasted?.map(({ fault, alerts }) => ({
      fault,
      alerts: alerts.map((each) => {
        const isAffected = each.outcome === 'fires' ? readsUp(each.alert) : each.reason.includes(BLINDED);
        const reason = reasons.get(fault);
        return isAffected && reason !== undefined ? { alert: each.alert, outcome: 'unknown', reason } : each;
      }),
    })),
  };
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
