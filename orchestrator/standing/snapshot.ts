/** Reads the current state of any system from a Prometheus and from the nodes. */
import type { SystemManifest } from '../../api/system.ts';
import { messageOf } from '../../basics/message_of.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { NodeClient } from '../members/node_client.ts';
import { askStatuses, statusOf } from '../members/node_statuses.ts';
import { bridgeUrlOf } from '../model/bridge.ts';
import { instanceOf } from '../model/node_address.ts';
import { PromApi } from '../programs/prometheus/api.ts';
import type { Traffic, TrafficSource } from '../report/index.ts';
import type { ReadState } from './verification.ts';

/** A figure that is not known is undefined. */
export interface Snapshot {
  /** The source of the rates: k6's operations or, without a load, the requests that the nodes count. */
  readonly of: Traffic['of'];
  readonly perSecond?: number;
  readonly failedPerSecond?: number;
  /** p50, p95 and p99, in seconds. */
  readonly latencies: readonly (number | undefined)[];
  /** Share of the error budget that is left. */
  readonly budget?: number;
  readonly nodes: readonly {
    readonly index: number;
    readonly ready: boolean;
    readonly roles: readonly string[];
    readonly lag?: number;
  }[];
  /** Firing alerts come before pending ones. */
  readonly alerts: readonly {
    readonly name: string;
    readonly node?: string;
    readonly state: 'pending' | 'firing';
    readonly since: number;
  }[];
}

interface Watched {
  readonly manifest: SystemManifest;
  readonly nodes: readonly { readonly index: number; readonly url: string }[];
  /** Set if the manifest has `connect`. */
  readonly bridgeUrl?: string | undefined;
  /** See `RunRecord.nodeStatusUrl`. */
  readonly nodeStatusUrl?: string;
  /** The load, in a run. */
  readonly load?: TrafficSource;
}

const ANSWER_MS = 5000;

const ANSWER_MS_MAX = 1000;

/** Resolves with the snapshot, or with the reason why the Prometheus at `url` gave none. */
export function trySnapshot(url: string, watched: Watched): Promise<Snapshot | string> {
  const api = new PromApi(url, { timeoutMs: ANSWER_MS });
  return takeSnapshot(api, watched)
    .catch(messageOf)
    .finally(() => api.close());
}

async function takeSnapshot(api: PromApi, watched: Watched): Promise<Snapshot> {
  const { presentRates, trafficOfNodes } = await import('../report/index.ts');
  const { manifest, nodes, bridgeUrl, nodeStatusUrl, load } = watched;
  const traffic = (await load?.(api)) ?? (await trafficOfNodes(manifest)(api));
  const {
    succeeded,
    failed,
    latencies = [undefined, undefined, undefined],
  } = traffic ? await presentRates(api, traffic) : {};
  const lags = manifest.metrics?.lag === undefined ? [] : await api.query(manifest.metrics.lag);
  const reported = nodeStatusUrl === undefined ? undefined : await askStatuses(nodeStatusUrl);
  const described = nodes.map(async ({ index, url }) => {
    const client = new NodeClient(manifest, url, bridgeUrl && bridgeUrlOf(bridgeUrl, index));
    const status = reported ? reported[index]! : await statusOf(client, Object.keys(manifest.roles ?? {}));
    // A metric may have a label `node` of its own.
    const ofInstance = lags.find(
      ({ labels }) => !/^\d+$/.test(labels.node ?? '') && labels.instance === instanceOf(url),
    );
    const lag = (lags.find(({ labels }) => labels.node === String(index)) ?? ofInstance)?.value;
    return { index, ...status, lag };
  });
  return {
    of: traffic?.of ?? 'requests',
    latencies,
    nodes: await Promise.all(described),
    perSecond: succeeded === undefined ? undefined : succeeded + (failed ?? 0),
    failedPerSecond: failed,
    budget: traffic && (await budgetLeft(api, traffic)),
    alerts: (await api.alerts())
      .map(({ labels, state, activeAt }) => ({
        name: labels.alertname ?? '',
        node: labels.node,
        state,
        since: Date.parse(activeAt),
      }))
      .sort((a, b) => a.state.localeCompare(b.state) || a.since - b.since),
  };
}

/** An objective of 100 % has no budget: all of it is left until something fails. */
async function budgetLeft(api: PromApi, { of, total }: Traffic): Promise<number | undefined> {
  if (total === undefined || of === 'iterations') return undefined;
  const [objective] = await api.query('max(gameday_objective_availability_ratio >= 0)');
  return objective && Math.max(0, 1 - total.failed / Math.max(1e-9, total.count * (1 - objective.value)));
}

/** Reads `checkers.state`. If the answer names no role, `roles.leader` supplies it. */
export function stateReader(manifest: SystemManifest): ReadState {
  return async (url) => {
    const signal = withTimeLimit(undefined, ANSWER_MS_MAX);
    const state = await manifest.checkers?.state?.(url, signal).catch(() => undefined);
    if (state === undefined || state.role !== undefined || manifest.roles?.leader === undefined) return state;
    const isLeader = await new NodeClient(manifest, url).hasRole('leader');
    return { ...state, role: isLeader ? 'leader' : 'follower' };
  };
}
