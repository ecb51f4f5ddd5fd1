import { expect, test } from '@jest/globals';
import { clusterAlertNotes } from '../../inputs/kubernetes/monitors/problems.ts';
import { parseSelector } from '../../inputs/rules/expression.ts';
import { rulesYaml } from '../../inputs/rules/file.ts';
import { parseRules } from '../../inputs/rules/rule_set.ts';
import { clusterReason } from './cluster.ts';
import type { Probe } from './probe.ts';
import { whyNoSeries } from './selector.ts';

function rulesOf(expr: string) {
  const text = rulesYaml({ groups: [{ name: 'shop', rules: [{ alert: 'A', expr }] }] });
  return parseRules([{ name: 'shop.yml', text }], 1000);
}

function reasonOf(expr: string, names: readonly string[], hasFired = false) {
  const rules = rulesOf(expr);
  const probe = { names: async () => names, hasSeries: async (text: string) => names.includes(text) };
  const firing = hasFired ? [{ from: 0, to: 1, labels: {} }] : [];
  return clusterReason({ firing } as never, rules.alerts.get('A')!, rules, probe as unknown as Probe);
}

const ON_KUBERNETES = ['kube_pod_info', 'container_last_seen'];

test.each([
  ['kube_pod_status_ready == 0', [], 'kube-state-metrics that only a run on Kubernetes has'],
  ['absent(up{job="kube-state-metrics"})', [], 'kube-state-metrics that only a run on Kubernetes has'],
  ['container_memory_rss > 1', ['kube_pod_info'], '`get nodes/proxy`'],
  ['kube_node_status_condition == 0', ON_KUBERNETES, 'kube-state-metrics that no run has'],
  ['kube_horizontalpodautoscaler_status_current_replicas > 4', ON_KUBERNETES, 'that no run has'],
  ['node_load1 > 4', ON_KUBERNETES, 'node-exporter'],
])('%s is not judged', async (expr, names, reason) => {
  expect(await reasonOf(expr, names)).toContain(reason);
  expect(clusterAlertNotes(rulesOf(expr))).toEqual([expect.stringContaining(reason)]);
});

test.each([
  ['kube_pod_container_status_waiting_reason > 0', ON_KUBERNETES],
  ['container_ships_total > 0', []],
  ['node_load1 > 4', ['node_load1']],
  ['machine_state{state="typo"} > 0', ['machine_state']],
])('%s is judged as any other alert', async (expr, names) => {
  expect(await reasonOf(expr, names)).toBeUndefined();
});

test('a firing stands unless the lack may have caused it', async () => {
  expect(await reasonOf('errors > 0 or kube_job_failed > 0', ['errors'], true)).toBeUndefined();
  expect(await reasonOf('errors > 0 unless kube_job_failed > 0', ['errors'], true)).toBeDefined();
  expect(await reasonOf('(sum(kube_pod_status_ready) or vector(0)) < 1', [], true)).toBeDefined();
});

test.each([
  ['kube_pod_container_status_waiting_reason{namespace="shop", container="api", reason="CrashLoopBackOff"}', true],
  ['kube_pod_status_reason{pod=~"api.*"}', true],
  ['kube_pod_container_status_waiting_reason{namespace="typo"}', false],
  ['kube_pod_container_status_last_terminated_reason{pod=~"oldname.*", reason="Error"}', false],
  ['kube_pod_container_resource_limits', false],
])('whether %s may appear with the first failure: %s', async (text, mayAppear) => {
  const names = ['kube_pod_info', 'kube_pod_container_status_ready'];
  const pod = { namespace: 'shop', pod: 'api-1', container: 'api' };
  const seriesOfMetric = async (name: string) => (names.includes(name) ? [pod] : []);
  const probe = { names: async () => names, hasSeries: async () => false, series: seriesOfMetric, seriesOfMetric };
  expect((await whyNoSeries(probe as unknown as Probe, parseSelector(text)))!.kind === 'no errors').toBe(mayAppear);
});
