/** Tells the run's Prometheus which pods a chart's copy has, and serves it the series that a cluster has of them. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Service } from 'kubernetes-types/core/v1.d.ts';
import { textOrEmpty } from '../../../../../basics/or_undefined.ts';
import { type KubeKind, kubePage } from '../../../../inputs/kubernetes/monitors/kube_series.ts';
import type { Cluster } from '../../../../members/types.ts';
import { type KubernetesObject, type Labels, ofKind } from '../../../../model/kubernetes.ts';
import { WORK } from '../../order.ts';
import type { PodCopy } from '../pod_copy.ts';
import { Watched } from '../watched.ts';
import { containersAtHome, podsAtHome, servicesAtHome } from './at_home.ts';

const WATCHED = [
  'deployment',
  'statefulset',
  'daemonset',
  'replicaset',
  'job',
  'poddisruptionbudget',
  'persistentvolumeclaim',
] as const satisfies KubeKind[];

/** The targets as kube-prometheus-stack labels them. */
const PAGES: readonly Labels[] = [
  { job: 'kube-state-metrics', endpoint: 'http', __metrics_path__: '/objects' },
  { job: 'kubelet', endpoint: 'https-metrics', metrics_path: '/metrics/cadvisor', __metrics_path__: '/containers' },
];

/** Leaves a cluster as it is if a scenario has sized it. */
export async function withSeries(cluster: Cluster, { api, pods, members, order, signal }: PodCopy): Promise<Cluster> {
  const { chart: rendered, kubernetes: chart } = order;
  if (rendered === undefined || chart === undefined) return cluster;
  const [services, ...others] = await Promise.all([
    Watched.open<Service>(api, 'services', signal),
    ...WATCHED.map((kind) => Watched.open<object>(api, `${kind}s`, signal)),
  ]);
  const ownPods = () => podsAtHome(pods.all, rendered);
  const objects = (): [KubeKind, KubernetesObject[]][] => [
    ['pod', ownPods()],
    ['horizontalpodautoscaler', ofKind(rendered.objects, 'HorizontalPodAutoscaler')],
    ...WATCHED.map((kind, place): [KubeKind, KubernetesObject[]] => [kind, others[place]!.all]),
  ];
  const server = createServer(({ url }, response) =>
    response.end(
      url === '/containers'
        ? containersAtHome(textOrEmpty(`/work/${WORK.containerSeries}`), ownPods(), rendered)
        : objects()
            .map(([kind, all]) => kubePage(kind, all, rendered.namespace))
            .join(''),
    ),
  );
  await once(server.listen({ host: '127.0.0.1', port: 0, signal }), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const scrapedPods = {
    rendered,
    chart,
    revision: 0,
    pages: PAGES.map((labels) => ({ ...labels, instance: labels.job!, __address__: address })),
    now: () => ({ pods: ownPods(), services: servicesAtHome(services.all, rendered) }),
    positionOf: ({ metadata }: KubernetesObject) =>
      [...members.keys()].find((at) => members[at]!.pod?.metadata.uid === metadata.uid),
  };
  for (const watched of [pods, services]) watched.listen(() => scrapedPods.revision++);
  return { ...cluster, scrapedPods };
}
