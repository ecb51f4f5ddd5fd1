/** Has Kubernetes replace the pods of a workload: by its own strategy, or as the drain of their nodes does. */

import type { DeploymentSpec, StatefulSetSpec } from 'kubernetes-types/apps/v1.d.ts';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.d.ts';
import { counted } from '../../../../basics/counted.ts';
import { listText } from '../../../../basics/list_text.ts';
import { workloadsOf } from '../../../inputs/kubernetes/workloads.ts';
import type { Obstacle, Progress, Replacement, Workloads } from '../../../members/workloads.ts';
import { hasCode } from '../../../model/error.ts';
import { isReady, type KubernetesObject, type Named, ofKind, selects } from '../../../model/kubernetes.ts';
import { WORKLOAD_LABEL } from '../types.ts';
import type { Resource } from './api.ts';
import { flawsOf, whyUnready } from './causes.ts';
import type { PodCopy } from './pod_copy.ts';
import type { PodMember } from './pod_member.ts';

type Copy = Pick<PodCopy, 'api' | 'pods' | 'events' | 'members' | 'order' | 'signal'>;
type Spec = Partial<DeploymentSpec & StatefulSetSpec>;

const ROLLED: Readonly<Record<string, Resource>> = {
  Deployment: 'deployments',
  StatefulSet: 'statefulsets',
  DaemonSet: 'daemonsets',
};
const RETRY_MS = 1000;

export function workloadsIn(copy: Copy): Workloads {
  return {
    replace(way, positions) {
      const service = copy.members[positions[0]!]!.workload;
      const objects = copy.order.chart?.objects ?? [];
      const workload = workloadsOf(objects).find(({ name }) => name === service)?.object;
      const own = copy.members.filter((member) => member.workload === service);
      const targets = way === 'evict' ? positions.map((position) => copy.members[position]!) : rolled(workload, own);
      if (typeof targets === 'string') return `${service} ${targets}: use \`evict\``;
      const pod = targets[0]!.pod!;
      const pods = new Pods(copy, service, targets);
      const { strategy, updateStrategy } = specOf(workload);
      const isBudgeted = budgetsOf(ofKind(objects, 'PodDisruptionBudget'), pod).length > 0;
      const surges = way === 'rollout' && workload!.kind === 'Deployment' && strategy?.type !== 'Recreate';
      const expected = new DisposableStack();
      for (const member of targets) expected.use(member.expectReplacement());
      return {
        service,
        flaws: flawsOf({ way, service, pod, strategy: strategy ?? updateStrategy, isBudgeted }),
        isOnlyReplica: own.length === 1 && !surges,
        advance: way === 'evict' ? evicting(copy, pods) : rolling(copy, pods, workload!),
        [Symbol.dispose]: () => expected.dispose(),
      };
    },
  };
}

/** Returns the members whose pods a rollout replaces, or why there are none. */
function rolled(workload: KubernetesObject | undefined, members: readonly PodMember[]): PodMember[] | string {
  if (ROLLED[workload?.kind ?? ''] === undefined) return 'is no Deployment, StatefulSet or DaemonSet of a chart';
  const { paused, updateStrategy } = specOf(workload);
  const moved = members.filter(({ replica }) => replica >= (updateStrategy?.rollingUpdate?.partition ?? 0));
  const isManual = paused || updateStrategy?.type === 'OnDelete' || moved.length === 0;
  return isManual ? 'has a strategy that replaces no pod by itself' : moved;
}

function specOf(workload: KubernetesObject | undefined): Spec {
  return (workload as { spec?: Spec } | undefined)?.spec ?? {};
}

function budgetsOf(budgets: readonly Named<PodDisruptionBudget>[], { metadata }: Pod) {
  return budgets.filter(({ spec }) => spec?.selector && selects(spec.selector, metadata?.labels));
}

const isStopping = ({ metadata }: Pod) => metadata?.deletionTimestamp !== undefined;
const isServing = (pod: Pod | undefined) => pod !== undefined && isReady(pod) && !isStopping(pod);

/** The pods of a workload, while some of them are replaced. */
class Pods {
  readonly #copy: Copy;
  readonly #service: string;
  readonly #old: ReadonlySet<string | undefined>;

