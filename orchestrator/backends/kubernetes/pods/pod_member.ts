/** A member that runs as a pod of a StatefulSet. Its program is the pod's first container, and the others are its sidecars. */

import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { NodeCommand } from '../../../../api/system.ts';
import { mask } from '../../../../basics/secrets/mask.ts';
import { withTimeLimit } from '../../../../basics/time_limit.ts';
import { until } from '../../../../basics/until.ts';
import type { Address, EndListener, Ends, Member, NodeState, Shell, Supervisor } from '../../../members/member.ts';
import { shellWord } from '../../../model/shell_word.ts';
import type { ExitStatus } from '../../../programs/process/exit_status.ts';
import { causeIn } from '../../../programs/process/log_cause.ts';
import type { Ending } from '../../../programs/process/process_tree.ts';
import { type Kubectl, succeeded } from '../kubectl.ts';
import { endingText } from '../obstacles.ts';
import type { ContainerStatus, Pod } from '../types.ts';
import { PodLog } from './pod_log.ts';

const DIRECTORY_IN_POD = '/tmp/gameday-set-up';

export interface PodMemberOptions extends Pick<Member, 'name' | 'group'> {
  readonly kubectl: Kubectl;
  readonly pod: string;
  readonly address: Address;
  readonly logFile: string;
  /** Before the cluster serves, a container may exit because it started ahead of one that it needs. */
  isServing(): boolean;
  /** Called if the member ends and the cluster may be to blame. */
  onLost(how: string): void;
  onStarted?(name: string): void;
}

/** The reasons that Kubernetes gives if a container's own program has ended. A machine that restarts leaves another. */
const OWN_ENDS = ['Completed', 'Error', 'OOMKilled'];
const KILLED = 137;
const REMOVAL_MS_MAX = 60_000;
/** A volume may have to move to another machine. */
const START_MS_MAX = 420_000;
/** Prints those of the folders in /proc whose processes are in the shell's container, and are neither stopped nor dead. */
const LIST_UNSTOPPED = `read -r own </proc/self/cgroup
for each; do
  [ $each != /proc/1 ] && read -r group <$each/cgroup && read -r stat <$each/stat || continue
  case $stat in *') '[TZ]' '*) ;; *) [ "$group" != "$own" ] || echo $each; esac
done`;

export class PodMember implements Member {
  readonly name: string;
  readonly group: string;
  readonly address: Address;
  readonly pod: string;
  readonly log: PodLog;
  readonly supervisor: Supervisor & { startedAt?: number } = { noun: 'pod', restarts: () => true };
  readonly ends: Ends = { status: () => this.#exit, listen: (listener) => void this.#listeners.push(listener) };
  readonly #options: PodMemberOptions;
  readonly #kubectl: Kubectl;
  readonly #listeners: EndListener[] = [];
  /** The ids of the containers and pods whose ends are dealt with. */
  readonly #ended = new Set<string | undefined>();
  /** The state that Gameday has ordered. */
  #ordered: NodeState = 'running';
  #exit: ExitStatus | undefined;
  #isKilled = false;
  /** The folders in /proc of the processes that the pod had at the last pause. */
  #paused: readonly string[] = [];
  /** The last that was seen of the member's pod. */
  #current: Pod | undefined;
  /** The pod that replaces a deleted one, and waits at its scheduling gate. */
  #next: Pod | undefined;

  constructor(options: PodMemberOptions) {
    this.#options = options;
    this.#kubectl = options.kubectl;
    this.name = options.name;
    this.group = options.group;
    this.address = options.address;
    this.pod = options.pod;
    this.log = new PodLog(options.kubectl, options.pod, options.logFile);
  }

  get state(): NodeState {
    return this.#exit === undefined ? this.#ordered : 'stopped';
  }

  /**
   * The kubelet would start a killed container again, so the pod is deleted first. Its processes are stopped meanwhile, and never
   * act on the SIGTERM of the deletion.
   */
  async kill(): Promise<void> {
    const script = 'trap "" TERM; kill -STOP -1 && echo && read _ && kill -KILL -1';
    const shell = this.#kubectl.spawn(
      ['exec', '--stdin', this.pod, '--', 'sh', '-c', script],
      AbortSignal.timeout(REMOVAL_MS_MAX),
    );
    try {
      await Promise.race([once(shell.stdout, 'data'), succeeded(shell)]);
      await this.#delete(1);
      this.#isKilled = true;
    } finally {
      shell.stdin.end('\n');
    }
  }

