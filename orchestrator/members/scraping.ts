/** What a backend tells Prometheus, if it is not to scrape each node as the manifest's `metrics` says. */

import type { KubernetesChart } from '../../api/kubernetes.ts';
import type { Replica, ReplicaPort } from '../inputs/compose/hosts.ts';
import type { Layout } from '../inputs/compose/layout.ts';
import type { Discoverable } from '../inputs/kubernetes/monitors/targets.ts';
import type { Rendered } from '../inputs/kubernetes/render.ts';
import type { KubernetesObject, Labels } from '../model/kubernetes.ts';

/** One group of targets in the format of `file_sd`. */
export interface TargetGroup {
  readonly targets: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
}

/** The containers of a run whose manifest names a `prometheus.yml`. */
export interface ScrapedContainers {
  readonly layout: Layout;
  /** A folder that only the user can read, and that does not outlive the containers. */
  readonly folder: string;
  /** Returns the port on loopback that leads to a container's port. */
  publishedPort(place: ReplicaPort): number | undefined;
  ipOf(container: Replica): string | undefined;
  isStopped(container: Replica): boolean;
  /** Returns its position in the cluster, if it is a member. */
  positionOf(container: Replica): number | undefined;
}

/** The pods of a chart's copy. */
export interface ScrapedPods {
  readonly rendered: Rendered;
  readonly chart: KubernetesChart;
  /** Changes whenever `now` or `positionOf` may. */
  readonly revision: number;
  now(): Discoverable;
  /** Returns the position of the member whose present pod it is. */
  positionOf(pod: KubernetesObject): number | undefined;
  /** The targets with the series of the cluster, each with `__address__`. */
  readonly pages: readonly Labels[];
}
