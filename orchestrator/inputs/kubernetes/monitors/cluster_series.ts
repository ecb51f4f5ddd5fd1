/** Tells which alerts of a chart read series that come from the cluster, and whether a run has those. Pure. */

import type { Selector } from '../../rules/expression.ts';
import { isKubeMetricOfRun } from './kube_series.ts';

export const KUBE_STATE = 'kube-state-metrics';
export const CADVISOR = 'cAdvisor';

const OF_CONTAINERS =
  /^container_(cpu|memory|network|fs|blkio|spec|oom|pressure|processes|threads|tasks|sockets|file_descriptors|ulimits|last_seen|start_time)[^:]*$/;

/** What a cluster runs for all teams, by the names of its metrics and of its jobs in kube-prometheus-stack. */
const PROGRAMS: readonly (readonly [name: string, metrics: RegExp, job?: string])[] = [
  [KUBE_STATE, /^kube_[^:]+$/, 'kube-state-metrics'],
  [CADVISOR, OF_CONTAINERS, 'kubelet'],
  ['the kubelet', /^(kubelet_|machine_|prober_probe_)[^:]+$/],
  [
    'node-exporter',
    /^node_(cpu|memory_[A-Z]|filesystem|disk|network|load|uname|time|boot|vmstat)[^:]*$/,
    'node-exporter',
  ],
  ['the API server', /^apiserver_[^:]+$/, 'apiserver'],
  ['the ingress controller', /^nginx_ingress_controller_[^:]+$/],
  ["the cluster's recording rules", /:(kube|container|node)_.*:/],
];

export interface ClusterNeed {
  readonly program: string;
  /** Whether a run on Kubernetes has the series. */
  readonly isOnKubernetes: boolean;
}

/** Returns undefined for a selector of the system's own series. */
export function clusterNeed({ name, matchers }: Selector): ClusterNeed | undefined {
  const job = matchers.find(({ label, operator }) => label === 'job' && operator === '=')?.value;
  const [program] =
    PROGRAMS.find(([, metrics, own]) => (name === 'up' ? job && job === own : metrics.test(name ?? ''))) ?? [];
  if (program === undefined) return undefined;
  const isComputed = program === KUBE_STATE && (name === 'up' || isKubeMetricOfRun(name!));
  return { program, isOnKubernetes: isComputed || program === CADVISOR };
}

/** Whether a run on Kubernetes adds the metric to the system's own. It says nothing of their work. */
export function isClusterMetric(name: string): boolean {
  return OF_CONTAINERS.test(name) || isKubeMetricOfRun(name);
}

/** Says what an alert lacks, as the rest of a sentence that begins with "it needs". */
export function needText({ program, isOnKubernetes }: ClusterNeed): string {
  const which = isOnKubernetes ? 'only a run on Kubernetes has' : 'no run has: use `--prometheus` on your cluster';
  const permission = program === CADVISOR ? ', with the permission `get nodes/proxy`' : '';
  return `series of ${program} that ${which}${permission}`;
}
