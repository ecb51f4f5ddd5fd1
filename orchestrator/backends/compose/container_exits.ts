/** Reports each container that ends by itself, with its exit code and the cause from its log. */

import { docker } from '../../programs/docker.ts';
import { CRASH_LINES, causeOfEnd } from '../../programs/process/crash_line.ts';
import { exitText } from '../../programs/process/exit_status.ts';
import type { ContainerEvent } from './container_events.ts';
import type { ContainerNode } from './container_node.ts';
import { logTail } from './running_copy.ts';

/** Docker reports that the kernel has killed a process for lack of memory, and then that the container has ended, if it has. */
const OOM_TO_END_MS = 2000;

/** What is read of `docker inspect`. */
interface State {
  readonly Status?: string;
  readonly OOMKilled?: boolean;
}

export class ContainerExits {
  /** The reports that wait for Docker's answers. They are made in order. */
  #reported: Promise<void> = Promise.resolve();
  /** The containers that have just run out of memory, each with what reports it if the container goes on running. */
  readonly #outOfMemory = new Map<ContainerNode, { readonly timer: NodeJS.Timeout; readonly report: () => void }>();

  hear(node: ContainerNode, event: ContainerEvent): void {
    if (event.action === 'oom') this.#noteOutOfMemory(node, event.dockerTime);
    if (!node.hear(event)) return;
    const status = node.exit!;
    status.isOutOfMemory = this.#forgetOutOfMemory(node);
    if (node.hasDoneItsJob) return;
    const at = Date.now();
    this.#enqueue(async () => {
      const [cause, state] = await Promise.all([causeOf(node, event.dockerTime), stateOf(node)]);
      status.isOutOfMemory ||= state.OOMKilled;
      const wasRestarted = state.Status === 'running' || state.Status === 'restarting';
      for (const listener of node.listeners) listener(status, { at, how: exitText(status), cause, wasRestarted });
    });
  }

  /** Resolves when all that was heard has been reported. Call it while the containers still exist. */
  async flush(): Promise<void> {
    for (const { report } of [...this.#outOfMemory.values()]) report();
    await this.#reported;
  }

  #noteOutOfMemory(node: ContainerNode, dockerTime: string | undefined): void {
    if (this.#outOfMemory.has(node)) return;
    const details = { at: Date.now(), how: 'ran out of memory and lost a process' };
    const report = () => {
      this.#forgetOutOfMemory(node);
      this.#enqueue(async () => {
        const cause = await causeOf(node, dockerTime);
        for (const listener of node.listeners) listener({ code: null, signal: 'SIGKILL' }, { ...details, cause });
      });
    };
    this.#outOfMemory.set(node, { timer: setTimeout(report, OOM_TO_END_MS), report });
  }

  /** Returns whether the container had run out of memory. */
  #forgetOutOfMemory(node: ContainerNode): boolean {
    clearTimeout(this.#outOfMemory.get(node)?.timer);
    return this.#outOfMemory.delete(node);
  }

  #enqueue(report: () => Promise<void>): void {
    this.#reported = this.#reported.then(report);
    // `flush` awaits this promise. Until then, a rejection must not count as unhandled.
    this.#reported.catch(() => undefined);
  }
}

/** Reads the log up to the container's end, because Docker may have started it again. */
async function causeOf({ id }: ContainerNode, dockerTime: string | undefined): Promise<string | undefined> {
  // Docker takes the last lines first and applies the time to them, so the lines of a new start must fit in as well.
  const until = dockerTime === undefined ? [] : ['--until', dockerTime];
  const log = await logTail(id, CRASH_LINES, ['--timestamps', ...until]).catch(() => '');
  // Docker returns stdout and stderr apart, and its times sort as texts.
  const lines = log.split('\n').map((line) => /^(\d{4}-\S+ )?(.*)/s.exec(line)!);
  lines.sort(([, one = ''], [, other = '']) => Number(one > other) - Number(one < other));
  return causeOfEnd({ logTail: () => lines.map(([, , text]) => text).join('\n') });
}

function stateOf({ id }: ContainerNode): Promise<State> {
  return docker(['inspect', '--format', '{{json .State}}', id]).then(
    (text) => JSON.parse(text) as State,
    () => ({}),
  );
}
