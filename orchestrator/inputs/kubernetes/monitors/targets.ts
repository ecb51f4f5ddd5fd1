/** Finds the targets of scrape jobs among Services and pods, as Prometheus' discovery for Kubernetes does. Pure. */

import type { Container, ContainerPort, Pod, Service, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';
import { orUndefined } from '../../../../basics/or_undefined.ts';
import { isReady, type Labels, type Named, selects } from '../../../model/kubernetes.ts';
import { labelsOfJob } from '../../compose/scrape_jobs.ts';
import { relabelled } from '../../compose/scrape_relabelling.ts';
import { mappings } from '../../compose/yaml_file.ts';
import { labelName, META, type ScrapeJob } from './jobs.ts';

/** Each object has its namespace at home. */
export interface Discoverable {
  readonly services: readonly Named<Service>[];
  readonly pods: readonly Named<Pod>[];
}

export interface PodTarget {
  readonly job: ScrapeJob;
  readonly pod: Named<Pod>;
  /** The labels after relabelling. Those that start with `__` say how it is asked, and its series get the others. */
  readonly labels: Labels;
}

/** What discovery says of a target. The keys lack their common prefix. */
interface Found {
  readonly pod: Named<Pod>;
  readonly port: number | undefined;
  readonly meta: Readonly<Record<string, unknown>>;
}

export function targetsOf(jobs: readonly ScrapeJob[], { services, pods }: Discoverable): PodTarget[] {
  const addressed = pods.filter(({ status }) => status?.podIP);
  return jobs.flatMap((job) => {
    const isChosen = ({ metadata }: Named<object>) =>
      (job.namespaces?.includes(metadata.namespace!) ?? true) && selects(job.selector, metadata.labels);
    const found =
      job.role === 'pod'
        ? addressed.filter(isChosen).flatMap(ofPod)
        : services
            .filter(isChosen)
            .flatMap((each) => podsBehind(each, addressed).flatMap((pod) => ofEndpoint(each, pod)));
    const targets = found.flatMap((each) => relabelledTarget(job, each) ?? []);
    return [...new Map(targets.map((target) => [JSON.stringify(target.labels), target])).values()];
  });
}

function relabelledTarget(job: ScrapeJob, { pod, port, meta }: Found): PodTarget | undefined {
  const stated = Object.entries({ ...metaOfPod(pod), ...meta }).map(([key, value]) => [
    META + key,
    String(value ?? ''),
  ]);
  const discovered = { ...labelsOfJob(job.settings), ...Object.fromEntries(stated), __address__: addressOf(pod, port) };
  // The operator ignores a monitor with a pattern that is not valid.
  const all = orUndefined(() => relabelled(discovered, mappings(job.settings.relabel_configs)));
  if (all?.__address__ === undefined) return undefined;
  const kept = Object.entries(all).filter(([name]) => !/^__(meta|tmp)/.test(name));
  return { job, pod, labels: { instance: all.__address__, ...Object.fromEntries(kept) } };
}

export function addressOf({ status }: Pod, port?: number): string {
  const host = status!.podIP!.includes(':') ? `[${status!.podIP}]` : status!.podIP!;
  return port === undefined ? host : `${host}:${port}`;
}

/** A Service lists a pod that is not ready, but none that terminates. */
export function podsBehind({ metadata, spec }: Named<Service>, pods: readonly Named<Pod>[]): Named<Pod>[] {
  if (Object.keys(spec?.selector ?? {}).length === 0) return [];
  return pods.filter(
    ({ metadata: { namespace, labels, deletionTimestamp } }) =>
      namespace === metadata.namespace &&
      selects({ matchLabels: spec!.selector }, labels) &&
      (deletionTimestamp === undefined || spec!.publishNotReadyAddresses),
  );
}

/** Lists each port of each container, and a container without one by itself. */
function ofPod(pod: Named<Pod>): Found[] {
  const { containers, initContainers } = pod.spec!;
  return [...containers, ...(initContainers ?? [])].flatMap((container) =>
    (container.ports?.length ? container.ports : [undefined]).map((port) => ({
      pod,
      port: port?.containerPort,
      meta: { ...metaOfPort(container, port), pod_container_init: !containers.includes(container) },
    })),
  );
}

/** Lists the ports of the Service, and then the pod's other ports. */
function ofEndpoint(service: Named<Service>, pod: Named<Pod>): Found[] {
  const declared = ofPod(pod).filter(({ port }) => port !== undefined);
  const numberOf = ({ port, targetPort }: ServicePort) =>
    typeof targetPort === 'string'
      ? declared.find(({ meta }) => meta.pod_container_port_name === targetPort)?.port
      : targetPort || port;
  const served = (service.spec!.ports ?? []).flatMap((each): Found[] => {
    const port = numberOf(each);
    const meta = {
      ...declared.findLast((other) => other.port === port)?.meta,
      endpoint_port_name: each.name,
      endpoint_port_protocol: each.protocol ?? 'TCP',
      endpoint_ready: isReady(pod),
      endpoint_node_name: pod.spec!.nodeName,
      endpoint_hostname: pod.spec!.hostname,
      endpoint_address_target_kind: 'Pod',
      endpoint_address_target_name: pod.metadata.name,
    };
    return port === undefined ? [] : [{ pod, port, meta }];
  });
  const others = served.length === 0 ? [] : declared.filter(({ port }) => served.every((each) => each.port !== port));
  const { name, labels } = service.metadata;
  const shared = { ...metaOf('service', service.metadata), ...metaOf('endpoints', { name, labels }) };
  return [...served, ...others].map((found) => ({ ...found, meta: { ...shared, ...found.meta } }));
}

function metaOfPort({ name, image }: Container, port: ContainerPort | undefined): Found['meta'] {
  return {
    pod_container_name: name,
    pod_container_image: image,
    pod_container_port_name: port?.name,
    pod_container_port_number: port?.containerPort,
    pod_container_port_protocol: port && (port.protocol ?? 'TCP'),
  };
}

function metaOfPod(pod: Named<Pod>): Found['meta'] {
  const { metadata, spec, status } = pod;
  const controller = metadata.ownerReferences?.find((owner) => owner.controller);
  return {
    ...metaOf('pod', metadata),
    namespace: metadata.namespace,
    pod_uid: metadata.uid,
    pod_ip: status!.podIP,
    pod_host_ip: status!.hostIP,
    pod_phase: status!.phase,
    pod_ready: isReady(pod),
    pod_node_name: spec!.nodeName,
    pod_controller_kind: controller?.kind,
    pod_controller_name: controller?.name,
  };
}

function metaOf(role: string, { name, labels, annotations }: ObjectMeta): Found['meta'] {
  const entries = Object.entries({ label: labels, annotation: annotations }).flatMap(([kind, all]) =>
    Object.entries(all ?? {}).flatMap(([key, value]) => [
      [`${role}_${kind}_${labelName(key)}`, value],
      [`${role}_${kind}present_${labelName(key)}`, true],
    ]),
  );
  return { [`${role}_name`]: name, ...Object.fromEntries(entries) };
}

/** Returns the labels that the series of a target get. */
export function seriesLabels(labels: Readonly<Labels>): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !name.startsWith('__')));
}