  constructor(copy: Copy, service: string, targets: readonly PodMember[]) {
    this.#copy = copy;
    this.#service = service;
    this.#old = new Set(targets.map(({ pod }) => pod?.metadata.uid));
  }

  /** Those of the old pods that still exist. */
  get left(): Named<Pod>[] {
    return this.#copy.pods.all.filter(({ metadata }) => this.#old.has(metadata.uid));
  }

  get progress(): Progress {
    const { members, pods, events } = this.#copy;
    const { left } = this;
    const placed = members.filter(({ workload }) => workload === this.#service).map(({ pod }) => pod);
    // A pod that a rollout adds is no member until an old one stops.
    const all = pods.all.filter(
      (pod) => pod.metadata.labels?.[WORKLOAD_LABEL] === this.#service || placed.includes(pod),
    );
    const waiting = all.find((pod) => !isStopping(pod) && !isReady(pod));
    const isShort = all.filter((pod) => !isStopping(pod)).length < placed.length;
    const lack = isShort ? { text: `Kubernetes makes no new pod for ${this.#service}` } : undefined;
    return {
      replaced: this.#old.size - left.length,
      isDone: left.length === 0 && placed.every(isServing),
      isAnyStopping: left.some(isStopping),
      isAnyReady: all.some(isServing),
      obstacle: waiting === undefined ? lack : whyUnready(waiting, events.all),
    };
  }
}

/** Changes the template as `kubectl rollout restart` does. */
function rolling({ api, signal }: Copy, pods: Pods, { kind, metadata }: KubernetesObject): Replacement['advance'] {
  const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() };
  const body = { spec: { template: { metadata: { annotations } } } };
  let patched: Promise<unknown> | undefined;
  return async () => {
    patched ??= api.ask(`${ROLLED[kind]!}/${metadata.name}`, { method: 'PATCH', body, signal });
    await patched;
    return pods.progress;
  };
}

/** As if each pod had a node of its own: a drain ends when the pod is gone, and only a budget makes the next one wait. */
function evicting(copy: Copy, pods: Pods): Replacement['advance'] {
  let evicted: string | undefined;
  let refusal: Obstacle | undefined;
  let retryAt = 0;
  return async () => {
    const [next] = pods.left;
    const isAnyStopping = pods.left.some(({ metadata }) => metadata.uid === evicted);
    if (next !== undefined && !isAnyStopping && Date.now() >= retryAt) {
      refusal = await evict(copy, next);
      if (refusal === undefined) evicted = next.metadata.uid;
      else retryAt = Date.now() + RETRY_MS;
    }
    const { progress } = pods;
    return { ...progress, obstacle: refusal?.isFinal ? refusal : (progress.obstacle ?? refusal) };
  };
}

/** Resolves with what keeps the pod from being evicted, if anything does. */
async function evict({ api, pods, members, signal }: Copy, pod: Named<Pod>): Promise<Obstacle | undefined> {
  const { name } = pod.metadata;
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
  try {
    await api.ask(`pods/${name}/eviction`, { method: 'POST', body, signal });
    return undefined;
  } catch (error) {
    if (!hasCode(error, 'KUBERNETES') || error.details.reason === 'Forbidden') throw error;
    const { items } = await api.ask<{ items: Named<PodDisruptionBudget>[] }>('poddisruptionbudgets', { signal });
    const budgets = budgetsOf(items, pod);
    const names = listText(budgets.map(({ metadata }) => metadata.name));
    if (budgets.length > 1)
      return {
        text: `the PodDisruptionBudgets ${names} select the same pods, so Kubernetes evicts none`,
        isFinal: true,
      };
    const { spec, status } = budgets[0] ?? {};
    const { length } = pods.all.filter((each) => isServing(each) && budgetsOf(budgets, each).length > 0);
    // No further pod will become ready.
    const isWhole = members.every((member) => isServing(member.pod));
    if (!isWhole || status === undefined || status.desiredHealthy < length) return { text: error.message };
    const setting = spec!.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
    const needs = `needs ${status.desiredHealthy} of ${counted(length, 'pod')} (\`${setting}: ${spec![setting]}\`)`;
    return { text: `the PodDisruptionBudget ${names} ${needs}, so it never allows an eviction`, isFinal: true };
  }
}
