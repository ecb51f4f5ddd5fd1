/** Seals a copy: its pods reach each other and the manifest's `allow`, and nothing else reaches them. */

import type { Endpoints, Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import type { NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import type { SystemManifest } from '../../../../api/system.ts';
import { type Place, placesOf } from '../../../model/allow.ts';
import { type Blocked, blockedText, likeliest, mayBeNeeded } from '../../../model/blocked.ts';
import { GamedayError, hasCode } from '../../../model/error.ts';
import { fullKind, type KubernetesObject, type Named, named, ofKind, templateOf } from '../../../model/kubernetes.ts';
import type { Kubectl } from '../kubectl.ts';
import { WORK } from '../order.ts';
import type { Overlay } from '../overlay.ts';
import { RUN_LABEL, RUNNER } from '../types.ts';
import type { SealPlan } from './names.ts';
import { opensTheSeal, policiesOf, SEALED_LABEL } from './policies.ts';
import { probePod, probeResult } from './probe.ts';

export class Seal {
  readonly #kubectl: Kubectl;
  readonly #copy: readonly KubernetesObject[];
  readonly #plan: SealPlan;

  /** @param copy the objects whose pods `close` will change */
  constructor(kubectl: Kubectl, overlay: Overlay, copy: readonly KubernetesObject[], manifest: SystemManifest) {
    const namesOf = (objects: readonly KubernetesObject[]) => objects.map(({ metadata }) => metadata.name);
    const atHome = ofKind<Service>(overlay.objects, 'Service');
    const aliases = aliasesOf(overlay.objects);
    this.#kubectl = kubectl;
    this.#copy = copy;
    this.#plan = {
      homes: [...new Set([overlay.namespace, ...atHome.flatMap(({ metadata }) => metadata.namespace ?? [])])],
      services: [...namesOf(ofKind(copy, 'Service')), ...Object.keys(aliases)],
      operated: namesOf(copy.filter((object) => manifest.kubernetes?.operated?.includes(fullKind(object)))),
      aliases,
      allow: manifest.allow ?? [],
    };
  }

  /**
   * Tells the runner's pod what it needs before its order. Returns the policies, which have to be created with it.
   * @param startMs the runner removes the run if it has no order by then
   */
  async prepare(
    runner: readonly KubernetesObject[],
    startMs: number,
    signal: AbortSignal,
  ): Promise<KubernetesObject[]> {
    const { spec } = named<Pod>(runner, 'Pod', RUNNER)!;
    const main = spec!.containers[0]!;
    main.env = [...(main.env ?? []), { name: 'GAMEDAY_SEAL', value: JSON.stringify({ plan: this.#plan, startMs }) }];
    const sysctls = [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }];
    spec!.securityContext = { ...spec!.securityContext, sysctls };
    const usesApi = this.#plan.operated.length > 0 || ofKind(this.#copy, 'RoleBinding').length > 0;
    return policiesOf(this.#plan, usesApi ? await this.#apiServers(signal) : []);
  }

  /**
   * Tests the seal, and makes the runner the DNS server of the copy's objects, which must not have been created yet.
   * @param complete creates a pod, and resolves when it has ended
   * @returns why the seal does not hold; undefined if it does
   */
  async close(complete: (pod: KubernetesObject) => Promise<void>, signal: AbortSignal): Promise<string | undefined> {
    const kubectl = this.#kubectl;
    const [runner, policies] = await Promise.all([
      kubectl.get<Named<Pod>>('pod', RUNNER, { signal }),
      kubectl.list<Named<NetworkPolicy>>(['networkpolicies.networking.k8s.io', `--selector=!${RUN_LABEL}`], { signal }),
    ]);
    await complete(probePod(runner!));
    const { isSealed, domain } = await probeResult(kubectl, signal);
    for (const pod of this.#copy.flatMap((object) => templateOf(object) ?? [])) {
      pod.metadata = { ...pod.metadata, labels: { ...pod.metadata?.labels, [SEALED_LABEL]: 'true' } };
      const options = [{ name: 'ndots', value: '5' }, ...(pod.spec.dnsConfig?.options ?? [])];
      pod.spec.dnsPolicy = 'None';
      pod.spec.dnsConfig = {
        nameservers: [runner!.status!.podIP!],
        searches: [domain],
        options: [...new Map(options.map((option) => [option.name, option])).values()],
      };
    }
    const opening = policies.find(({ spec }) => opensTheSeal(spec!));
    if (opening !== undefined)
      return `the NetworkPolicy ${opening.metadata.name} lets pods out of ${kubectl.namespace}`;
    return isSealed ? undefined : `the cluster ${kubectl.context} does not enforce NetworkPolicies`;
  }

  /** Returns the attempts that were blocked while the pods started, and an error that names them first. */
  async explain(error: unknown, signal: AbortSignal): Promise<{ blocked: Blocked[]; error: unknown }> {
    if (!hasCode(error, 'KUBERNETES')) return { blocked: [], error };
    const words = ['exec', RUNNER, '--container=main', '--', 'cat', `/work/${WORK.blocked}`];
    const blocked: Blocked[] = await this.#kubectl.run(words, { signal }).then(JSON.parse, () => []);
    // The hosts of a workload that the error does not name are not the cause.
    const causes = blocked.filter((each) => mayBeNeeded(each) && error.message.includes(each.by));
    if (causes.length === 0) return { blocked, error };
    const message = `${blockedText(likeliest(causes), this.#plan.allow)}\n${error.message}`;
    return { blocked, error: new GamedayError(error.code, message, error.details) };
  }

  /** A user with rights in one namespace learns only of the server that answers. */
  async #apiServers(signal: AbortSignal): Promise<Place[]> {
    const read = async (path: string) => JSON.parse(await this.#kubectl.run(['get', '--raw', path], { signal }));
    try {
      const slice: EndpointSlice = await read('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes');
      return slice.endpoints.flatMap(({ addresses }) =>
        addresses.map((host) => ({ host, port: slice.ports![0]!.port })),
      );
    } catch {
      const servers: { serverAddress: string }[] = (await read('/api')).serverAddressByClientCIDRs;
      return placesOf(servers.map(({ serverAddress }) => serverAddress));
    }
  }
}

/** A Service leads outside by its type ExternalName, or by endpoints that are written by hand. */
function aliasesOf(objects: readonly KubernetesObject[]): Record<string, string> {
  const slices = ofKind<EndpointSlice>(objects, 'EndpointSlice');
  const targets = ofKind<Service>(objects, 'Service').map(({ metadata: { name }, spec }) => [
    name,
    spec?.externalName ||
      named<Endpoints>(objects, 'Endpoints', name)?.subsets?.[0]?.addresses?.[0]?.ip ||
      slices.find(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)?.endpoints[0]
        ?.addresses[0],
  ]);
  return Object.fromEntries(targets.filter(([, target]) => target));
}
