/** Gives the members their pods, and lets new pods start unless a fault keeps their member down. */

import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { containerLabel } from '../../../model/containers.ts';
import { isReady, type Named } from '../../../model/kubernetes.ts';
import type { Slot } from '../slots.ts';
import { GATE, isRunner, WORKLOAD_LABEL } from '../types.ts';
import type { Api } from './api.ts';
import { isLeaving, type PodMember } from './pod_member.ts';
import type { Watched } from './watched.ts';

export class PodRoster {
  readonly pods: Watched<Pod>;
  readonly #api: Api;
  /** The ids of the pods whose gate is being opened. */
  readonly #released = new Set<string>();
  #members: readonly PodMember[] = [];
  #operated: readonly string[] = [];

  /** Make it before the copy is deployed, because some pods wait at their gate until it opens that. */
  constructor(api: Api, pods: Watched<Pod>) {
    this.#api = api;
    this.pods = pods;
    pods.listen((pod, isDeleted) => {
      for (const member of this.#members) member.see(pod, isDeleted);
      this.update();
    });
    this.update();
  }

  /**
   * Returns the planned slots, and one more for each pod beyond them, such as an operator's or a DaemonSet's.
   * @param operated the names of the workloads whose pods an operator makes
   */
  slotsFor(planned: readonly Slot[], operated: readonly string[]): Slot[] {
    this.#operated = operated;
    const found = [...Map.groupBy(this.#candidates(), (pod) => this.#workloadOf(pod))].flatMap(([service, pods]) =>
      pods.map((_, replica) => ({ service, replica })),
    );
    const more = found.filter(
      ({ service, replica }) => !planned.some((slot) => slot.workload === service && slot.replica === replica),
    );
    const slotOf = ({ service, replica }: (typeof found)[number]) => {
      const name = containerLabel({ service, replica }, found);
      return { workload: service, replica, name, label: name, group: service };
    };
    return [...planned, ...more.map(slotOf)];
  }

  follow(members: readonly PodMember[]): void {
    this.#members = members;
    this.update();
  }

  /** Call it when a member is no longer kept down. */
  update(): void {
    for (const member of this.#members.filter(({ pod }) => pod === undefined || isLeaving(pod))) {
      const taken = new Set(this.#members.map(({ pod }) => pod?.metadata.uid));
      const free = this.#candidates().filter(
        (pod) => this.#workloadOf(pod) === member.workload && !taken.has(pod.metadata.uid),
      );
      const pod = podFor(member, free);
      if (pod !== undefined) member.take(pod);
    }
    const held = new Set(this.#members.map(({ isHeld, pod }) => isHeld && pod?.metadata.uid));
    for (const pod of this.pods.all.filter(isGated)) if (!held.has(pod.metadata.uid)) this.#release(pod);
  }

  #release({ metadata: { name, uid } }: Named<Pod>): void {
    if (this.#released.has(uid!)) return;
    this.#released.add(uid!);
    void this.#api.insist(`pods/${name}`, { spec: { schedulingGates: [{ name: GATE, $patch: 'delete' }] } });
  }

  /** The pods that are meant to keep running, the oldest first. */
  #candidates(): Named<Pod>[] {
    const lasts = (pod: Named<Pod>) => pod.spec!.restartPolicy === 'Always' && !isLeaving(pod);
    return this.pods.all.filter((pod) => lasts(pod) && !isRunner(pod));
  }

  /** An operator names what it makes after its resource. */
  #workloadOf({ metadata: { name, labels, ownerReferences } }: Named<Pod>): string {
    const owner = ownerReferences?.find(({ controller }) => controller)?.name ?? name;
    const controller = owner.replace(`-${labels?.['pod-template-hash']}`, '');
    const [resource] = this.#operated.filter((each) => controller.includes(each)).sort((a, b) => b.length - a.length);
    return labels?.[WORKLOAD_LABEL] ?? resource ?? controller;
  }
}

/** A pod of a StatefulSet has the data of one member. Of other pods, one that is ready comes first. */
function podFor({ pod: former }: PodMember, free: readonly Named<Pod>[]): Named<Pod> | undefined {
  const isNumbered = ({ metadata }: Named<Pod>) => metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet');
  const byName = (a: Named<Pod>, b: Named<Pod>) =>
    a.metadata.name.localeCompare(b.metadata.name, 'en', { numeric: true });
  if (former === undefined) return free.toSorted(byName)[0];
  return isNumbered(former) ? free.find((pod) => byName(pod, former) === 0) : (free.find(isReady) ?? free[0]);
}

function isGated({ spec }: Pod): boolean {
  return spec?.schedulingGates?.some(({ name }) => name === GATE) === true;
}
