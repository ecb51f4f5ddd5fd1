/** Renders what a team deploys: a Helm chart, a kustomization or plain manifests. It needs no cluster. */

import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { readText } from '../../files/read_text.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { type KubernetesObject, templateOf } from '../../model/kubernetes.ts';
import { pathFrom } from '../../model/shell_word.ts';
import { learnObjects } from '../secrets/kubernetes.ts';
import { helmObjects, releaseOf } from './helm.ts';
import { replaceImages } from './images.ts';
import { manifestFiles, objectsIn, type SourcedObject } from './objects.ts';
import { rendererOf } from './renderer.ts';
import { isObserver } from './roles.ts';

export interface Rendered {
  /** Helm's hooks are among them, except for its tests. */
  readonly objects: readonly KubernetesObject[];
  /** The namespace in the team's own cluster. An object need not name it. */
  readonly namespace: string;
  readonly release?: string;
  /** The source of each object, by `Kind/name`: a template as Helm names it, or a path relative to the home. */
  readonly sources?: Readonly<Record<string, string>>;
}

/** A kustomization may read files outside its folder, as it may with Flux. */
const KUSTOMIZE = ['kustomize', '--load-restrictor=LoadRestrictionsNone'];
export const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const renderings = new Map<string, Promise<Rendered>>();

/**
 * Renders the chart once for each process, so that random values such as passwords agree. Each caller gets its own copy. Throws
 * USAGE.
 */
export async function renderChart(chart: KubernetesChart, home: string, signal?: AbortSignal): Promise<Rendered> {
  const key = JSON.stringify([home, chart.path, chart.values, chart.set, chart.release, chart.namespace]);
  const rendering = renderings.getOrInsertComputed(key, () => render(chart, home, signal));
  try {
    const rendered = structuredClone(await rendering);
    replaceImages(rendered.objects, chart.images ?? {});
    return rendered;
  } catch (error) {
    renderings.delete(key);
    if (!hasCode(error, 'USAGE')) throw error;
    const shown = pathsOf(chart, home).map((path) => pathFrom(process.cwd(), path));
    throw new GamedayError('USAGE', `cannot render ${shown.join(', ')}: ${error.message}`);
  }
}

/** Renders a chart that `renderChart` has rendered, with new random values. */
export async function renderAgain(chart: KubernetesChart, home: string): Promise<Rendered> {
  const rendered = await render(chart, home, undefined);
  replaceImages(rendered.objects, chart.images ?? {});
  return rendered;
}

/** Returns the template, the kustomization or the file that an object comes from. */
export function sourceOf({ sources }: Rendered, { kind, metadata }: KubernetesObject): string {
  return sources?.[`${kind}/${metadata.name}`] ?? '';
}

export function isHelmChart(path: string): boolean {
  return /\.(tgz|tar\.gz)$/.test(path) || existsSync(join(path, 'Chart.yaml'));
}

function isKustomization(path: string): boolean {
  return KUSTOMIZATIONS.some((name) => existsSync(join(path, name)));
}

/** Obtains the tools ahead of `renderChart`, which would do so without showing progress. */
export async function obtainRenderers(chart: KubernetesChart, home: string, obtaining: ObtainOptions): Promise<void> {
  if (pathsOf(chart, home).some(isHelmChart)) await rendererOf('helm', obtaining);
  if (pathsOf(chart, home).some(isKustomization)) await rendererOf('kubectl', obtaining);
}

function pathsOf({ path }: KubernetesChart, home: string): string[] {
  return [path].flat().map((each) => resolve(home, each));
}

async function render(chart: KubernetesChart, home: string, signal: AbortSignal | undefined): Promise<Rendered> {
  const found: SourcedObject[] = [];
  let { release, namespace } = chart;
  for (const path of pathsOf(chart, home)) {
    if (!existsSync(path)) throw new GamedayError('USAGE', `${path} does not exist`);
    if (isHelmChart(path)) {
      const helm = await rendererOf('helm', { signal });
      release ??= await releaseOf(helm, path);
      const install = { ...chart, path, release, namespace: namespace ?? release };
      const objects = await helmObjects(helm, install, home);
      // A chart may take its namespace from its values.
      namespace ??= namespaceOf(objects) ?? release;
      found.push(
        ...(namespace === install.namespace ? objects : await helmObjects(helm, { ...install, namespace }, home)),
      );
    } else if (isKustomization(path)) {
      const kubectl = await rendererOf('kubectl', { signal });
      found.push(...objectsIn(await kubectl([...KUSTOMIZE, path]), relative(home, path) || '.'));
    } else found.push(...manifestFiles(path).flatMap((file) => objectsIn(readText(file), relative(home, file))));
  }
  const objects = found.map(({ object }) => object);
  learnObjects(objects);
  return {
    objects,
    namespace: namespace ?? namespaceOf(found) ?? 'default',
    ...(release !== undefined && { release }),
    sources: Object.fromEntries(found.map(({ object, source }) => [`${object.kind}/${object.metadata.name}`, source])),
  };
}

/** Returns the namespace that most of the objects with pods name. A Prometheus or a Grafana often lives in another. */
function namespaceOf(found: readonly SourcedObject[]): string | undefined {
  const withPods = found.map(({ object }) => object).filter((object) => templateOf(object) && !isObserver(object));
  const named = withPods.flatMap(({ metadata }) => metadata.namespace || []);
  return [...Map.groupBy(named, (name) => name)].sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}