  async terminate(graceMs: number): Promise<Ending> {
    await this.#delete(Math.ceil(graceMs / 1000));
    await this.#untilEnded(graceMs);
    return this.#main?.state.terminated?.exitCode === KILLED ? 'killed' : 'in order';
  }

  async verifyDown(): Promise<true | string> {
    if (this.#ordered === 'paused')
      return (await this.#shell(LIST_UNSTOPPED, this.#paused)) === '' || 'its pod was paused';
    await this.#untilEnded(0);
    const { exitCode = KILLED } = this.#main?.state.terminated ?? {};
    if (!this.#isKilled || exitCode === KILLED) return true;
    throw new Error(
      `${this.name} exited with code ${exitCode}, and not by SIGKILL: let it run as its container's user`,
    );
  }

  /** The new pod has the volume of the old one, and another address. It rejects if the cluster does not start the pod. */
  async start(): Promise<void> {
    this.#current = await this.#until('removal', REMOVAL_MS_MAX, () => this.#next);
    this.#next = undefined;
    await this.#release();
    await this.#until('start', START_MS_MAX, () => hasStarted(this.#current!));
    this.#ordered = 'running';
    this.#options.onStarted?.(this.name);
    await this.see(this.#current);
  }

  async pause(): Promise<void> {
    this.#paused = (await this.#shell('echo /proc/[0-9]*; kill -STOP -1')).split(' ');
    this.#ordered = 'paused';
  }

  async resume(): Promise<void> {
    await this.#shell('kill -CONT -1');
    this.#ordered = 'running';
  }

  openShell(_: unknown, directory: string): Shell {
    return podShell(this.#kubectl, this.pod, directory);
  }

  /** Call it with each change of the pod, in order. It reports the ends that Gameday has not ordered. */
  async see(pod: Pod): Promise<void> {
    const { uid } = (this.#current ?? pod).metadata;
    const isNew = pod.metadata.uid !== uid;
    if (isNew && this.#ordered === 'stopped') this.#next = pod;
    else this.#current = pod;
    this.supervisor.startedAt ??= Date.parse(this.#main?.state.running?.startedAt ?? '') || undefined;
    if (this.#ordered === 'stopped') return;
    if (!isNew && !isTakenAway(pod)) {
      for (const container of pod.status.containerStatuses ?? []) await this.#seeContainer(container, pod);
      return;
    }
    if (this.#isFirstEnd(uid))
      this.#options.onLost('unexpectedly lost its pod, for example because a spot machine was reclaimed');
    if (isNew) await this.#release();
  }

  async #seeContainer({ name, state, lastState }: ContainerStatus, { spec }: Pod): Promise<void> {
    const isMain = name === spec.containers[0]!.name;
    const ending = state.terminated ?? lastState?.terminated;
    if (isMain && state.running) this.#exit = undefined;
    if (ending === undefined || !this.#isFirstEnd(ending.containerID) || !this.#options.isServing()) return;
    const { exitCode: code, reason = '', message = '', finishedAt } = ending;
    if (!OWN_ENDS.includes(reason) || !finishedAt) return this.#options.onLost(`unexpectedly ${endingText(ending)}`);
    const status = { code, signal: null, isOutOfMemory: reason === 'OOMKilled' };
    if (isMain) {
      if (!state.running) this.#exit = status;
      await this.log.save(['--previous']);
      if (state.terminated) await this.log.save();
    }
    const details = {
      at: Date.parse(finishedAt),
      wasRestarted: true,
      ...(!isMain && { name: `${name} of ${this.name}`, cause: causeIn(message) }),
    };
    for (const listener of this.#listeners) listener(status, details);
  }

  #isFirstEnd(id: string | undefined): boolean {
    const isFirst = !this.#ended.has(id);
    this.#ended.add(id);
    return isFirst;
  }

  get #main(): ContainerStatus | undefined {
    const pod = this.#current;
    return pod?.status.containerStatuses?.find(({ name }) => name === pod.spec.containers[0]!.name);
  }

  /** In the script, the target -1 of `kill` is every process of the pod except the shell and process 1, which holds the namespaces. */
  async #shell(script: string, words: readonly string[] = []): Promise<string> {
    return (await this.#kubectl.run(['exec', this.pod, '--', 'sh', '-c', script, 'sh', ...words])).trim();
  }

  async #delete(graceSeconds: number): Promise<void> {
    this.#ordered = 'stopped';
    this.#isKilled = false;
    this.#exit = undefined;
    // The log goes with the pod.
    void this.log.save(['--follow'], graceSeconds * 1000);
    await this.#kubectl.run(['delete', 'pod', this.pod, `--grace-period=${graceSeconds}`, '--wait=false']);
  }

  async #release(): Promise<void> {
    this.log.renew();
    await this.#kubectl.patch('pod', this.pod, { spec: { schedulingGates: null } });
  }

  #untilEnded(graceMs: number): Promise<unknown> {
    return this.#until('end', graceMs + REMOVAL_MS_MAX, () => this.#main?.state.terminated ?? this.#next);
  }

  #until<T>(what: string, withinMs: number, condition: () => T) {
    return until(condition, { withinMs, everyMs: 20, what: `the ${what} of the pod ${this.pod}` });
  }
}

/** Whether the rest of the start is up to the pod's own programs. */
function hasStarted({ status: { containerStatuses = [], initContainerStatuses = [] } }: Pod): boolean {
  return [...initContainerStatuses, ...containerStatuses].some(
    ({ state, restartCount }) => !state.waiting || restartCount > 0,
  );
}

/** Whether the cluster is deleting or evicting the pod. */
function isTakenAway({ metadata, status }: Pod): boolean {
  const isDisrupted = status.conditions?.some((each) => each.type === 'DisruptionTarget' && each.status === 'True');
  return metadata.deletionTimestamp !== undefined || status.phase === 'Failed' || isDisrupted === true;
}

/** @param directory where the commands expect their `files` */
function podShell(kubectl: Kubectl, pod: string, directory: string): Shell {
  return async (commands, { logFile, withinSeconds, signal, failure }) => {
    for (const step of commands) {
      const limited = withTimeLimit(signal, withinSeconds * 1000);
      // The script goes through stdin, because the cluster may log the arguments of `exec`.
      const child = kubectl.spawn(['exec', '--stdin', pod, '--', 'sh', '-e'], limited);
      child.stdin.end(scriptOf(step, directory).replaceAll(directory, DIRECTORY_IN_POD));
      const closed = once(child, 'close').catch(() => undefined);
      const [output, complaint] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
      appendFileSync(logFile, `[gameday] set-up: ${shellWord(step.command)}\n${mask(output + complaint, 'values')}`);
      signal.throwIfAborted();
      if (child.exitCode === 0) continue;
      const how = limited.aborted ? `did not finish within ${withinSeconds} s` : `exited with code ${child.exitCode}`;
      const cause = causeIn(output || complaint);
      throw failure(`${step.command} ${how} in the pod ${pod}${cause ? `: ${cause}` : ''}`, limited.aborted);
    }
  };
}

function scriptOf({ command, arguments: words, environment, files = {} }: NodeCommand, directory: string): string {
  const line = (...all: string[]) => all.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
  const writes = Object.entries(files).flatMap(([name, content]) => [
    line('mkdir', '-p', dirname(join(directory, name))),
    `${line('printf', '%s', content)} >${line(join(directory, name))}`,
  ]);
  const variables = Object.entries(environment).map((pair) => pair.join('='));
  return ['exec 2>&1', ...writes, `${line('exec', 'env', ...variables, command, ...words)} </dev/null\n`].join('\n');
}
