/** Finds the containers of a run on Kubernetes that came near their own limits. One that exceeds its memory limit is an exit. */

import { shareText } from '../model/clients.ts';
import type { RunRecord } from '../model/record.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { valueText } from './differences/signal.ts';
import { type RawFinding, shown } from './evidence/inputs.ts';

const MEMORY_SHARE_MAX = 0.9;
/** The limit of kube-prometheus' alert CPUThrottlingHigh. A period is a tenth of a second in which the container had work. */
const THROTTLED = { shareMax: 0.25, periodsMin: 50 };

/** Returns a remark for each container and resource, about the pod that came nearest. */
export async function findNearLimits(api: PromApi, { kubernetes, load, faults }: RunRecord): Promise<RawFinding[]> {
  // A container that starts is throttled, and one that waits for a dependency may fill up.
  if (kubernetes === undefined || load?.to === undefined || faults.some(({ kind }) => kind !== 'spike')) return [];
  const range = `[${Math.max(1, Math.ceil((load.to - load.from) / 1000))}s]`;
  const each = (expression: string) => `max by (pod, container) (${expression})`;
  const limit = (resource: string) =>
    each(`max_over_time(kube_pod_container_resource_limits{resource="${resource}"}${range})`);
  const periods = (name: string) => each(`increase(container_cpu_cfs_${name}_total${range})`);
  const nearest = async (share: string, resource: string, text: (share: string, limit: number) => string) => {
    const [shares, limits] = await Promise.all(
      [`topk by (container) (1, ${share})`, limit(resource)].map((query) => api.query(query, load.to)),
    );
    return shares!.flatMap(({ labels: { pod, container }, value }): RawFinding[] => {
      const own = limits!.find(({ labels }) => labels.pod === pod && labels.container === container);
      if (own === undefined) return [];
      const seen = `the container ${container} of ${pod} ${text(shareText(Math.min(1, value), 1), own.value)}`;
      return [{ ...shown(seen), subject: `${container} ${resource}`, isRemark: true }];
    });
  };
  return [
    ...(await nearest(
      `${each(`max_over_time(container_memory_working_set_bytes${range})`)} / ${limit('memory')} > ${MEMORY_SHARE_MAX}`,
      'memory',
      (share, bytes) => `used ${share} of its memory limit of ${valueText(bytes, 'bytes')}`,
    )),
    ...(await nearest(
      `${periods('throttled_periods')} / (${periods('periods')} > ${THROTTLED.periodsMin}) > ${THROTTLED.shareMax}`,
      'cpu',
      (share, cores) =>
        `was throttled by its CPU limit of ${Math.round(1000 * cores)}m in ${share} of the periods in which it had work`,
    )),
  ];
}
