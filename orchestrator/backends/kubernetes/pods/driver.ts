/** The pods of a run as the members that the runner loads and breaks. They exist before the runner starts. */

import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../../basics/message_of.ts';
import { orUndefined } from '../../../../basics/or_undefined.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { connectCluster } from '../../../members/cluster.ts';
import type { Cluster, ClusterOptions } from '../../../members/types.ts';
import { fileNameOf, manifestOfGroup, membersOf, urlOfPlace } from '../../../model/groups.ts';
import { type Entrance, openEntrance, relayTo } from '../../../programs/relay.ts';
import type { ClusterDriver } from '../../../run/index.ts';
import { INTAKE_PORT } from '../exporters.ts';
import type { Kubectl } from '../kubectl.ts';
import { podsOf, setSizes } from '../layout.ts';
import type { Order } from '../order.ts';
import { type KubernetesObject, type Pod, ROLE_LABEL, RUN_LABEL } from '../types.ts';
import { serviceDomain } from './domain.ts';
import { chaosNetwork } from './network.ts';
import { PodMember, type PodMemberOptions } from './pod_member.ts';

const RECONNECT_MS = 1000;
const LOGS_AT_ONCE = 8;

export function podDriver(kubectl: Kubectl, order: Order): ClusterDriver {
  let entrance: Entrance | undefined;
  return {
    hidesNodes: true,
    async start(options, run) {
      if (options.leadsExporters) {
        const port = Number(new URL(options.otlpEndpoint!).port);
        entrance = await openEntrance('', INTAKE_PORT, (socket) => relayTo(port, socket));
      }
      for (const ms of order.intervalsMs ?? []) options.onShortened?.(ms);
      return connect(kubectl, order, options, run);
    },
    close: async () => entrance?.close(),
  };
}

async function connect(kubectl: Kubectl, order: Order, options: ClusterOptions, run: RunContext): Promise<Cluster> {
  const { mark, secret, faultToken } = order;
  const warn = (what: string) => (error: unknown) =>
    run.options.emit({ type: 'warning', message: `could not ${what}: ${messageOf(error)}` });
  let isServing = false;
  const podOf = (position: number) => (members[position]!.state === 'stopped' ? undefined : members[position]!.pod);
  const network = chaosNetwork(kubectl, mark, podOf);
  // `check` refuses this where the times are known beforehand.
  const onStarted = (name: string) => {
    if (run.journal.record.phases.at(-1)!.name !== 'loading') return;
    for (const fault of network.inForce.values())
      makeInconclusive(run, `${name} got a new pod during "${fault}", which Chaos Mesh did not apply to it`);
  };
  const members: PodMember[] = podMembers(options, run, { kubectl, onStarted, isServing: () => isServing });
  const sets = [...setSizes(options.manifest, options).keys()];
  const pods = ['pods', `--selector=${RUN_LABEL}=${mark},${ROLE_LABEL}=node`];
  const see = (pod: Pod) =>
    members
      .find((member) => member.pod === pod.metadata.name)
      ?.see(pod)
      .catch(warn('start a pod'));
  const look = async () => Promise.all((await kubectl.list<Pod>(pods)).map(see));
  await look();
  const ended = new AbortController();
  const watching = watch(kubectl, pods, see, ended.signal);
  const cluster = await connectCluster(members, options, {
    plan: { secret, faultToken },
    advice: ': their pods run, so check their ports, DNS and network policies',
    begin: () => Promise.all(sets.map((set) => holdNewPods(kubectl, set))),
    async stop() {
      ended.abort();
      await watching;
      await look().catch(warn('look at the pods'));
      for (let first = 0; first < members.length; first += LOGS_AT_ONCE)
        await Promise.all(members.slice(first, first + LOGS_AT_ONCE).map(({ log }) => log.close()));
      // Scale to 0 here: machines cost money, and the command that removes the run may have been killed.
      for (const set of sets)
        await kubectl.patch('statefulset', set, { spec: { replicas: 0 } }).catch(warn(`stop the pods of ${set}`));
    },
  });
  isServing = true;
  return { ...cluster, network };
}

function podMembers(
  options: ClusterOptions,
  run: RunContext,
  common: Pick<PodMemberOptions, 'kubectl' | 'isServing' | 'onStarted'>,
): PodMember[] {
  const { manifest, logDirectory } = options;
  const places = podsOf(manifest, options, serviceDomain());
  return membersOf(manifest, options).map(({ name, group, position }) => {
    const { pod, ...place } = places[position]!;
    // Kubernetes may bring the member back before any alert fires, so its loss makes the run inconclusive.
    const onLost = (how: string) => {
      makeInconclusive(run, `${name} ${how}`);
      run.options.emit({ type: 'nodeEnded', name, how });
    };
    const address = { place, url: urlOfPlace(manifestOfGroup(manifest, group), place) };
    const logFile = join(logDirectory, `${fileNameOf({ name })}.log`);
    return new PodMember({ ...common, name, group: group.name, pod, address, logFile, onLost });
  });
}

function makeInconclusive({ journal }: RunContext, reason: string): void {
  journal.update({ inconclusive: [...journal.record.inconclusive, reason] });
}

/** A StatefulSet replaces a deleted pod at once. With a scheduling gate the new one waits until the runner lets it start. */
async function holdNewPods(kubectl: Kubectl, set: string): Promise<void> {
  const patched = await kubectl.patch('statefulset', set, {
    spec: { template: { spec: { schedulingGates: [{ name: 'gameday/held' }] } } },
  });
  const { generation } = (JSON.parse(patched) as KubernetesObject).metadata;
  await kubectl.run(['wait', `statefulset/${set}`, `--for=jsonpath={.status.observedGeneration}=${generation}`]);
}

/** Reports each change of the pods until the signal aborts. A new connection begins with their present state. */
async function watch(
  kubectl: Kubectl,
  pods: readonly string[],
  see: (pod: Pod) => unknown,
  signal: AbortSignal,
): Promise<void> {
  do {
    const child = kubectl.spawn(['get', ...pods, '--watch', '--output=jsonpath={@}{"\\n"}'], signal);
    child.stderr.resume();
    for await (const line of createInterface({ input: child.stdout })) {
      const pod = orUndefined(() => JSON.parse(line) as Pod);
      if (pod !== undefined) await see(pod);
    }
  } while (await delay(RECONNECT_MS, true, { signal }).catch(() => false));
}
