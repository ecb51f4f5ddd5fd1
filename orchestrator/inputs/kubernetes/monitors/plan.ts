/** Chooses the jobs by which a run scrapes a chart's pods. Pure. */

import type { KubernetesChart } from '../../../../api/kubernetes.ts';
import type { Rendered } from '../render.ts';
import { examineMonitors } from './dead.ts';
import { ANNOTATED_JOBS, jobOf, type ScrapeJob } from './jobs.ts';
import { madeUpCluster } from './made_up.ts';
import { type PodTarget, targetsOf } from './targets.ts';

/**
 * A dead monitor is taken as it was meant, so that the run shows what else is wrong. Annotations count only in a chart without
 * monitors, since an operator's Prometheus does not read them.
 */
export function jobsOfChart(rendered: Rendered, chart: KubernetesChart): ScrapeJob[] {
  const monitors = examineMonitors(rendered, chart).map(({ monitor, mistake }) => jobOf(mistake?.mended ?? monitor));
  const cluster = madeUpCluster(rendered);
  return monitors.length > 0 ? monitors : ANNOTATED_JOBS.filter((job) => targetsOf([job], cluster).length > 0);
}

/** Returns the target that stands for a node among those of its pod, which may have exporters beside it. */
export function mainTarget(targets: readonly PodTarget[], path: string | undefined): PodTarget | undefined {
  const rank = ({ labels, pod }: PodTarget) => {
    const isOfSidecar = pod.spec!.containers.slice(1).some(({ name }) => name === labels.container);
    return 2 * Number(isOfSidecar) + Number(labels.__metrics_path__ !== path);
  };
  return targets.toSorted((a, b) => rank(a) - rank(b))[0];
}
