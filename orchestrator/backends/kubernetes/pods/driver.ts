/** The pods of a run as the cluster that the runner loads and breaks. They exist before the runner starts. */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../../basics/message_of.ts';
import type { RunEvent } from '../../../context/events.ts';
import { connectCluster } from '../../../members/cluster.ts';
import type { Cluster, ClusterOptions } from '../../../members/types.ts';
import type { ClusterDriver } from '../../../run/index.ts';
import type { Kubectl } from '../kubectl.ts';
import { podsOf } from '../layout.ts';
import { type KubernetesObject, type Pod, ROLE_LABEL, RUN_LABEL } from '../types.ts';
import { chaosNetwork } from './network.ts';
import { PodNode } from './pod_node.ts';

export interface PodOptions {
  readonly kubectl: Kubectl;
  readonly mark: string;
  readonly domain: string;
  readonly faultToken: string | undefined;
  readonly emit: (event: RunEvent) => void;
  /** Called if a node ends and the cluster may be to blame. */
  readonly onLost: (name: string, how: string) => void;
}

/** The interval at which pods are polled, to find those that the cluster has ended. */
const WATCH_MS = 5000;
const LOGS_AT_ONCE = 8;

export function podDriver(pods: PodOptions): ClusterDriver {
  return {
    start: (options) => connect(pods, options),
  };
}

async function connect(
  { kubectl, mark, domain, faultToken, emit, onLost }: PodOptions,
  options: ClusterOptions,
): Promise<Cluster> {
  const { manifest, count, logDirectory } = options;
  const places = podsOf(
    manifest,
    { processes: count, backing: options.backing ?? manifest.backing?.count.default ?? 0 },
    domain,
  );
  const all = [...places.nodes, ...places.servers].map((place, index) => {
    const service = index < count ? undefined : manifest.backing!;
    return new PodNode({
      kubectl,
      place,
      service: service?.name,
      logFile: join(logDirectory, `${service?.name ?? 'node'}_${place.index}.log`),
    });
  });
  const sets = [...new Set(all.map(({ place }) => place.set))];
  const poll = async () => {
    const seen = all.map((node) => node.watch());
    const pods = await kubectl.list<Pod>(['pods', `--selector=${RUN_LABEL}=${mark},${ROLE_LABEL}=node`]);
    const byName = new Map(pods.map((pod) => [pod.metadata.name, pod]));
    for (const [index, node] of all.entries()) {
      const end = await seen[index]!(byName.get(node.place.pod));
      if (typeof end === 'string') onLost(node.name, end);
      else if (end !== undefined)
        for (const listener of node.listeners) listener({ code: end.code, signal: null }, end);
    }
  };
  const ended = new AbortController();
  let watching: Promise<void> | undefined;
  const stop = async () => {
    ended.abort();
    await watching;
    await poll().catch((error: unknown) =>
      emit({ type: 'warning', message: `could not look at the pods: ${messageOf(error)}` }),
    );
    for (let first = 0; first < all.length; first += LOGS_AT_ONCE)
      await Promise.all(all.slice(first, first + LOGS_AT_ONCE).map((node) => node.saveLog()));
    // Scale to 0 here: machines cost money, and the command that removes the run may have been killed.
    for (const set of sets)
      await kubectl
        .patch('statefulset', set, { spec: { replicas: 0 } })
        .catch((error: unknown) =>
          emit({ type: 'warning', message: `could not stop the pods of ${set}: ${messageOf(error)}` }),
        );
  };
  const begin = async () => {
    for (const set of sets) await holdNewPods(kubectl, set);
    await poll();
    watching = repeat(poll, ended.signal);
  };
  const advice = ': their pods are ready, so check DNS and network policies';
  const network = chaosNetwork(kubectl, mark, (index) =>
    all[index]!.state === 'stopped' ? undefined : all[index]!.place.pod,
  );
  return { ...(await connectCluster(all, options, { begin, stop, advice, plan: { faultToken } })), network };
}

/** A StatefulSet replaces a deleted pod at once. With a scheduling gate the new one waits until the runner lets it start. */
async function holdNewPods(kubectl: Kubectl, set: string): Promise<void> {
  const patched = await kubectl.patch('statefulset', set, {
    spec: { template: { spec: { schedulingGates: [{ name: 'gameday/held' }] } } },
  });
  const { generation } = (JSON.parse(patched) as KubernetesObject).metadata;
  await kubectl.run(['wait', `statefulset/${set}`, `--for=jsonpath={.status.observedGeneration}=${generation}`]);
}

/** Polls until the signal aborts. A failed poll is ignored, since the next one sees the same changes. */
async function repeat(poll: () => Promise<void>, signal: AbortSignal): Promise<void> {
  while (await delay(WATCH_MS, true, { signal }).catch(() => false)) await poll().catch(() => undefined);
}
