/** Shows the objects of a copy as they are in the team's cluster: without what Gameday has added or changed. Pure. */

import type { ContainerStatus, Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import { inNamespace } from '../../../../inputs/kubernetes/monitors/made_up.ts';
import type { Rendered } from '../../../../inputs/kubernetes/render.ts';
import { type Named, ofKind, templateOf } from '../../../../model/kubernetes.ts';
import { GAMEDAY, isRunner, WORKLOAD_LABEL } from '../../types.ts';
import { HELD_IMAGE } from '../pod_member.ts';

export function podsAtHome(pods: readonly Named<Pod>[], { objects, namespace }: Rendered): Named<Pod>[] {
  return pods
    .filter((pod) => !isRunner(pod))
    .map(({ metadata, spec, status, ...pod }) => {
      const owner = objects.find(
        (each) => templateOf(each) && each.metadata.name === metadata.labels?.[WORKLOAD_LABEL],
      );
      const written = owner && templateOf(owner);
      const labels = Object.entries(metadata.labels ?? {}).filter(([key]) => !key.startsWith(`${GAMEDAY}/`));
      // The copy has no annotations by which the cluster's own Prometheus would scrape it.
      const annotations = { ...written?.metadata?.annotations, ...metadata.annotations };
      const isKilled = spec!.containers.some(({ image }) => image === HELD_IMAGE);
      const containers = (isKilled && written?.spec.containers) || spec!.containers;
      return {
        ...pod,
        metadata: { ...metadata, namespace, labels: Object.fromEntries(labels), annotations },
        spec: { ...spec, containers, initContainers: spec!.initContainers?.filter(isOwn) },
        status: {
          ...status,
          containerStatuses: status?.containerStatuses?.map(asCrashing),
          initContainerStatuses: status?.initContainerStatuses?.filter(isOwn),
        },
      };
    });
}

function isOwn({ name }: { readonly name: string }): boolean {
  return name !== GAMEDAY;
}

/** `kill` keeps a container down with an image that cannot start. That stands for one that keeps crashing. */
function asCrashing(container: ContainerStatus): ContainerStatus {
  const isHeld = container.state?.waiting?.message?.includes(HELD_IMAGE);
  return isHeld ? { ...container, state: { waiting: { reason: 'CrashLoopBackOff' } } } : container;
}

/** Those of the chart have lost their labels in the copy. The others are an operator's. */
export function servicesAtHome(
  services: readonly Named<Service>[],
  { objects, namespace }: Rendered,
): Named<Service>[] {
  const written = ofKind<Service>(objects, 'Service');
  const isOfOperator = ({ metadata: { name } }: Named<Service>) =>
    !name.startsWith(`${GAMEDAY}-`) && written.every(({ metadata }) => metadata.name !== name);
  return [...written, ...services.filter(isOfOperator)].map((service) => inNamespace(service, namespace));
}

/** Keeps the series of the team's containers on a page of cAdvisor, and gives them the namespace at home. */
export function containersAtHome(page: string, pods: readonly Named<Pod>[], { namespace }: Rendered): string {
  const names = new Set(pods.map(({ metadata }) => metadata.name));
  const isOfTeam = (line: string) =>
    names.has(/[{,]pod="([^"]*)"/.exec(line)?.[1] ?? '') && !line.includes(`container="${GAMEDAY}"`);
  const lines = page.split('\n').filter(isOfTeam);
  return lines
    .map((line) => `${line.replace(/(?<=[{,]namespace=)"[^"]*"/, () => JSON.stringify(namespace))}\n`)
    .join('');
}
