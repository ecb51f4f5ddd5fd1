/** Tells the team's own workloads from the programs around them, by their images. */

import { type KubernetesObject, templateOf } from '../../model/kubernetes.ts';
import { hasBackingName } from '../compose/roles.ts';
import { programOf, whyLeftOut } from '../compose/services.ts';

function imagesOf(object: KubernetesObject): string[] {
  return templateOf(object)?.spec.containers.map(({ image = '' }) => String(image)) ?? [];
}

/** Whether the pods are those of a monitoring program, such as Prometheus or Grafana. */
export function isObserver(object: KubernetesObject): boolean {
  return imagesOf(object).some((image) => whyLeftOut('', { image }) !== undefined);
}

/** Whether the pods run a program that is no database, broker, exporter or monitoring program. */
export function isApplication(object: KubernetesObject): boolean {
  return !isObserver(object) && imagesOf(object).some((image) => !hasBackingName(programOf({ image })));
}
