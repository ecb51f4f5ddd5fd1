/** The parameters that a manifest does not declare are values of its chart. This applies them, and tells what they change. */

import { isDeepStrictEqual } from 'node:util';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import type { ParameterValues } from '../../../api/system.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { renderAgain, renderChart } from './render.ts';

/** The parameter `image/api` is the image of the workload `api`. */
const IMAGE = 'image/';

/** The texts, numbers and booleans of objects, by `Kind/name` and then by their path, such as `spec.ports.0.port`. */
type Fields = ReadonlyMap<string, ReadonlyMap<string, unknown>>;

export function chartWith(chart: KubernetesChart, values: ParameterValues): KubernetesChart {
  const { images = [], set = [] } = Object.groupBy(Object.entries(values), ([name]) =>
    name.startsWith(IMAGE) ? 'images' : 'set',
  );
  const byWorkload = Object.fromEntries(images.map(([name, image]) => [name.slice(IMAGE.length), image]));
  return {
    ...chart,
    ...(set.length > 0 && { set: { ...chart.set, ...Object.fromEntries(set) } }),
    ...(images.length > 0 && { images: { ...chart.images, ...byWorkload } }),
  };
}

/** Returns the names of the values without which the objects are the same. Helm accepts any name. */
export async function idleValues(chart: KubernetesChart, values: ParameterValues, home: string): Promise<string[]> {
  const all = await stableFields(chartWith(chart, values), home);
  const idle: string[] = [];
  for (const name of Object.keys(values).filter((each) => !each.startsWith(IMAGE))) {
    const { [name]: _, ...others } = values;
    // A chart that cannot be rendered without the value reads it.
    const without = await stableFields(chartWith(chart, others), home).catch(() => undefined);
    if (isDeepStrictEqual(all, without)) idle.push(name);
  }
  return idle;
}

/** Returns the fields on which two renderings agree. A random password or its checksum is then no difference between two charts. */
export async function stableFields(chart: KubernetesChart, home: string): Promise<Fields> {
  const first = fieldsOf((await renderChart(chart, home)).objects);
  const second = fieldsOf((await renderAgain(chart, home)).objects);
  const stable = [...first].map(([name, fields]) => {
    const same = [...fields].filter(([path, value]) => second.get(name)?.get(path) === value);
    return [name, new Map(same)] as const;
  });
  return new Map(stable.filter(([name]) => second.has(name)));
}

function fieldsOf(objects: readonly KubernetesObject[]): Fields {
  const leaves = (value: unknown, path: readonly string[]): [string, unknown][] =>
    value !== null && typeof value === 'object'
      ? Object.entries(value).flatMap(([key, each]) => leaves(each, [...path, key]))
      : [[path.join('.'), value]];
  return new Map(objects.map((object) => [`${object.kind}/${object.metadata.name}`, new Map(leaves(object, []))]));
}
