/** One client of a load: pacing, operations with retries, metrics and a history. It runs in k6, or in the bridge during a trial. */
import { processNumber } from '../profiles.ts';
import type { LoadInput } from './environment.ts';
import { History } from './history.ts';
import { type AttemptOutcome, Operations } from './operation.ts';
import { Pace } from './pace.ts';
import { Random } from './random.ts';
import { RateCap } from './rate_cap.ts';
import type { Later, Steps } from './steps.ts';
import { Tracer } from './tracing.ts';

export type OperationKind = 'write' | 'read';

/** Is told of all that is counted. */
export interface LoadListener {
  operation(operation: OperationKind, ok: boolean, seconds: number): void;
  attempt(node: number, outcome: AttemptOutcome, error?: string): void;
}

/** What every client counts. `metrics.ts` describes each method. */
export interface ClientMetrics extends LoadListener {
  initialise(nodes: number): void;
  iterationBegun(): void;
  iterationEnded(): void;
  recorded(): void;
  check(visible: boolean): void;
}

/** What a client needs of the program that runs it. During the set-up, only the first four may be used. */
export interface Runtime<Metrics extends ClientMetrics = ClientMetrics> {
  /** Writes a line of the history. */
  log(line: string): void;
  sleep(seconds: number): Later<void>;
  newMetrics(listener: LoadListener): Metrics;
  /** Whether a node is a member of the cluster now; undefined if the scenario changes no members. */
  readonly isMember: ((node: number) => boolean) | undefined;
  /** Milliseconds on a clock that never jumps. */
  monotonic(): number;
  /** When the load began, in seconds since the epoch. */
  startSeconds(): number;
  /** The number of this client's present iteration among those of all clients, from 0. */
  iteration(): number;
  /** The number of iterations that have ended. */
  completed(): number;
}

const now = () => Date.now() / 1000;

export class Client<Metrics extends ClientMetrics = ClientMetrics> {
  protected readonly input: LoadInput;
  /** Unique among all users of all runs. */
  protected readonly name: string;
  protected readonly metrics: Metrics;
  /** Null when nothing is to be recorded. */
  protected readonly history: History | null;
  readonly random: Random;
  /** Whether a node is a member of the cluster now; undefined if the scenario changes no members. */
  protected readonly isMember: ((node: number) => boolean) | undefined;
  readonly #runtime: Runtime<Metrics>;
  readonly #isOfSetUp: boolean;
  readonly #pace: Pace | null;
  #cap: RateCap | null | undefined;
  #writes = 0;

  /** @param number that of the client, from 1; 0 in the set-up */
  constructor(input: LoadInput, number: number, runtime: Runtime<Metrics>) {
    const { log } = runtime;
    this.input = input;
    this.name = `${input.runId}-${input.segment}${input.instance === undefined ? '' : `i${input.instance}`}-${number}`;
    this.random = new Random(input.seed, number);
    this.#runtime = runtime;
    this.#isOfSetUp = number === 0;
    this.metrics = runtime.newMetrics({
      operation: (operation, ok, seconds) => {
        if (this.history !== null) log(this.history.timed(operation, ok, seconds));
      },
      attempt: (node, outcome, error) => {
        if (this.history !== null && outcome !== 'ok') log(this.history.failedAttempt(node, outcome, error));
      },
    });
    const clocks = { wall: () => Date.now(), monotonic: () => (number === 0 ? null : runtime.monotonic()) };
    const write = (line: string) => {
      log(line);
      this.metrics.recorded();
    };
    const announce = input.mayBeStopped ? log : undefined;
    this.history = input.history
      ? new History({ process: processNumber(input, number), clocks, write, announce })
      : null;
    this.isMember = runtime.isMember;
    this.#pace = this.#newPace();
  }

  /** In the set-up: writes the first line of the history, and sets every series to 0. */
  begin(): void {
    this.history?.begin(this.input.runId, this.input.segment);
    this.metrics.initialise(this.input.targets.length);
  }

  /** Runs one iteration when it is due. The executor of an open model sees to that itself. */
  *stepsOfIteration(run: () => Steps | undefined): Steps {
    const runtime = this.#runtime;
    if (this.#pace !== null) yield* this.#pace.untilDue(runtime.iteration(), runtime.startSeconds());
    if (this.#cap === undefined) this.#cap = this.#newCap();
    const isDue = this.#cap === null || (yield* this.#cap.untilDue(runtime.startSeconds()));
    this.metrics.iterationBegun();
    const steps = isDue ? run() : undefined;
    if (steps !== undefined) yield* steps;
    this.metrics.iterationEnded();
  }

  /** @param onAttempt told of every attempt; those of looks beside the operations are not counted */
  protected newOperations(
    onAttempt: LoadListener['attempt'] = (node, outcome, error) => this.metrics.attempt(node, outcome, error),
  ): Operations {
    const { targets, deadlineSeconds, attemptTimeoutSeconds, traceShare, isUnwatched, clients, closed } = this.input;
    const { log, sleep } = this.#runtime;
    const tracer = traceShare ? new Tracer(traceShare, log) : undefined;
    const times = { deadlineSeconds, attemptTimeoutSeconds, now, sleep };
    const { random, isMember } = this;
    // In an open model, new operations notice that the system is back. Those of the set-up have nobody after them.
    const isPatient = isUnwatched && clients === undefined && closed === undefined && !this.#isOfSetUp;
    return new Operations({ ...times, nodes: targets.length, isPatient, isMember, random, onAttempt, tracer });
  }

  /** An idempotency key that nobody has used. */
  protected nextKey(): string {
    this.#writes += 1;
    return `${this.name}-${this.#writes}`;
  }

  /** Null unless the load is a closed loop with a rate or idle times. Call it in the client's first iteration. */
  #newCap(): RateCap | null {
    const { clients, ratePerSecond, idle, durationSeconds } = this.input;
    if (clients === undefined || (ratePerSecond === 0 && idle === undefined)) return null;
    const { iteration, sleep } = this.#runtime;
    return new RateCap({ clients, place: iteration(), ratePerSecond, idle, durationSeconds, now, sleep });
  }

  /** Null when every operation is due at once, or when the executor says when. */
  #newPace(): Pace | null {
    const { closed, durationSeconds } = this.input;
    if (closed === undefined || (closed.burst === undefined && durationSeconds === 0)) return null;
    const { sleep, completed } = this.#runtime;
    return new Pace({ closed, durationSeconds, now, sleep, completed });
  }
}
