/**
 * The expected values are what prometheus-operator 0.95 with Prometheus 3.15's discovery, and kube-state-metrics 2.21, made of
 * `testdata/objects.ndjson` in a cluster.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import { type KubernetesObject, ofKind } from '../../../model/kubernetes.ts';
import { labelsOf, samplesOf } from '../../../programs/prometheus/text_format.ts';
import { ANNOTATED_JOBS, jobOf, monitorsOf } from './jobs.ts';
import { type KubeKind, kubePage } from './kube_series.ts';
import { seriesLabels, targetsOf } from './targets.ts';

const read = (name: string) => readFileSync(join(import.meta.dirname, 'testdata', name), 'utf8');
const records = (name: string) =>
  read(name)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
const textOf = (labels: object) =>
  JSON.stringify(
    Object.entries(labels)
      .filter(([, value]) => value)
      .sort(),
  );

const objects: KubernetesObject[] = records('objects.ndjson');
const jobs = monitorsOf({ objects, namespace: 'shop' }).map(jobOf);
const cluster = { services: ofKind<Service>(objects, 'Service'), pods: ofKind<Pod>(objects, 'Pod') };

test("the targets are the operator's", () => {
  const found = targetsOf(jobs, cluster).map(
    ({ job, labels: { __scrape_interval__, __scrape_timeout__, ...labels } }) => ({
      ...labels,
      _job: job.settings.job_name,
    }),
  );
  expect(found.map(textOf).sort()).toEqual(records('operator_targets.ndjson').map(textOf).sort());
});

test('a pod that terminates leaves a ServiceMonitor at once, and stays in a PodMonitor', () => {
  const pods = cluster.pods.map((pod) => ({ ...pod, metadata: { ...pod.metadata, deletionTimestamp: 'now' } }));
  expect(new Set(targetsOf(jobs, { ...cluster, pods }).map(({ job }) => job.role))).toEqual(new Set(['pod']));
});

test('an annotated pod is one target, at the port and path that it names', () => {
  const pod = cluster.pods.find(({ metadata }) => metadata.name === 'multi-0')!;
  const annotations = { 'prometheus.io/scrape': 'true', 'prometheus.io/port': '9000', 'prometheus.io/path': '/stats' };
  const pods = [
    ...cluster.pods,
    { ...pod, metadata: { ...pod.metadata, name: 'marked', labels: { app: 'a' }, annotations } },
  ];
  const [only, ...others] = targetsOf(ANNOTATED_JOBS, { ...cluster, pods });
  expect([only!.labels.__metrics_path__, others]).toEqual(['/stats', []]);
  const instance = `${pod.status!.podIP}:9000`;
  expect(seriesLabels(only!.labels)).toEqual({
    job: 'kubernetes-pods',
    instance,
    namespace: 'shop',
    pod: 'marked',
    app: 'a',
    node: 'here',
  });
});

test('the series are those of kube-state-metrics', () => {
  const linesOf = (page: string) =>
    samplesOf(page)
      .map(({ name, series, value }) => `${name} ${textOf(labelsOf(series))} ${value}`)
      .sort();
  const byKind = Map.groupBy(
    objects.filter(({ kind }) => !/Service$|Monitor$/.test(kind)),
    ({ kind }) => kind.toLowerCase() as KubeKind,
  );
  const page = [...byKind].map(([kind, all]) => kubePage(kind, all, 'shop')).join('');
  expect(byKind.size).toBe(9);
  expect(linesOf(page)).toEqual(linesOf(read('kube_state_metrics.txt')));
});
