/** A node that runs as a pod of a StatefulSet. */

import { until } from '../../../../basics/until.ts';
import { appendStampedLog } from '../../../files/log_marks.ts';
import type { Address, EndListener, Ends, Log, Member } from '../../../members/member.ts';
import type { ExitDetails, NodeState } from '../../../members/types.ts';
import { causeIn } from '../../../programs/process/log_cause.ts';
import type { Ending } from '../../../programs/process/process_tree.ts';
import type { Kubectl } from '../kubectl.ts';
import type { PodPlace } from '../layout.ts';
import { endingText } from '../obstacles.ts';
import type { Pod } from '../types.ts';

/** The reasons that Kubernetes gives if a container's own program has ended. A machine that restarts leaves another. */
const OWN_ENDS = ['Completed', 'Error', 'OOMKilled'];

type Crash = ExitDetails & { readonly code: number };

export interface PodNodeOptions {
  readonly kubectl: Kubectl;
  readonly place: PodPlace;
  /** The name of the backing service, if this is one of its servers. */
  readonly service: string | undefined;
  readonly logFile: string;
}

/** Identifies one run of a node's container: a new pod or a restart changes it. */
interface Incarnation {
  readonly uid: string | undefined;
  readonly restarts: number;
}

const REPLACED_MS_MAX = 60_000;
const POLL_MS = 500;
const LOG_MS_MAX = 60_000;

export class PodNode implements Member {
  readonly name: string;
  readonly group: string;
  readonly address: Address;
  readonly place: PodPlace;
  readonly log: Log;
  readonly listeners: EndListener[] = [];
  readonly ends: Ends = { status: () => undefined, listen: (listener) => this.listeners.push(listener) };
  readonly #kubectl: Kubectl;
  #state: NodeState = 'running';
  #incarnation: Incarnation | undefined;
  /** The pod that replaces a deleted one, and waits at its scheduling gate. */
  #replaced: Promise<Pod> | undefined;

  constructor(options: PodNodeOptions) {
    const { place, service } = options;
    this.#kubectl = options.kubectl;
    this.group = service ?? 'node';
    this.name = `${this.group} ${place.index}`;
    this.address = { url: place.url, place };
    this.place = place;
    this.log = { file: options.logFile };
  }

  get state(): NodeState {
    return this.#state;
  }

  /** Deleting a pod sends SIGTERM first. SIGSTOP before it prevents a graceful shutdown, as when a machine fails. */
  async kill(): Promise<void> {
    await this.#signal('STOP');
    this.#delete(1);
  }

  /** Deletes the pod. It leaves no exit code, so a pod that outlasts its grace period counts as killed. */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    const started = performance.now();
    const interrupted = new Promise<unknown>((resolve) => {
      if (interruption?.aborted) resolve(undefined);
      interruption?.addEventListener('abort', resolve, { once: true });
    });
    await Promise.race([this.#delete(Math.ceil(graceMs / 1000)), interrupted]);
    return performance.now() - started >= graceMs ? 'killed' : 'in order';
  }

  /** The new pod has the volume of the old one, and another address. */
  async start(): Promise<void> {
    const pod = await this.#replaced!;
    await this.#release();
    this.#incarnation = incarnationOf(pod);
    this.#state = 'running';
  }

  async pause(): Promise<void> {
    await this.#signal('STOP');
    this.#state = 'paused';
  }

  async resume(): Promise<void> {
    await this.#signal('CONT');
    this.#state = 'running';
  }

  async verifyDown(): Promise<string> {
    if (this.#state === 'stopped') await this.#replaced;
    return `its pod was ${this.#state}`;
  }

  /**
   * Call before listing the pods, so that a fault injected in between is not taken for an unexpected end.
   * @returns a function that takes the listed pod, releases it if it is gated, and reports an unexpected end of the node. That is
   * a sentence if the cluster may be to blame.
   */
  watch(): (pod: Pod | undefined) => Promise<string | Crash | undefined> {
    const before = this.#incarnation;
    return async (pod) => {
      if (pod === undefined || this.#state === 'stopped' || this.#incarnation !== before) return undefined;
      if (pod.spec.schedulingGates?.length) await this.#release();
      const now = incarnationOf(pod);
      this.#incarnation = now;
      if (before === undefined) return undefined;
      if (now.uid !== before.uid) return 'unexpectedly lost its pod, as when a spot machine is taken back';
      if (now.restarts === before.restarts) return undefined;
      await this.saveLog('--previous');
      const ending = pod.status.containerStatuses?.[0]?.lastState?.terminated;
      if (ending === undefined) return 'unexpectedly ended';
      const { exitCode: code, reason = '', message = '', finishedAt } = ending;
      if (!OWN_ENDS.includes(reason) || !finishedAt) return `unexpectedly ${endingText(ending)}`;
      const how = endingText({ ...ending, message: '' });
      return { code, how, at: Date.parse(finishedAt), cause: causeIn(message) };
    };
  }

  /** Appends the current pod's log to the log file, and ignores failures. `words` are more arguments of `kubectl logs`. */
  saveLog(...words: readonly string[]): Promise<void> {
    return this.#saveLog(words, LOG_MS_MAX);
  }

  async #saveLog(words: readonly string[], withinMs: number): Promise<void> {
    const child = this.#kubectl.spawn(
      ['logs', this.place.pod, '--timestamps', ...words],
      AbortSignal.timeout(withinMs),
    );
    child.stderr.resume();
    await appendStampedLog(this.log.file, child.stdout.setEncoding('utf8')).catch(() => undefined);
  }

  /** Signals every process of the pod except process 1, which holds its namespaces. */
  async #signal(name: 'STOP' | 'CONT'): Promise<void> {
    await this.#kubectl.run(['exec', this.place.pod, '--', 'sh', '-c', `kill -${name} -1`]);
  }

  /** Resolves when the pod's processes have ended. */
  #delete(graceSeconds: number): Promise<unknown> {
    this.#state = 'stopped';
    const deletion = this.#kubectl.run([
      'delete',
      'pod',
      this.place.pod,
      `--grace-period=${graceSeconds}`,
      '--wait=false',
    ]);
    const ended = Promise.all([this.#saveLog(['--follow'], graceSeconds * 1000 + LOG_MS_MAX), deletion]);
    this.#replaced = ended.then(() => this.#replacement());
    // `verifyDown` and `start` report a failure.
    this.#replaced.catch(() => undefined);
    return ended;
  }

  #replacement(): Promise<Pod> {
    const { pod } = this.place;
    const waiting = async () => {
      const found = await this.#kubectl.get<Pod>('pod', pod);
      return found?.spec.schedulingGates?.length ? found : undefined;
    };
    return until(waiting, { withinMs: REPLACED_MS_MAX, everyMs: POLL_MS, what: `the removal of the pod ${pod}` });
  }

  async #release(): Promise<void> {
    await this.#kubectl.patch('pod', this.place.pod, { spec: { schedulingGates: null } });
  }
}

function incarnationOf({ metadata, status }: Pod): Incarnation {
  return { uid: metadata.uid, restarts: status.containerStatuses?.[0]?.restartCount ?? 0 };
}
