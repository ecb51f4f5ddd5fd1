/** Redirects the exporters of a system's pods to the runner, which has the run's receiver. */

import { posix } from 'node:path';
import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { SystemManifest } from '../../../api/system.ts';
import {
  DEFAULT_ENDPOINT,
  intervalAtHomeMs,
  type RedirectedVariables,
  redirectText,
  redirectVariables,
  sendsOnlyTraces,
} from '../../inputs/telemetry/variables.ts';
import { groupsOf } from '../../model/groups.ts';
import { type KubernetesObject, type Labels, type PodTemplate, selects, templateOf } from '../../model/kubernetes.ts';
import { type HostPort, isLoopbackName } from '../../model/routes.ts';
import { redirectCollectorCommand } from '../collector_command.ts';
import { ROLE_LABEL, RUNNER } from './types.ts';

export const RECEIVER_PORT = 4318;
const SERVICE = 'gameday-intake';
const RECEIVER = `http://${SERVICE}:${RECEIVER_PORT}`;
/** Stands for a value that only the cluster knows, such as the address of a machine with the team's agent. */
const UNKNOWN = 'unknown';

interface Other extends KubernetesObject {
  data?: Record<string, string>;
  stringData?: Record<string, string>;
  spec?: { selector?: Labels; ports?: object[] };
}

export interface RedirectedPods {
  /** Whole sentences. */
  readonly notes: string[];
  readonly warnings: string[];
  /** For each container that is no collector, the interval of export that it has at home. */
  readonly intervalsMs: number[];
}

/** Changes the objects, and adds the service of the receiver to them. */
export function redirectPods(objects: Other[], manifest: SystemManifest): RedirectedPods {
  const scraped = groupsOf(manifest).flatMap((group) => group.ports.map(({ first }) => first));
  const pods = objects.flatMap((object) => {
    const template = templateOf(object);
    return template ? { ...template, name: object.metadata.name } : [];
  });
  const all: RedirectedPods = { notes: [], warnings: [], intervalsMs: [] };
  const isService = ({ host }: HostPort) => serviceAt(host, objects) !== undefined;
  const destinationOf = (address: HostPort) =>
    isService(address) || isLoopbackName(address.host) ? 'member' : 'outside';
  const options = {
    receiverUrl: RECEIVER,
    destinationOf,
    isScraped: (port: number) => scraped.includes(port),
  } as const;
  const containers = pods.flatMap((pod) =>
    [...(pod.spec.initContainers ?? []), ...pod.spec.containers].map((container) => {
      const environment = environmentOf(container, objects);
      const read = (path: string) => mountedText(path, container, pod.spec, objects);
      const words = [...(container.command ?? []), ...(container.args ?? [])];
      return {
        pod,
        container,
        environment,
        collector: redirectCollectorCommand(words, { environment, read }, options),
      };
    }),
  );
  const withCollector = containers.filter(({ collector }) => collector).map(({ pod }) => pod);
  for (const { pod, container, environment, collector } of containers) {
    // Only a collector that was changed is known to pass its data on to the run, and to nothing else.
    const stays = (address: HostPort) =>
      // The metrics of such an SDK go to its own pod, as at home.
      (address === DEFAULT_ENDPOINT && sendsOnlyTraces(environment)) ||
      withCollector.some((other) =>
        isLoopbackName(address.host) ? other === pod : selectsPod(serviceAt(address.host, objects), other),
      );
    const redirected: RedirectedVariables =
      collector ?? redirectVariables(environment, { receiverUrl: RECEIVER, stays });
    const kept = (container.env ?? []).filter(
      ({ name }) => !(name in redirected.variables) && !redirected.unset?.includes(name),
    );
    container.env = [...kept, ...Object.entries(redirected.variables).map(([name, value]) => ({ name, value }))];
    if (collector === undefined) all.intervalsMs.push(intervalAtHomeMs(environment));
    else for (const key of ['command', 'args'] as const) container[key] &&= collector.words(container[key]);
    for (const key of ['notes', 'warnings'] as const)
      all[key].push(...redirected[key].map((text) => `${pod.name} ${text}`));
  }
  all.notes.push(...redirectFiles(objects, isService));
  const spec = { selector: { [ROLE_LABEL]: RUNNER }, ports: [{ port: RECEIVER_PORT }] };
  objects.push({ apiVersion: 'v1', kind: 'Service', metadata: { name: SERVICE }, spec });
  return all;
}

/** Changes the files in ConfigMaps, apart from those of collectors, and returns the notes. */
function redirectFiles(objects: readonly Other[], isService: (address: HostPort) => boolean): string[] {
  const stays = (address: HostPort) => isService(address) || isLoopbackName(address.host);
  const notes: string[] = [];
  for (const { data } of objects.filter(({ kind }) => kind === 'ConfigMap'))
    for (const [file, old] of Object.entries(data ?? {})) {
      if (!old.includes('\n') || old.includes('pipelines:')) continue;
      const { text, hosts } = redirectText(old, { receiverUrl: RECEIVER, stays });
      data![file] = text;
      notes.push(...hosts.map((host) => `${file} points to the run instead of ${host}`));
    }
  return notes;
}

/** Finds `collector` and `collector-0.collector`. A name with a namespace is that of the team's real service. */
function serviceAt(host: string, objects: readonly Other[]): Other | undefined {
  const name = host.replace(/^([\w-]+)-\d+\.(?=\1$)/, '');
  return objects.find(({ kind, metadata, spec }) => kind === 'Service' && metadata.name === name && spec?.selector);
}

function selectsPod(service: Other | undefined, { metadata }: PodTemplate): boolean {
  return service !== undefined && selects({ matchLabels: service.spec!.selector! }, metadata?.labels);
}

function dataOf(objects: readonly Other[], configMap?: string, secret?: string): Record<string, string> {
  const [kind, name] = secret === undefined ? ['ConfigMap', configMap] : ['Secret', secret];
  const { data, stringData } = objects.find((each) => each.kind === kind && each.metadata.name === name) ?? {};
  const decoded = (value: string) => (secret === undefined ? value : Buffer.from(value, 'base64').toString());
  return {
    ...Object.fromEntries(Object.entries(data ?? {}).map(([key, value]) => [key, decoded(value)])),
    ...stringData,
  };
}

function environmentOf({ envFrom, env }: Container, objects: readonly Other[]): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const { prefix = '', configMapRef, secretRef } of envFrom ?? [])
    for (const [name, value] of Object.entries(dataOf(objects, configMapRef?.name, secretRef?.name)))
      environment[prefix + name] = value;
  for (const { name, value, valueFrom } of env ?? []) {
    const { configMapKeyRef: map, secretKeyRef: secret } = valueFrom ?? {};
    environment[name] = valueFrom
      ? (dataOf(objects, map?.name, secret?.name)[(map ?? secret)?.key ?? ''] ?? UNKNOWN)
      : String(value ?? '').replaceAll(/\$\((\w+)\)/g, (_, other: string) => environment[other] ?? UNKNOWN);
  }
  return environment;
}

function mountedText(path: string, { volumeMounts }: Container, pod: PodSpec, objects: readonly Other[]) {
  const texts = (volumeMounts ?? []).map(({ name, mountPath, subPath = '' }) => {
    const { configMap, secret } = pod.volumes?.find((volume) => volume.name === name) ?? {};
    const file = posix.join(subPath, posix.relative(mountPath, path));
    const key = (configMap ?? secret)?.items?.find((item) => item.path === file)?.key ?? file;
    return dataOf(objects, configMap?.name, secret?.secretName)[key];
  });
  return texts.find((text) => text !== undefined);
}
