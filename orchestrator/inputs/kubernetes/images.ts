/** Gives workloads other images than their chart does. */

import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { GamedayError } from '../../model/error.ts';
import { type KubernetesObject, mainContainer, templateOf } from '../../model/kubernetes.ts';
import { workloadsOf } from './workloads.ts';

/**
 * Changes the objects. A migration or a worker that has the same image as a workload gets the new one too, unless it is named
 * itself. Throws USAGE.
 */
export function replaceImages(objects: readonly KubernetesObject[], images: Readonly<Record<string, string>>): void {
  const workloads = workloadsOf(objects);
  const named = Object.entries(images).map(([name, image]) => {
    const template = workloads.find((each) => each.name === name)?.template;
    if (template !== undefined) return { container: mainContainer(template), image };
    const names = workloads.map((each) => each.name);
    const message = `there is no workload ${name} to get the image ${image}: expected ${names.join(', ')}`;
    throw new GamedayError('USAGE', message + suggestion(name, names));
  });
  const successors = new Map(named.map(({ container, image }) => [container.image, image]));
  const containersOf = ({ initContainers, containers }: PodSpec) => [...(initContainers ?? []), ...containers];
  for (const container of objects.flatMap((object) => templateOf(object)?.spec ?? []).flatMap(containersOf))
    container.image = successors.get(container.image) ?? container.image;
  for (const { container, image } of named) container.image = image;
}
