/** Copies the output of a service's containers into one file. That costs CPU time, so it waits for the run's end unless it is followed. */

import { type ChildProcess, spawn } from 'node:child_process';
import { mask } from '../../../basics/secrets/mask.ts';
import { appendStampedLog } from '../../files/log_marks.ts';
import type { Log } from '../../members/member.ts';
import { CRASH_LINES } from '../../programs/process/crash_line.ts';

const SAVED_LINES_MAX = 1_000_000;

export class ContainerLog implements Log {
  readonly file: string;
  readonly #id: () => string;
  /** Docker's time of the last line that was copied. These texts sort as their times do. */
  #copiedUntil: string;
  #startedAt = 0;
  #last: string[] = [];
  #isFollowed = false;
  #follower: ChildProcess | undefined;
  /** Copies are made one after another. */
  #copied: Promise<void> = Promise.resolve();

  /**
   * @param id returns the id of the present container
   * @param since Docker's time until which the lines belong to earlier runs
   */
  constructor(file: string, id: () => string, since = '') {
    this.#copiedUntil = since;
    this.file = file;
    this.#id = id;
  }

  tail(lines: number): string {
    const own = this.#last.filter((line) => Date.parse(stampOf(line)) >= this.#startedAt).slice(-lines);
    return mask(own.map((line) => line.slice(stampOf(line).length + 1)).join('\n'), 'message');
  }

  async follow(): Promise<void> {
    if (this.#isFollowed) return;
    this.#isFollowed = true;
    const copied = this.copy();
    this.resume();
    await copied;
  }

  /** Call it before Gameday starts the container. */
  noteStart(): void {
    this.#startedAt = Date.now();
  }

  /** Call it when the container has started, since `docker logs --follow` ends with each stop. */
  resume(): void {
    void this.copy(true);
  }

  /** Stops following, and copies the rest. */
  close(): Promise<void> {
    this.#isFollowed = false;
    this.#follower?.kill();
    return this.copy();
  }

  /** Copies the lines that the file lacks. It never rejects: a log that cannot be read must not end a run. */
  copy(follows = false): Promise<void> {
    this.#copied = this.#copied.then(() => this.#copyNow(follows)).catch(() => undefined);
    return this.#copied;
  }

  async #copyNow(follows: boolean): Promise<void> {
    if (follows && !this.#isFollowed) return;
    const since = this.#copiedUntil;
    const flags = `--timestamps --tail ${SAVED_LINES_MAX} --follow=${follows} --since "$1"`;
    // The shell merges stdout and stderr in their order.
    const words = ['-c', `exec docker logs ${flags} "$0" 2>&1`, this.#id(), since];
    const child = spawn('sh', words, { stdio: ['ignore', 'pipe', 'ignore'], detached: true });
    child.once('error', (error) => child.stdout.destroy(error));
    if (follows) this.#follower = child;
    await appendStampedLog(this.file, child.stdout.setEncoding('utf8'), (lines) => this.#takeAfter(since, lines));
  }

  /** `--since` includes the line of that time. */
  #takeAfter(since: string, lines: readonly string[]): string[] {
    const later = lines.filter((line) => line !== '' && (stampOf(line) === '' || stampOf(line) > since));
    for (const stamp of later.map(stampOf)) if (stamp > this.#copiedUntil) this.#copiedUntil = stamp;
    this.#last = [...this.#last, ...later].slice(-CRASH_LINES);
    return later;
  }
}

function stampOf(line: string): string {
  return /^\d{4}-\S+(?= )/.exec(line)?.[0] ?? '';
}
