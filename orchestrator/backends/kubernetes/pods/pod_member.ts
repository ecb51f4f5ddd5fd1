/** A member that runs as a pod. Its program is the pod's main container, and the others are its sidecars. */

import type { ContainerStatus, Event, Pod } from 'kubernetes-types/core/v1.d.ts';
import { until } from '../../../../basics/until.ts';
import type { Address, EndListener, Ends, Member, NodeState, Shell, Supervisor } from '../../../members/member.ts';
import type { NodeClient } from '../../../members/node_client.ts';
import { isReady, mainContainer, type Named, type PodTemplate } from '../../../model/kubernetes.ts';
import type { ExitStatus } from '../../../programs/process/exit_status.ts';
import { causeIn } from '../../../programs/process/log_cause.ts';
import type { Ending } from '../../../programs/process/process_tree.ts';
import { endingText } from '../obstacles.ts';
import type { Slot } from '../slots.ts';
import { GAMEDAY, MEMBER_LABEL } from '../types.ts';
import type { Api } from './api.ts';
import { whyEnded } from './causes.ts';
import { killPod, pausePod, podShell, resumePod } from './pod_commands.ts';
import { PodLog } from './pod_log.ts';
import type { Watched } from './watched.ts';

export interface PodMemberOptions extends Slot {
  readonly api: Api;
  readonly events: Pick<Watched<Event>, 'all'>;
  readonly position: number;
  readonly address: Address | undefined;
  readonly logFile: string;
  /** Set for the pods of a team's chart. Their clients come through Services, which wait for the readiness probe. */
  readonly isOfChart: boolean;
  /** Set if the manifest has a time from SIGTERM to SIGKILL, which then replaces the pod's. */
  readonly hasStopTimeout: boolean;
  /** Before the cluster serves, a container may exit because it started ahead of one that it needs. */
  isServing(): boolean;
  /** Called if the member ends and the cluster may be to blame. */
  onLost(how: string): void;
  /** Called when its new pod may start. */
  onReleased(): void;
}

/** The reasons that Kubernetes gives if a container's own program has ended. A machine that restarts leaves another. */
const OWN_ENDS = ['Completed', 'Error', 'OOMKilled'];
const KILLED = 137;
/** The kubelet's words for a pod that writes more than its own limit allows. */
const OWN_LIMIT = /exceed\w+ (the (total )?limit|its local ephemeral storage limit)/;
const END_MS_MAX = 60_000;
/** The kubelet's longest wait before a restart. */
const BACK_OFF_MS_MAX = 300_000;
/** A volume may have to move to another machine, too. */
const START_MS_MAX = BACK_OFF_MS_MAX + 120_000;
/** The kubelet cannot start this image, and asks no registry for it, since a name must have no capitals. */
export const HELD_IMAGE = 'gameday/KILLED';

