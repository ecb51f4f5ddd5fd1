/** Talks to the call watcher of one node, which serves all its starts. `tools/call_watcher/main.go` is its source. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { Call, CallCount } from '../../model/crash_points.ts';
import { GamedayError } from '../../model/error.ts';
import { expressionOf, generalise, mergeCounts } from './file_patterns.ts';

export interface Point {
  readonly call: Call;
  /** Stops the node before or after the nth call, or lets that call and all later ones fail. */
  readonly action: 'before' | 'after' | 'fail';
  readonly file?: string | undefined;
  readonly nth?: number | undefined;
}

export interface Hit {
  /** The process of the node's command. */
  readonly pid: number;
  /** The process that makes the call. */
  readonly caller: number;
  /** The member of the family, such as `fdatasync`. */
  readonly systemCall: string;
  /** The names below the data directory. A rename has the old and the new one. */
  readonly files: readonly string[];
}

/** What happened while a point was armed. */
export interface Seen {
  /** The number of calls that the point means. */
  readonly matched: number;
  /** The time since the last of them. */
  readonly sinceMs: number;
  /** The calls of all families on the node's data. */
  readonly calls: readonly CallCount[];
  /** The number of calls on other files. */
  readonly outside: number;
  /** The number of calls whose file the watcher had no right to read. */
  readonly hidden: number;
  /** Whether the node is still stopped at the point. */
  readonly isStopped: boolean;
}

export interface ArmedPoint {
  /** Resolves when the point is reached. Rejects if the watcher ends. */
  readonly hit: Promise<Hit>;
  /** A node that is stopped at the point stays so. */
  disarm(): Promise<Seen>;
}

export class CallWatcher {
  readonly #program: string;
  readonly #node: string;
  readonly #folder: string;
  readonly #socket = `gameday-calls-${randomUUID()}`;
  /** The requests that wait for their replies, which come in order. */
  readonly #asked: PromiseWithResolvers<Seen>[] = [];
  readonly #armed = new Map<number, PromiseWithResolvers<Hit>>();
  #points = 0;
  #child: ChildProcessWithoutNullStreams | undefined;
  #ended: Promise<void> | undefined;
  #failure: GamedayError | undefined;

  /** @param folder the node's data directory */
  constructor(program: string, node: string, folder: string) {
    this.#program = program;
    this.#node = node;
    this.#folder = folder;
  }

  /** Set once the watcher has ended. The node's calls fail from then on, so nothing that it does may be judged. */
  get failure(): GamedayError | undefined {
    return this.#failure;
  }

  /** Returns the words that go before the node's command line. Call it once the data directory exists. */
  async prefix(): Promise<readonly string[]> {
    await this.#ask({});
    return [this.#program, 'exec', this.#socket];
  }

  /** Arms a point, in the running node and in its later starts. */
  async arm({ call, action, file, nth = 1 }: Point): Promise<ArmedPoint> {
    this.#points += 1;
    const id = this.#points;
    const hit = Promise.withResolvers<Hit>();
    // Nobody may be waiting when the watcher ends.
    hit.promise.catch(() => undefined);
    this.#armed.set(id, hit);
    await this.#ask({ arm: { id, call, action, nth, file: expressionOf(file) } });
    const disarm = () => this.#ask({ disarm: id }).finally(() => this.#armed.delete(id));
    return { hit: hit.promise, disarm };
  }

  /** Lets the command with this pid shut down: its calls no longer count, and no point stops it. */
  release(pid: number): void {
    this.#ask({ release: pid }).catch(() => undefined);
  }

  /** Returns the calls since the last time. Counting begins with the first. */
  async count(): Promise<readonly CallCount[]> {
    return (await this.#ask({ count: true })).calls;
  }

  /** Call it when the node's processes are gone. */
  async stop(): Promise<void> {
    this.#child?.kill('SIGKILL');
    await this.#ended;
  }

  async #ask(request: object): Promise<Seen> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#child ??= this.#start();
    const reply = Promise.withResolvers<Seen>();
    this.#asked.push(reply);
    this.#child.stdin.write(`${JSON.stringify(request)}\n`);
    const seen = await reply.promise;
    return { ...seen, calls: mergeCounts(seen.calls.map((row) => ({ ...row, file: generalise(row.file) }))) };
  }

  #start(): ChildProcessWithoutNullStreams {
    // The watcher must not get the terminal's Ctrl-C. It is in no registry, since it ends by itself after its node.
    const child = spawn(this.#program, ['watch', this.#socket, this.#folder], { env: {}, cwd: '/', detached: true });
    // Both errors also close the child.
    child.on('error', () => undefined);
    child.stdin.on('error', () => undefined);
    createInterface(child.stdout).on('line', (line) => {
      const message = JSON.parse(line) as Seen | (Hit & { readonly point: number });
      if ('point' in message) this.#armed.get(message.point)?.resolve(message);
      else this.#asked.shift()?.resolve(message);
    });
    const complaint = text(child.stderr).catch(() => '');
    const closed = new Promise<string | null>((resolve) => child.on('close', (_, signal) => resolve(signal)));
    this.#ended = Promise.all([closed, complaint]).then(([signal, said]) => {
      const how = signal ? `was killed by ${signal}` : `exited (${said.split('\n')[0]})`;
      const message = `the call watcher of ${this.#node} ${how}, and without it the node cannot sync its files`;
      this.#failure = new GamedayError('FAULT_NOT_IN_FORCE', message, { hint: 'run the scenario again' });
      for (const waiting of [...this.#asked.splice(0), ...this.#armed.values()]) waiting.reject(this.#failure);
    });
    return child;
  }
}
