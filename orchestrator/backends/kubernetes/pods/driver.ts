/** The pods of a run as the members that the runner loads and breaks. They exist before the runner gets its order. */

import { join } from 'node:path';
import type { Event } from 'kubernetes-types/core/v1.d.ts';
import { messageOf } from '../../../../basics/message_of.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { workloadsOf } from '../../../inputs/kubernetes/workloads.ts';
import { connectCluster } from '../../../members/cluster.ts';
import type { Cluster, ClusterOptions } from '../../../members/types.ts';
import { fileNameOf, urlOfPlace } from '../../../model/groups.ts';
import { type Entrance, openEntrance, relayTo } from '../../../programs/relay.ts';
import type { ClusterDriver } from '../../../run/index.ts';
import { RECEIVER_PORT } from '../exporters.ts';
import type { WithChart } from '../manifest.ts';
import type { Order } from '../order.ts';
import { slotsOf } from '../slots.ts';
import { RUN_LABEL } from '../types.ts';
import type { Api } from './api.ts';
import { serviceDomain } from './domain.ts';
import { openFront } from './front.ts';
import { withGauges } from './gauges.ts';
import { openNetwork } from './network.ts';
import type { PodCopy } from './pod_copy.ts';
import { PodMember } from './pod_member.ts';
import type { PodRoster } from './pod_roster.ts';
import { withSeries } from './series/cluster_series.ts';
import { Watched } from './watched.ts';
import { workloadsIn } from './workloads.ts';

const LOGS_AT_ONCE = 8;

/** What the runner has before its order. */
export interface Namespace {
  readonly api: Api;
  readonly roster: PodRoster;
}

export function podDriver(namespace: Namespace, order: Order): ClusterDriver {
  let entrance: Entrance | undefined;
  return {
    hidesNodes: true,
    async start(options, run) {
      if (options.redirectsExporters) {
        const port = Number(new URL(options.otlpEndpoint!).port);
        entrance = await openEntrance('', RECEIVER_PORT, (socket) => relayTo(port, socket));
      }
      for (const ms of order.intervalsMs ?? []) options.onShortened?.(ms);
      return connect(namespace, order, options, run);
    },
    close: async () => entrance?.close(),
  };
}

async function connect(namespace: Namespace, order: Order, options: ClusterOptions, run: RunContext): Promise<Cluster> {
  const { api, roster } = namespace;
  const { secret, faultToken } = order;
  let isServing = false;
  const ended = new AbortController();
  const events = await Watched.open<Event>(api, 'events', ended.signal);
  const members = podMembers({ ...namespace, events }, options, run, () => isServing);
  roster.follow(members);
  const copy: PodCopy = { api, pods: roster.pods, events, members, order, run, signal: ended.signal };
  const front = await openFront(copy);
  const network = await openNetwork(copy);
  const cluster = await connectCluster(members, options, {
    plan: { secret, faultToken },
    advice: ': their pods run, so check their ports and DNS',
    async stop() {
      await roster.pods.refresh().catch(warning(run, 'look at the pods'));
      isServing = false;
      ended.abort();
      for (let first = 0; first < members.length; first += LOGS_AT_ONCE)
        await Promise.all(members.slice(first, first + LOGS_AT_ONCE).map(({ log }) => log.close()));
      await stopPods(copy).catch(warning(run, 'stop the pods'));
    },
  });
  isServing = true;
  const whole = await withSeries({ ...cluster, front, network, workloads: workloadsIn(copy) }, copy);
  return order.visit === undefined ? whole : withGauges(whole, copy);
}

function podMembers(
  { api, roster, events }: Namespace & Pick<PodCopy, 'events'>,
  options: ClusterOptions,
  run: RunContext,
  isServing: () => boolean,
) {
  const manifest: WithChart = options.manifest;
  const workloads = workloadsOf(manifest.chart?.objects ?? [], manifest.kubernetes?.operated);
  const operated = workloads.flatMap(({ name, template }) => (template === undefined ? name : []));
  const common = {
    api,
    events,
    isServing,
    isOfChart: manifest.chart !== undefined,
    hasStopTimeout: manifest.stopWithinSeconds !== undefined,
    onReleased: () => roster.update(),
  };
  return roster.slotsFor(slotsOf(manifest, options, serviceDomain()), operated).map((slot, position) => {
    const { label: name, place } = slot;
    // Kubernetes may bring the member back before any alert fires, so its loss makes the run inconclusive.
    const onLost = (how: string) => {
      run.journal.update({ inconclusive: [...run.journal.record.inconclusive, `${name} ${how}`] });
      run.options.emit({ type: 'nodeEnded', name, how });
    };
    const address = place && { place, url: urlOfPlace(manifest, place) };
    // A report takes the name of a member from that of its log.
    const ofChart = `container-${slot.workload}${slot.replica === 0 ? '' : `-replica-${slot.replica + 1}`}`;
    const logFile = join(
      options.logDirectory,
      `${common.isOfChart ? ofChart : fileNameOf({ name }).replace(':', '_')}.log`,
    );
    return new PodMember({ ...slot, ...common, position, address, logFile, onLost });
  });
}

/** Machines cost money, and the command that removes the run may be far away. */
async function stopPods({ api, order }: PodCopy): Promise<void> {
  const labelSelector = `${RUN_LABEL}=${order.mark}`;
  for (const resource of ['deployments', 'statefulsets', 'daemonsets', 'cronjobs'] as const)
    await api.ask(`${resource}?${new URLSearchParams({ labelSelector })}`, { method: 'DELETE' });
}

function warning({ options }: RunContext, what: string) {
  return (error: unknown) => options.emit({ type: 'warning', message: `could not ${what}: ${messageOf(error)}` });
}
