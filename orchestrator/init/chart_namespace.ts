/** Finds the namespace of a chart that leaves it to `helm install` or `kubectl apply`, but whose monitoring names it. */

import type { KubernetesChart } from '../../api/kubernetes.ts';
import { rulesOfChart } from '../inputs/kubernetes/monitoring_files.ts';
import { monitorsOf } from '../inputs/kubernetes/monitors/jobs.ts';
import { madeUpCluster } from '../inputs/kubernetes/monitors/made_up.ts';
import { renderChart } from '../inputs/kubernetes/render.ts';
import { workloadsOf } from '../inputs/kubernetes/workloads.ts';
import { selects } from '../model/kubernetes.ts';
import { valuesNamedBy } from './named_labels.ts';
import type { Destination } from './options.ts';

const OF_THE_CLUSTER = /-system$|^(monitoring|observability|ingress.*|cert-manager)$/;

export async function inExpectedNamespace(chart: KubernetesChart, place: Destination): Promise<KubernetesChart> {
  const render = (each: KubernetesChart) => renderChart(each, place.directory, place.obtaining?.signal);
  const rendered = await render(chart);
  const { services, pods } = madeUpCluster(rendered);
  const own = monitorsOf(rendered).filter(({ selector }) =>
    [...services, ...pods].some(({ metadata }) => selects(selector, metadata.labels)),
  );
  const stated = own.flatMap(
    ({ spec }) => (spec.namespaceSelector as { matchNames?: string[] } | undefined)?.matchNames ?? [],
  );
  const ofMonitors = own.flatMap(({ namespaces }) => namespaces ?? []);
  const ofRules = valuesNamedBy(rulesOfChart(rendered), 'namespace').filter((name) => !OF_THE_CLUSTER.test(name));
  // A rule may name the namespace of a dependency.
  const expected = [stated, ofRules].find((names) => names.length > 0) ?? ofMonitors;
  const [namespace] = expected;
  if (namespace === undefined || expected.includes(rendered.namespace)) return chart;
  const moved = workloadsOf((await render({ ...chart, namespace })).objects);
  const follows = moved.every(({ object }) => (object.metadata.namespace || namespace) === namespace);
  return follows ? { ...chart, namespace } : chart;
}