export class PodMember implements Member {
  readonly name: string;
  readonly label: string;
  readonly group: string;
  readonly workload: string;
  readonly replica: number;
  readonly container: Member['container'];
  readonly address: Address | undefined;
  readonly log: PodLog;
  readonly ends: Ends = { status: () => this.#exit, listen: (listener) => void this.#listeners.push(listener) };
  /** The last that was seen of its present pod. That may be leaving, if no other has come yet. */
  pod: Named<Pod> | undefined;
  endOfPause: string | undefined;
  /** Set only for a gate. */
  usage: Member['usage'];
  readonly #options: PodMemberOptions;
  readonly #api: Api;
  readonly #listeners: EndListener[] = [];
  /** The ids of the containers and pods whose ends are dealt with, or are the work of a fault. */
  readonly #ended = new Set<string | undefined>();
  /** The state that Gameday has ordered. */
  #ordered: NodeState = 'running';
  #exit: ExitStatus | undefined;
  #startedAt: number | undefined;
  #expectedReplacements = 0;
  /** The containers that the kubelet has begun to stop during a pause. */
  readonly #doomed = new Set<string | undefined>();
  /** The pod that the last fault has stopped: as it was before, and as it was seen last. */
  #stopped: { readonly before: Named<Pod>; readonly isKilled: boolean; last: Named<Pod>; isGone?: boolean } | undefined;

  constructor(options: PodMemberOptions) {
    this.#options = options;
    this.#api = options.api;
    this.name = options.name;
    this.label = options.label;
    this.group = options.group;
    this.workload = options.workload;
    this.replica = options.replica;
    this.container = options.isOfChart ? { service: options.workload, replica: options.replica } : undefined;
    this.address = options.address;
    this.log = new PodLog(options.api, options.logFile);
  }

  get state(): NodeState {
    return this.#exit === undefined ? this.#ordered : 'stopped';
  }

  /** Whether its new pod has to wait. */
  get isHeld(): boolean {
    return this.#stopped !== undefined;
  }

  get supervisor(): Supervisor {
    const ms = 1000 * (this.pod?.spec?.terminationGracePeriodSeconds ?? 0);
    const stopTimeout = this.#options.hasStopTimeout ? undefined : { ms, setting: '`terminationGracePeriodSeconds`' };
    return { noun: 'pod', restarts: () => true, pauseMsMax: BACK_OFF_MS_MAX, startedAt: this.#startedAt, stopTimeout };
  }

  get health(): Member['health'] {
    const hasProbe = this.pod?.spec?.containers.some(({ readinessProbe }) => readinessProbe);
    if (!this.#options.isOfChart || !hasProbe) return undefined;
    return this.#isInService ? 'healthy' : 'unhealthy';
  }

  async readiness(client: Pick<NodeClient, 'readiness'>): Promise<true | string> {
    if (this.state !== 'running') return `its pod is ${this.state}`;
    if (this.#options.isOfChart && !this.#isInService) return 'its pod is not ready';
    // A worker has no port, and a probe says more than an open one.
    const isKnown = this.#options.isOfChart && (this.health !== undefined || !hasPorts(this.pod!));
    return isKnown || client.readiness();
  }

  get #isInService(): boolean {
    const { pod } = this;
    if (pod === undefined || isLeaving(pod) || !isReady(pod) || this.#ended.has(mainOf(pod)?.containerID)) return false;
    // A container that fails its liveness probe stays ready during its grace period.
    return whyEnded(pod, mainName(pod), mainOf(pod)?.state?.running ?? {}, this.#options.events.all).how === undefined;
  }

  /**
   * Ends the containers in place, as a crash does. The kubelet would start them again at once, so they get an image that it cannot
   * start. Their processes are stopped meanwhile, and never act on its SIGTERM.
   */
  async kill(): Promise<void> {
    await killPod(this.#api, this.pod!.metadata.name, () => {
      this.#noteStop(true);
      return this.#setImages(() => HELD_IMAGE);
    });
  }

  /** Deletes the pod, as a rollout or a drain does. The one that replaces it waits at its scheduling gate. */
  async terminate(graceMs: number): Promise<Ending> {
    this.#noteStop(false);
    await this.#delete(Math.ceil(graceMs / 1000));
    return (await this.#untilEnded(graceMs)) === KILLED ? 'killed' : 'in order';
  }

  async verifyDown(): Promise<true | string> {
    if (this.#stopped === undefined) return true;
    const code = (await this.#untilEnded(0)) ?? KILLED;
    if (!this.#stopped.isKilled || code === KILLED) return true;
    throw new Error(`${this.label} exited with code ${code}, and not by SIGKILL`);
  }

  /** Rejects if the cluster does not start the pod. */
  async start(): Promise<void> {
    const { before, isKilled } = this.#stopped!;
    const imageOf = (name: string) => before.spec!.containers.find((each) => each.name === name)!.image!;
    await this.log.save();
    this.log.renew();
    this.#stopped = undefined;
    // The kubelet delays each further restart. A StatefulSet's pod with a claim keeps its name and its data if it is replaced.
    const isNumbered = before.metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet');
    const isReplaceable =
      isNumbered && before.spec!.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim);
    if (isKilled && isReplaceable && mainOf(before)!.restartCount > 0) await this.#delete(1);
    else if (isKilled && this.pod!.metadata.uid === before.metadata.uid) await this.#setImages(imageOf);
    this.#options.onReleased();
    await this.#until('start', START_MS_MAX, () => hasStartedSince(this.pod!, before));
    this.#ordered = 'running';
    this.see(this.pod!, false);
  }

  async pause(): Promise<void> {
    await pausePod(this.#api, this.pod!.metadata.name);
    this.#ordered = 'paused';
    this.endOfPause = undefined;
  }

  /** A liveness probe is meant to end a program that does not answer. The kubelet's SIGTERM arrives when that goes on. */
  async resume(): Promise<void> {
    await resumePod(this.#api, this.pod!.metadata.name);
    for (const { name, state, containerID } of ownContainers(this.pod!))
      if (whyEnded(this.pod!, name, state?.running ?? {}, this.#options.events.all).how) this.#doomed.add(containerID);
    this.#ordered = 'running';
  }

  openShell(_: unknown, directory: string): Shell {
    return podShell(this.#api, this.pod!.metadata.name, mainName(this.pod!), directory);
  }

  /** Lets Kubernetes replace its pod until the result is disposed. Otherwise that makes the run inconclusive. */
  expectReplacement(): Disposable {
    this.#expectedReplacements += 1;
    const dispose = () => {
      this.#expectedReplacements -= 1;
    };
    return { [Symbol.dispose]: dispose };
  }

  /** Makes a pod its own. */
  take(pod: Named<Pod>): void {
    const { isOfChart, position, address } = this.#options;
    const former = this.pod;
    this.pod = pod;
    this.#exit = undefined;
    this.log.turnTo(pod.metadata, mainName(pod));
    if (isOfChart && address) void this.#mark(pod, String(position)).then(() => former && this.#mark(former, null));
    this.see(pod, false);
  }

  /** Call it with each change of any pod, in order. It reports the ends that Gameday has not ordered. */
  see(pod: Named<Pod>, isDeleted: boolean): void {
    const { uid } = pod.metadata;
    const stopped = this.#stopped;
    if (stopped !== undefined && stopped.last.metadata.uid === uid)
      Object.assign(stopped, { last: pod, isGone: isDeleted });
    if (uid !== this.pod?.metadata.uid) return;
    // A pod that is deleted by force has no time of deletion.
    this.pod = isDeleted ? { ...pod, metadata: { deletionTimestamp: '', ...pod.metadata } } : pod;
    this.#startedAt ??= Date.parse(mainOf(pod)?.state?.running?.startedAt ?? '') || undefined;
    if (isLeaving(this.pod)) {
      if (this.#isFirstEnd(uid)) this.#seeLoss(pod);
    } else if (this.#ordered !== 'stopped')
      for (const container of ownContainers(pod)) void this.#seeContainer(container, pod);
  }

  #seeLoss(pod: Named<Pod>): void {
    void this.log.saveToEnd();
    if (this.#expectedReplacements > 0 || !this.#options.isServing()) return;
    const { message = '' } = pod.status ?? {};
    const details = { how: 'was evicted for its use of the disk', diagnosis: message, wasRestarted: true };
    if (!OWN_LIMIT.test(message)) this.#options.onLost(lossText(pod));
    else for (const listener of this.#listeners) listener({ code: KILLED, signal: null }, details);
  }

  async #seeContainer({ name, state, lastState }: ContainerStatus, pod: Named<Pod>): Promise<void> {
    const isMain = name === mainName(pod);
    const ending = state?.terminated ?? lastState?.terminated;
    if (isMain && state?.running) this.#exit = undefined;
    if (ending === undefined || !this.#isFirstEnd(ending.containerID) || !this.#options.isServing()) return;
    const { exitCode: code, reason = '', message = '', finishedAt } = ending;
    if (!OWN_ENDS.includes(reason) || !finishedAt) return this.#options.onLost(`unexpectedly ${endingText(ending)}`);
    const wasPaused = this.#ordered === 'paused' || this.#doomed.has(ending.containerID);
    if (isMain && this.#ordered === 'paused') this.endOfPause = `Kubernetes restarted ${this.label} before the heal`;
    const status = { code, signal: null, isOutOfMemory: reason === 'OOMKilled' };
    if (isMain) {
      if (!state?.running && !wasPaused) this.#exit = status;
      await this.log.save('previous');
      if (state?.terminated) await this.log.save();
    }
    const details = {
      ...whyEnded(pod, name, ending, this.#options.events.all),
      at: Date.parse(finishedAt),
      wasRestarted: true,
      ...(!isMain && { name: `${name} of ${this.label}`, cause: causeIn(message) }),
    };
    if (!wasPaused) for (const listener of this.#listeners) listener(status, details);
  }

  #isFirstEnd(id: string | undefined): boolean {
    const isFirst = !this.#ended.has(id);
    this.#ended.add(id);
    return isFirst;
  }

  #noteStop(isKilled: boolean): void {
    const pod = this.pod!;
    this.#stopped = { before: pod, last: pod, isKilled };
    this.#ordered = 'stopped';
    this.#exit = undefined;
    for (const { containerID } of ownContainers(pod)) this.#ended.add(containerID);
  }

  async #delete(gracePeriodSeconds: number): Promise<void> {
    const { name, uid } = this.pod!.metadata;
    this.#ended.add(uid);
    // The log goes with the pod.
    void this.log.saveToEnd();
    await this.#api.ask(`pods/${name}`, { method: 'DELETE', body: { gracePeriodSeconds } });
  }

  #setImages(imageOf: (container: string) => string): Promise<unknown> {
    const { metadata, spec } = this.pod!;
    const containers = spec!.containers.map(({ name }) => ({ name, image: imageOf(name) }));
    return this.#api.ask(`pods/${metadata.name}`, { method: 'PATCH', body: { spec: { containers } } });
  }

  /** The id keeps the label from a later pod of the same name. A pod that has gone needs none. */
  #mark({ metadata: { name, uid } }: Named<Pod>, position: string | null): Promise<void> {
    return this.#api.insist(`pods/${name}`, { metadata: { uid, labels: { [MEMBER_LABEL]: position } } });
  }

  /** Resolves with the exit code, unless the pod has gone without one. */
  async #untilEnded(graceMs: number): Promise<number | undefined> {
    const stopped = this.#stopped!;
    const { containerID } = mainOf(stopped.before) ?? {};
    const ending = () => {
      const { state, lastState } = mainOf(stopped.last) ?? {};
      return [state?.terminated, lastState?.terminated].find((each) => each?.containerID === containerID);
    };
    await this.#until('end', graceMs + END_MS_MAX, () => ending() ?? stopped.isGone);
    return ending()?.exitCode;
  }

  #until<T>(what: string, withinMs: number, condition: () => T) {
    return until(condition, { withinMs, everyMs: 20, what: `the ${what} of the pod of ${this.label}` });
  }
}

/** Whether the cluster is deleting or evicting the pod. */
export function isLeaving({ metadata, status }: Pod): boolean {
  return metadata?.deletionTimestamp !== undefined || status?.phase === 'Failed';
}

function lossText({ status }: Pod): string {
  const disruption = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  const why = status?.message ?? disruption?.message;
  return `unexpectedly lost its pod${why ? `: ${why}` : ', for example because a spot machine was reclaimed'}`;
}

export function mainName(pod: Pod): string {
  return mainContainer(pod as PodTemplate).name;
}

export function mainOf(pod: Pod): ContainerStatus | undefined {
  return pod.status?.containerStatuses?.find(({ name }) => name === mainName(pod));
}

/** The containers that are meant to keep running, without Gameday's. */
function ownContainers({ spec, status }: Pod): ContainerStatus[] {
  const sidecars = (spec!.initContainers ?? []).filter(({ name, restartPolicy }) => restartPolicy && name !== GAMEDAY);
  const ofSidecars = status?.initContainerStatuses?.filter((each) => sidecars.some(({ name }) => name === each.name));
  return [...(status?.containerStatuses ?? []), ...(ofSidecars ?? [])];
}

function hasPorts({ spec }: Pod): boolean {
  return spec!.containers.some(({ ports }) => (ports ?? []).length > 0);
}

/** Whether the rest of the start is up to the pod's own programs. */
function hasStartedSince(pod: Named<Pod>, before: Named<Pod>): boolean {
  if (isLeaving(pod)) return false;
  if (pod.metadata.uid === before.metadata.uid) return mainOf(pod)!.containerID !== mainOf(before)!.containerID;
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  return [...initContainerStatuses, ...containerStatuses].some(
    ({ name, state, restartCount }) => name !== GAMEDAY && (!state?.waiting || restartCount > 0),
  );
}
