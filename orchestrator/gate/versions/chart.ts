/** Says what the objects of a chart are made of, so that two copies on Kubernetes are compared as two Compose projects are. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { helmParts } from '../../inputs/kubernetes/helm.ts';
import { isHelmChart, KUSTOMIZATIONS, renderChart } from '../../inputs/kubernetes/render.ts';
import { stableFields } from '../../inputs/kubernetes/values.ts';
import { workloadsOf } from '../../inputs/kubernetes/workloads.ts';
import type { Ingredients } from '../../members/types.ts';

/** These only lead to a setting. The first other part of a field's path names it, such as `env` or `replicas`. */
const WRAPPER = /^(spec|template|jobTemplate|metadata|containers|initContainers|\d+)$/;

/**
 * A workload is named as in a scenario, and any other object as `Kind/name`.
 * @param running the images that the workloads' pods have
 */
export async function chartIngredients(
  chart: KubernetesChart,
  home: string,
  running: readonly Ingredients[],
): Promise<Ingredients[]> {
  const { objects, sources = {} } = await renderChart(chart, home);
  const workloads = new Map(
    workloadsOf(objects, chart.operated).map(({ name, object }) => [`${object.kind}/${name}`, name]),
  );
  const manifests = Object.values(sources).filter((source) => /\.(ya?ml|json)$/.test(source));
  const renderedFrom = [
    ...[chart.path].flat().flatMap((path) => [...inputsOf(resolve(home, path))]),
    ...[...(chart.values ?? []), ...manifests].map((file) => resolve(home, file)),
  ];
  return [...(await stableFields(chart, home))].map(([object, fields]) => {
    const service = workloads.get(object) ?? object;
    const { image, imageContent = '' } = running.find((each) => each.service === service) ?? {};
    const others = [...fields].filter(([, value]) => value !== image);
    const settings = Object.groupBy(others, ([path]) => path.split('.').find((part) => !WRAPPER.test(part)) ?? path);
    return { service, image, imageContent, builtFrom: [], mounted: [], renderedFrom, settings };
  });
}

/** Adds the files and folders of a chart, or those that a kustomization names. */
function inputsOf(path: string, found = new Set<string>()): Set<string> {
  if (isHelmChart(path)) return found.union(new Set(['.', ...helmParts(path)].map((name) => join(path, name))));
  const file = KUSTOMIZATIONS.map((name) => join(path, name)).find((each) => existsSync(each));
  if (file === undefined || found.has(file)) return found.add(file ?? path);
  const words = textOrEmpty(file).match(/[\w./@+-]+/g) ?? [];
  // Any other word may be a mere name, such as that of an image and of the folder with its source.
  const isPath = (word: string) =>
    /\w\.\w/.test(word) || KUSTOMIZATIONS.some((name) => existsSync(join(path, word, name)));
  return words.filter(isPath).reduce((all, word) => inputsOf(resolve(path, word), all), found.add(file));
}
