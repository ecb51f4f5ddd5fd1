/** Finds the namespace of a chart that leaves it to `helm install` or `kubectl apply`, but whose monitoring names it. */

import type { KubernetesChart } from '../../api/kubernetes.ts';
import { rulesOfChart } from '../inputs/kubernetes/monitoring_files.ts';
import { monitorsOf } from '../inputs/kubernetes/monitors/jobs.ts';
import { renderChart } from '../inputs/kubernetes/render.ts';
import { workloadsOf } from '../inputs/kubernetes/workloads.ts';
import { valuesNamedBy } from './named_labels.ts';
import type { Destination } from './options.ts';

const OF_THE_CLUSTER = /-system$|^(monitoring|observability|ingress.*|cert-manager)$/;

export async function inExpectedNamespace(chart: KubernetesChart, place: Destination): Promise<KubernetesChart> {
  const render = (each: KubernetesChart) => renderChart(each, place.directory, place.obtaining?.signal);
  const rendered = await render(chart);
  const ofMonitors = monitorsOf(rendered).flatMap(({ namespaces }) => namespaces ?? []);
  const ofRules = valuesNamedBy(rulesOfChart(rendered), 'namespace').filter((name) => !OF_THE_CLUSTER.test(name));
  const expected = ofRules.length > 0 ? ofRules : ofMonitors;
  const [namespace] = expected;
  if (namespace === undefined || expected.includes(rendered.namespace)) return chart;
  const moved = workloadsOf((await render({ ...chart, namespace })).objects);
  const follows = moved.every(({ object }) => (object.metadata.namespace || namespace) === namespace);
  return follows ? { ...chart, namespace } : chart;
}
