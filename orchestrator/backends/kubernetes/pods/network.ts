/** The network between pods: a link filter runs in the sidecar of each. A run without a network fault gets no filter. */

import { hostname } from 'node:os';
import { text } from 'node:stream/consumers';
import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import { messageOf } from '../../../../basics/message_of.ts';
import { within } from '../../../../basics/within.ts';
import type { LinkRule, Network } from '../../../members/network.ts';
import { GamedayError } from '../../../model/error.ts';
import { type Named, selects } from '../../../model/kubernetes.ts';
import { FilterNetwork, type Place } from '../../filter_network.ts';
import { GAMEDAY } from '../types.ts';
import type { Api } from './api.ts';
import type { PodCopy } from './pod_copy.ts';
import { isLeaving, type PodMember } from './pod_member.ts';
import { Watched } from './watched.ts';

const FILTER = '/tmp/link-filter';
/** The input of `exec` may arrive incomplete, which the checksum of gzip shows. */
const RECEIVE = `uname -m; gzip -d >${FILTER}.part && [ -s ${FILTER}.part ] && chmod +x ${FILTER}.part && mv ${FILTER}.part ${FILTER}`;
const ARCHITECTURES: Readonly<Record<string, string>> = { x86_64: 'amd64', aarch64: 'arm64' };
const UPLOADS_AT_ONCE = 16;
const ATTEMPTS = 3;
const EXEC_MS_MAX = 60_000;

/** Gives each pod its filter, and follows the pods until the cluster stops. Throws KUBERNETES if a filter does not start. */
export async function openNetwork(copy: PodCopy): Promise<Network | undefined> {
  const { api, pods, members, order, signal } = copy;
  if (order.filters === undefined) return undefined;
  const services = await Watched.open<Service>(api, 'services', signal);
  const look = placeFinder(copy, services, order.filters);
  const runner = pods.all.find(({ metadata }) => metadata.name === hostname());
  const network = new FilterNetwork(async () => look(), runner && addressesOf(runner));
  let places = look();
  const follow = () => {
    const before = places;
    places = look();
    for (const [member, place] of places.entries()) {
      if (place.start !== before[member]!.start) network.follow(member, place.start !== undefined);
      else if (JSON.stringify(place) !== JSON.stringify(before[member])) void network.update();
    }
  };
  pods.listen(follow);
  services.listen(follow);
  signal.addEventListener('abort', () => void network.close());
  await network.update().catch((error: unknown) => {
    throw new GamedayError('KUBERNETES', `network faults need a packet filter in each pod, and ${messageOf(error)}`, {
      hint: "the pods' kernel must have veth devices and nf_tables, which a sandbox such as gVisor lacks; otherwise use `pause` or `kill`",
    });
  });
  return {
    async set(rule) {
      const open = unfilteredEnd(rule, members);
      if (open === undefined) return network.set(rule);
      const advice = 'name two other workloads, as in `[api, cache]`, or use a partition from all of its pods';
      throw new GamedayError('FAULT_UNAVAILABLE', `${open.label} is an operator's pod, and has no filter: ${advice}`);
    },
  };
}

/** Returns a member without a sidecar whose traffic the rule would miss. */
function unfilteredEnd({ kind, links }: LinkRule, members: readonly PodMember[]): PodMember | undefined {
  const bare = members.map(({ pod }) => !pod?.spec?.initContainers?.some(isSidecar));
  const ends = links.flatMap(({ from, to }) => [
    { end: from, other: to },
    { end: to, other: from },
  ]);
  const open = ends.filter(({ end }) => bare[end]);
  // The other end can hold a partition alone, unless a Service also leads to pods that it may still reach.
  const isHeld = ({ end, other }: (typeof ends)[number]) => {
    const cut = open.filter((each) => each.other === other).map((each) => members[each.end]);
    const alike = members.filter(({ workload }) => workload === members[end]!.workload);
    return kind === 'partition' && bare[other] === false && alike.every((member) => cut.includes(member));
  };
  const missed = open.find((each) => !isHeld(each));
  return missed && members[missed.end];
}

function placeFinder({ api, pods, members }: PodCopy, services: Watched<Service>, filters: Filters): () => Place[] {
  /** By the id of the pod. One that is leaving still has its address. */
  const positions = new Map<string | undefined, number>();
  const uploads: Promise<unknown>[] = [];
  const launch = async (pod: string, lane: number) => {
    const uploaded = Promise.resolve(uploads[lane]).then(() => upload(api, pod, filters));
    uploads[lane] = uploaded.catch(() => undefined);
    await uploaded;
    return within(EXEC_MS_MAX, 'its start', () => api.exec(pod, GAMEDAY, [FILTER]));
  };
  return () => {
    for (const [position, { pod }] of members.entries()) positions.set(pod?.metadata.uid, position);
    const owned = Map.groupBy(pods.all, ({ metadata }) => positions.get(metadata.uid));
    const all = services.all;
    return members.map(({ label: name, pod }, position): Place => {
      const addresses = (owned.get(position) ?? []).flatMap(addressesOf);
      if (pod === undefined) return { name, addresses };
      const sidecar = pod.status?.initContainerStatuses?.find(isSidecar);
      return {
        name,
        addresses,
        shared: all.flatMap((service) => sharedBy(service, pod)),
        start: sidecar?.state?.running && !isLeaving(pod) ? sidecar.containerID : undefined,
        command: () => launch(pod.metadata.name, position % UPLOADS_AT_ONCE),
        isUnforeseeable: true,
      };
    });
  };
}

type Filters = NonNullable<PodCopy['order']['filters']>;

async function upload(api: Api, pod: string, filters: Filters): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    const { stdin, stdout, stderr, exitCode } = await api.exec(
      pod,
      GAMEDAY,
      ['sh', '-c', RECEIVE],
      AbortSignal.timeout(EXEC_MS_MAX),
    );
    const machine = String((await stdout[Symbol.asyncIterator]().next()).value ?? '').trim();
    const filter = filters[ARCHITECTURES[machine] ?? machine];
    stdin.end(Buffer.from(filter ?? '', 'base64'));
    if ((await exitCode) === 0) return;
    if (machine && filter === undefined) throw new Error(`it was not built for ${machine}`);
    if (attempt === ATTEMPTS) throw new Error(`it did not arrive: ${(await text(stderr)).trim()}`);
  }
}

/** The addresses of a Service, if it leads to the pod. */
function sharedBy({ spec }: Service, pod: Named<Pod>): NonNullable<Place['shared']> {
  if (!spec?.selector || !selects({ matchLabels: spec.selector }, pod.metadata.labels)) return [];
  const declared = [...pod.spec!.containers, ...(pod.spec!.initContainers ?? [])].flatMap(({ ports }) => ports ?? []);
  const ports = (spec.ports ?? []).flatMap(({ targetPort }) =>
    typeof targetPort === 'number'
      ? targetPort
      : (declared.find(({ name }) => name === targetPort)?.containerPort ?? []),
  );
  return (spec.clusterIPs ?? []).flatMap((address) => (address === 'None' ? [] : { address, ports }));
}

function addressesOf({ status }: Pod): string[] {
  return (status?.podIPs ?? []).map(({ ip }) => ip!);
}

function isSidecar({ name }: { readonly name: string }): boolean {
  return name === GAMEDAY;
}
