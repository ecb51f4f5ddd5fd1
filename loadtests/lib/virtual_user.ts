/** The base of every virtual user, for any system: pacing, operations with retries, metrics and a history. */
import { sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { plannedOperations, processNumber } from '../profiles.ts';
import type { LoadInput } from './environment.ts';
import { History } from './history.ts';
import { Members } from './members.ts';
import { type LoadListener, LoadMetrics } from './metrics.ts';
import { Operations } from './operation.ts';
import { Pace } from './pace.ts';
import { Random } from './random.ts';
import { RateCap } from './rate_cap.ts';
import { Tracer } from './tracing.ts';

/** k6's: goes to the file of `--console-output`. */
declare const console: { log(line: string): void };

/** k6 pushes its metrics once a second, so a client of a closed loop need not touch all series more often than this. */
const TOUCH_EVERY_MS = 500;

/** The tags keep a question about the members out of the requests of the load. */
const ASK_MEMBERS = {
  timeout: '1s',
  responseType: 'text',
  tags: { name: 'members', gameday_address: 'setup' },
} as const;

export class VirtualUser {
  protected readonly input: LoadInput;
  /** Unique among all users of all runs. */
  protected readonly name: string;
  protected readonly metrics: LoadMetrics;
  /** Null when nothing is to be recorded. */
  protected readonly history: History | null;
  readonly random: Random;
  /** Whether a node is a member of the cluster now; undefined if the scenario changes no members. */
  protected readonly isMember: ((node: number) => boolean) | undefined;
  readonly #pace: Pace | null;
  #cap: RateCap | null | undefined;
  #startedAt: number | undefined;
  #k6: typeof exec.instance | undefined;
  #writes = 0;

  /** @param number k6's of the virtual user; 0 in setup() */
  constructor(input: LoadInput, number: number) {
    this.input = input;
    this.name = `${input.runId}-${input.segment}${input.instance === undefined ? '' : `i${input.instance}`}-${number}`;
    this.random = new Random(input.seed, number);
    const listener: LoadListener = {
      operation: (operation, ok, seconds) => {
        if (this.history !== null) console.log(this.history.timed(operation, ok, seconds));
      },
      attempt: (node, outcome, error) => {
        if (this.history !== null && outcome !== 'ok') console.log(this.history.failedAttempt(node, outcome, error));
      },
    };
    const touchEveryMs = input.clients === undefined ? 0 : TOUCH_EVERY_MS;
    this.metrics = new LoadMetrics(plannedOperations(input), listener, input.isUnwatched ? Infinity : touchEveryMs);
    const monotonic = () => (number === 0 ? null : this.#instance().currentTestRunDuration);
    const clocks = { wall: () => Date.now(), monotonic };
    const write = (line: string) => {
      console.log(line);
      this.metrics.recorded();
    };
    const announce = input.mayBeStopped ? (line: string) => console.log(line) : undefined;
    this.history = input.history
      ? new History({ process: processNumber(input, number), clocks, write, announce })
      : null;
    this.isMember = input.membersUrl === undefined ? undefined : membersAt(input.membersUrl);
    this.#pace = this.#newPace();
  }

  /** In setup(): the first line of the history, and every series at 0. */
  begin(): void {
    this.history?.begin(this.input.runId, this.input.segment);
    this.metrics.initialise(this.input.targets.length);
  }

  /** Runs one iteration when it is due. The executor of an open model sees to that itself. */
  iterate(run: () => void): void {
    if (this.#pace !== null) {
      const { iterationInTest, startTime } = exec.scenario;
      this.#pace.wait(iterationInTest, startTime / 1000);
    }
    if (this.#cap === undefined) this.#cap = this.#newCap();
    const isDue = this.#cap?.wait(this.#startSeconds()) ?? true;
    this.metrics.iteration(isDue ? run : () => {});
  }

  /** @param onAttempt told of every attempt; those of looks beside the operations are not counted */
  protected newOperations(
    onAttempt: LoadListener['attempt'] = (node, outcome, error) => this.metrics.attempt(node, outcome, error),
  ): Operations {
    const { targets, deadlineSeconds, attemptTimeoutSeconds, traceShare, isUnwatched, clients, closed } = this.input;
    const tracer = traceShare ? new Tracer(traceShare, (line) => console.log(line)) : undefined;
    const now = () => Date.now() / 1000;
    const times = { deadlineSeconds, attemptTimeoutSeconds, now, sleep };
    const { random, isMember } = this;
    // In an open model, new operations notice that the system is back. Those of setup() have nobody after them.
    const isPatient = isUnwatched && clients === undefined && closed === undefined && __VU > 0;
    return new Operations({ ...times, nodes: targets.length, isPatient, isMember, random, onAttempt, tracer });
  }

  /** An idempotency key that nobody has used. */
  protected nextKey(): string {
    this.#writes += 1;
    return `${this.name}-${this.#writes}`;
  }

  /** k6 makes a new object of many getters whenever `exec.instance` is read, which takes tens of microseconds; setup() has none. */
  #instance(): typeof exec.instance {
    this.#k6 ??= exec.instance;
    return this.#k6;
  }

  #startSeconds(): number {
    this.#startedAt ??= exec.scenario.startTime / 1000;
    return this.#startedAt;
  }

  /** Null unless the load is a closed loop with a rate or idle times. Call it in the user's first iteration. */
  #newCap(): RateCap | null {
    const { clients, ratePerSecond, idle, durationSeconds } = this.input;
    if (clients === undefined || (ratePerSecond === 0 && idle === undefined)) return null;
    const place = exec.scenario.iterationInTest;
    return new RateCap({ clients, place, ratePerSecond, idle, durationSeconds, now: () => Date.now() / 1000, sleep });
  }

  /** Null when every operation is due at once, or when the executor says when. */
  #newPace(): Pace | null {
    const { closed, durationSeconds } = this.input;
    if (closed === undefined || (closed.burst === undefined && durationSeconds === 0)) return null;
    const completed = () => this.#instance().iterationsCompleted;
    return new Pace({ closed, durationSeconds, now: () => Date.now() / 1000, sleep, completed });
  }
}

function membersAt(url: string): (node: number) => boolean {
  const ask = () => {
    const response = http.get(url, ASK_MEMBERS);
    return response.status === 200 ? (response.json() as number[]) : null;
  };
  const members = new Members(ask, () => Date.now());
  return (node) => members.has(node);
}
