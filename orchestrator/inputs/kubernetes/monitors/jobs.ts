/** Turns ServiceMonitors and PodMonitors into the scrape jobs that prometheus-operator makes of them. */

import type { LabelSelector } from 'kubernetes-types/meta/v1.d.ts';
import type { KubernetesObject } from '../../../model/kubernetes.ts';
import { type Fields, mappings, texts } from '../../compose/yaml_file.ts';
import type { Rendered } from '../render.ts';

/** One endpoint of a monitor. */
export interface Monitor {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** The position of the endpoint in its monitor. */
  readonly index: number;
  /** Where it looks. Undefined stands for all namespaces. */
  readonly namespaces: readonly string[] | undefined;
  readonly selector: LabelSelector;
  readonly spec: Fields;
  readonly endpoint: Fields;
}

export interface ScrapeJob extends Pick<Monitor, 'namespaces' | 'selector'> {
  /** The role of `kubernetes_sd_configs`. With `endpoints` the selector chooses Services, and otherwise pods. */
  readonly role: 'endpoints' | 'pod';
  /** The rest of its entry in `scrape_configs`. */
  readonly settings: Fields;
}

interface MonitorObject extends KubernetesObject {
  readonly spec?: Fields & {
    readonly selector?: LabelSelector;
    readonly namespaceSelector?: { readonly any?: boolean; readonly matchNames?: readonly string[] };
  };
}

export const META = '__meta_kubernetes_';

export function monitorsOf({ objects, namespace: home }: Rendered): Monitor[] {
  const found = objects.filter(({ kind }) => kind === 'ServiceMonitor' || kind === 'PodMonitor') as MonitorObject[];
  return found.flatMap(({ kind, metadata, spec }) => {
    const { name } = metadata;
    const namespace = metadata.namespace || home;
    const { any, matchNames } = spec?.namespaceSelector ?? {};
    const namespaces = any ? undefined : matchNames?.length ? matchNames : [namespace];
    const common = { kind, name, namespace, namespaces, selector: spec?.selector ?? {}, spec: spec! };
    const endpoints = mappings(kind === 'PodMonitor' ? spec?.podMetricsEndpoints : spec?.endpoints);
    return endpoints.map((endpoint, index) => ({ ...common, index, endpoint }));
  });
}

export function jobOf(monitor: Monitor): ScrapeJob {
  const { kind, name, namespace, index, namespaces, selector, spec, endpoint } = monitor;
  const isOfPods = kind === 'PodMonitor';
  const settings = {
    job_name: `${isOfPods ? 'pod' : 'service'}Monitor/${namespace}/${name}/${index}`,
    honor_labels: endpoint.honorLabels ?? undefined,
    scrape_interval: endpoint.interval || undefined,
    scrape_timeout: endpoint.scrapeTimeout || undefined,
    metrics_path: endpoint.path || undefined,
    scheme: String(endpoint.scheme || 'http').toLowerCase(),
    params: endpoint.params ?? undefined,
    sample_limit: spec.sampleLimit ?? undefined,
    relabel_configs: [...portFilter(monitor), ...operatorSteps(monitor), ...stepsOf(endpoint.relabelings)],
    metric_relabel_configs: stepsOf(endpoint.metricRelabelings),
  };
  return { role: isOfPods ? 'pod' : 'endpoints', namespaces, selector, settings };
}

/** The `port` of a ServiceMonitor is one of the Service. All other ports are those of containers. */
function portFilter({ kind, endpoint: { port, portNumber, targetPort } }: Monitor): Fields[] {
  const wanted = port || portNumber || targetPort;
  const ofContainer = typeof wanted === 'number' && !port ? 'pod_container_port_number' : 'pod_container_port_name';
  return wanted ? [keep(port && kind === 'ServiceMonitor' ? 'endpoint_port_name' : ofContainer, String(wanted))] : [];
}

function operatorSteps({ kind, name, namespace, spec, endpoint }: Monitor): Fields[] {
  const isOfPods = kind === 'PodMonitor';
  const copies = (role: string, names: unknown) =>
    texts(names).map((label) => copy(`${role}_label_${labelName(label)}`, labelName(label)));
  return [
    ...(endpoint.filterRunning === false ? [] : [RUNNING]),
    copy('namespace', 'namespace'),
    copy('service_name', 'service'),
    copy('pod_name', 'pod'),
    copy('pod_container_name', 'container'),
    ...copies('service', spec.targetLabels),
    ...copies('pod', spec.podTargetLabels),
    isOfPods ? { target_label: 'job', replacement: `${namespace}/${name}` } : copy('service_name', 'job'),
    copy(`${isOfPods ? 'pod' : 'service'}_label_${labelName(String(spec.jobLabel ?? ''))}`, 'job'),
    { target_label: 'endpoint', replacement: String(endpoint.port || endpoint.targetPort || '') },
  ];
}

/** The operator's fields are those of Prometheus in camel case. */
function stepsOf(relabelings: unknown): Fields[] {
  return mappings(relabelings).map(({ sourceLabels, targetLabel, regex, modulus, action, separator, replacement }) => ({
    source_labels: sourceLabels ?? undefined,
    target_label: targetLabel || undefined,
    regex: regex || undefined,
    modulus: modulus || undefined,
    action: String(action || 'replace').toLowerCase(),
    separator: separator ?? undefined,
    replacement: replacement ?? undefined,
  }));
}

/** Returns the job of Prometheus' own Helm chart for the pods or Services with the annotation `prometheus.io/scrape`. */
function annotatedJob(role: ScrapeJob['role'], name: string): ScrapeJob {
  const of = role === 'pod' ? 'pod' : 'service';
  const annotation = `${of}_annotation_prometheus_io_`;
  const address = { source_labels: [`${META}pod_ip`, `${META}${annotation}port`], regex: '([^:]+);(\\d+)' };
  const steps = [
    keep(`${annotation}scrape`, 'true'),
    RUNNING,
    copy(`${annotation}scheme`, '__scheme__'),
    copy(`${annotation}path`, '__metrics_path__'),
    { ...address, target_label: '__address__', replacement: '$1:$2' },
    { action: 'labelmap', regex: `${META}${of}_label_(.+)` },
    copy('namespace', 'namespace'),
    copy(`${of}_name`, of),
    copy('pod_node_name', 'node'),
  ];
  const settings = { job_name: name, honor_labels: true, relabel_configs: steps };
  return { role, namespaces: undefined, selector: {}, settings };
}

const RUNNING = { action: 'drop', source_labels: [`${META}pod_phase`], regex: 'Failed|Succeeded' };

export const ANNOTATED_JOBS = [
  annotatedJob('pod', 'kubernetes-pods'),
  annotatedJob('endpoints', 'kubernetes-service-endpoints'),
];

function keep(source: string, regex: string): Fields {
  return { action: 'keep', source_labels: [META + source], regex };
}

function copy(source: string, label: string): Fields {
  return { source_labels: [META + source], regex: '(.+)', target_label: label };
}

export function labelName(key: string): string {
  return key.replaceAll(/\W/g, '_');
}
