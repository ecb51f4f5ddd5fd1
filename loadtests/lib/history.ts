/**
 * Records the history for the checkers: one line per client operation. k6 writes the console to a file in the run
 * directory (`--console-output history/<segment>.ndjson --log-format raw`). Each line is written whole, in one write,
 * before the virtual user's next operation begins, so a killed k6 loses only unanswered operations. In a run that Ctrl-C
 * may cut short, a `begun` line announces each write. The operation's own line or a `noEffect` line closes it.
 *
 * ```
 * {"header":{"version":1,"segment":0,"runId":"…"}}
 * {"process":12,"operation":"update","key":"<id>","value":"…","start":ms,"end":ms,"outcome":"ok","node":1}
 * {"timed":"write","start":ms,"ms":11.482,"outcome":"ok","process":12,"node":1}
 * {"timed":"attempt","end":ms,"node":0,"outcome":"refused"}
 * {"timed":"call","process":12,"node":0,"kind":"read","start":ms,"end":ms,"failure":"unanswered"}
 * {"clockStep":{"process":12,"at":ms,"milliseconds":-812}}
 * ```
 *
 * A `timed` line is for the report's figures. The checkers' lines cannot give those: they leave out refused operations,
 * have whole milliseconds, and include the requests that verify the load.
 *
 * Pure: the clocks and the output are injected, so that it is tested without k6.
 */
import type { AttemptOutcome, OperationResult, Reply } from './operation.ts';

/** `add` is of counters, and its value a signed whole number. */
export type RecordedOperation =
  | 'create'
  | 'update'
  | 'delete'
  | 'read'
  | 'add'
  | 'compare_and_set'
  | 'transaction'
  | 'append'
  | 'take'
  | 'transfer'
  | 'clear';

/** A step of a transaction. The list of a read is null unless the transaction has committed. */
export type RecordedStep = readonly ['append', string, string] | readonly ['read', string, readonly string[] | null];

/**
 * `absent`: the entry was not there, which is an observation. `refused`: it completed and changed nothing. `unknown`:
 * nobody knows whether it happened; open for ever.
 */
export type RegisterOutcome = 'ok' | 'absent' | 'refused' | 'unknown';

/** `failed`: the driver threw. `unanswered`: it has not finished in time. `unsent`: it never got the call. */
export type CallFailure = 'failed' | 'unanswered' | 'unsent';

/** One operation, without its start and end times. */
export interface Observation {
  /** The node, if operations that were sent at once went to different ones. */
  readonly node?: number | undefined;
  readonly operation: RecordedOperation;
  /** Id of the entry; null for a create that was not answered. */
  readonly key: string | null;
  /** The value that was written or read. */
  readonly value: string | null;
  /** Only of `compare_and_set`. */
  readonly expected?: string;
  /** Only of `transaction`. */
  readonly steps?: readonly RecordedStep[];
  /** Only of `transaction`: the number of its connection, and its turn there. */
  readonly session?: readonly [number, number] | undefined;
  readonly outcome: RegisterOutcome;
}

/** Returns what to record of operations that k6 drops before their answer. */
type Unanswered = () => { readonly node: number; readonly observations: readonly (Observation | null)[] };

export interface HistoryClocks {
  /** Milliseconds since the epoch, whole ones. */
  readonly wall: () => number;
  /** Milliseconds since any fixed moment, on a clock that never jumps; `null` in setup(), where k6 has none. */
  readonly monotonic: () => number | null;
}

export interface HistoryOptions {
  /** The virtual user: a sequential client. */
  readonly process: number;
  readonly clocks: HistoryClocks;
  /** Writes one line. */
  readonly write: (line: string) => void;
  /** Writes a line that is no operation. Without it, writes are not announced. */
  readonly announce?: ((line: string) => void) | undefined;
}

/** The wall clock may run away from the monotonic one by so much between two looks before it counts as a step … */
const CLOCK_STEP_MS = 5;
/** … and by this share of the time between them: a kernel that sets a clock right by slewing it does at most half of that. */
const CLOCK_SLEW = 0.001;
/** A look at both clocks that was interrupted for longer says nothing about either. */
const LOOK_MS_MAX = 2;

/** A process is sequential, so operations that are sent at once get numbers that no virtual user has. */
const PROCESSES_APART = 1_000_000;

/** The result of an operation that got no answer. */
const UNANSWERED = {
  ok: false,
  uncertain: true,
  node: 0,
  seconds: 0,
  attempts: 1,
  reply: { status: 0, errorCode: 0, seconds: 0, body: null },
};

export class History {
  readonly #options: HistoryOptions;
  #isLastUnknown = false;
  #lastNode: number | undefined;
  #lastShard: string | undefined;
  /** Wall minus monotonic lies within these bounds; null before the first look. */
  #offset: { readonly from: number; readonly to: number; readonly at: number } | null = null;

  constructor(options: HistoryOptions) {
    this.#options = options;
  }

  /** The first line of a file. */
  begin(runId: string, segment: number): void {
    const announces = this.#options.announce && true;
    this.#options.write(JSON.stringify({ header: { version: 1, segment, runId, announces } }));
  }

  /**
   * Runs one operation, and records what was observed of it. Both ends are truncated to milliseconds, so the end is one later.
   * @param observe null when nothing was observed and nothing can have happened: a definite refusal is no operation
   */
  run<R extends Reply>(perform: () => OperationResult<R>, observe: (result: OperationResult<R>) => Observation | null) {
    return this.#record(perform, observe);
  }

  /**
   * Like `run`, and the history can still be checked if Ctrl-C cuts the operation off.
   * @param observe must have no side effects, since it is also asked beforehand what to record if no answer comes
   */
  runAnnounced<R extends Reply>(
    perform: () => OperationResult<R>,
    observe: (result: OperationResult<R>) => Observation | null,
  ) {
    return this.#record(perform, observe, () => ({ node: 0, observations: [observe(UNANSWERED as never)] }));
  }

  #record<Result extends { readonly node: number }>(
    perform: () => Result,
    observe: (result: Result) => Observation | null,
    unanswered?: Unanswered,
  ): Result {
    const end = this.open(unanswered);
    const result = perform();
    end(result.node, () => [observe(result)]);
    return result;
  }

  /**
   * Begins operations that are sent to one node at once. Call the result as soon as all are answered. Each has the start and the end
   * of them all.
   */
  open(unanswered?: Unanswered): (node: number, observe: () => readonly (Observation | null)[]) => void {
    const { clocks, write } = this.#options;
    // Once an operation is enough: a step between two of them shows at the end of the second.
    if (this.#offset === null) this.#watchClock();
    const start = clocks.wall();
    const announced = this.#announce(start, unanswered);
    return (asked, observe) => {
      const answeredAt = clocks.wall() + 1;
      this.#watchClock();
      this.#lastNode = asked;
      observe().forEach((observation, place) => {
        this.#isLastUnknown = observation?.outcome === 'unknown';
        const process = this.#options.process + place * PROCESSES_APART;
        if (observation === null && announced[place]) this.#options.announce!(`{"noEffect":${process}}`);
        if (observation === null) return;
        const { operation, key, value, expected, steps, session, outcome, node = asked } = observation;
        const end = outcome === 'unknown' ? null : answeredAt;
        write(JSON.stringify({ process, operation, key, value, expected, steps, session, start, end, outcome, node }));
      });
    };
  }

  /** For an operation whose attempts were recorded one by one: one of them may still happen. */
  noteUnknown(): void {
    this.#isLastUnknown = true;
  }

  /** Notes the shard of the operation that has just ended, so that each shard's outages can be told. */
  noteShard(shard: string | undefined): void {
    this.#lastShard = shard;
  }

  /** The `timed` line of the operation that has just ended. `unknown` is a write that failed, and may still happen. */
  timed(kind: 'write' | 'read', ok: boolean, seconds: number): string {
    const start = Math.round(this.#options.clocks.wall() - seconds * 1000);
    const ms = Math.round(seconds * 1e6) / 1000;
    const failure = this.#isLastUnknown ? 'unknown' : 'failed';
    const node = this.#lastNode === undefined ? '' : `,"node":${this.#lastNode}`;
    const shard = this.#lastShard === undefined ? '' : `,"shard":${JSON.stringify(this.#lastShard)}`;
    return `{"timed":"${kind}","start":${start},"ms":${ms},"outcome":"${ok ? 'ok' : failure}","process":${this.#options.process}${node}${shard}}`;
  }

  /** The `timed` line of a request that has just failed. */
  failedAttempt(node: number, outcome: AttemptOutcome, error?: string): string {
    return JSON.stringify({ timed: 'attempt', end: this.#options.clocks.wall(), node, outcome, error });
  }

  /** The `timed` line of a workload's call that has just failed, for the evidence of what each node was asked. */
  failedCall(node: number, kind: 'write' | 'read', failure: CallFailure, seconds: number): string {
    const end = this.#options.clocks.wall();
    const start = Math.round(end - seconds * 1000);
    return JSON.stringify({ timed: 'call', process: this.#options.process, node, kind, start, end, failure });
  }

  /** Writes the `begun` lines, and returns which operations have one. setup() is never cut off. */
  #announce(start: number, unanswered: Unanswered | undefined): boolean[] {
    const { process: first, announce } = this.#options;
    if (announce === undefined || first === 0) return [];
    try {
      const { node, observations } = unanswered!();
      return observations.map((observation, place) => {
        if (observation === null) return false;
        const { operation, key, value, expected, steps } = observation;
        const process = first + place * PROCESSES_APART;
        announce(JSON.stringify({ begun: { process, operation, key, value, expected, steps, start, node } }));
        return true;
      });
    } catch {
      // The script cannot tell. If this operation is cut off, the checkers give no result.
      announce(JSON.stringify({ begun: { process: first } }));
      return [true];
    }
  }

  #watchClock(): void {
    const { process, clocks, write } = this.#options;
    const before = clocks.monotonic();
    const at = clocks.wall();
    const after = clocks.monotonic();
    if (before === null || after === null || after - before > LOOK_MS_MAX) return;
    const offset = { from: at - after, to: at + 1 - before, at: after };
    const last = this.#offset;
    this.#offset = offset;
    if (last === null) return;
    const milliseconds = offset.from > last.to ? offset.from - last.to : Math.min(0, offset.to - last.from);
    const allowed = CLOCK_STEP_MS + CLOCK_SLEW * (after - last.at);
    if (Math.abs(milliseconds) > allowed) write(JSON.stringify({ clockStep: { process, at, milliseconds } }));
  }
}

const NOT_FOUND = 404;

/** @param written what was to be written; null for a delete @param key null for a create: its answer has the id */
export function writeObservation(
  operation: 'create' | 'update' | 'delete',
  key: string | null,
  written: string | null,
  result: OperationResult<Reply>,
): Observation | null {
  const { status } = result.reply;
  const answered = status >= 200 && status < 300;
  if (answered && (operation !== 'create' || key !== null)) return { operation, key, value: written, outcome: 'ok' };
  if (status === NOT_FOUND && operation !== 'create') {
    // An earlier attempt that got no answer may have deleted it, and then this one came too late to see that.
    if (operation === 'delete') return { operation, key, value: null, outcome: result.uncertain ? 'ok' : 'absent' };
    if (!result.uncertain) return { operation, key, value: null, outcome: 'absent' };
  }
  // A create that was answered without an id was executed all the same.
  return answered || result.uncertain ? { operation, key, value: written, outcome: 'unknown' } : null;
}

/** @param amount negative when it was subtracted. What nobody has counted is no operation. */
export function addObservation(key: string, amount: number, result: OperationResult<Reply>): Observation | null {
  const { status } = result.reply;
  const answered = status >= 200 && status < 300;
  if (!answered && !result.uncertain) return null;
  return { operation: 'add', key, value: String(amount), outcome: answered ? 'ok' : 'unknown' };
}

/** @param value what the answer holds; null when it holds no entry. A read without an answer has no effect: it is not recorded. */
export function readObservation(key: string, value: string | null, result: OperationResult<Reply>): Observation | null {
  if (result.reply.status === NOT_FOUND) return { operation: 'read', key, value: null, outcome: 'absent' };
  return value === null ? null : { operation: 'read', key, value, outcome: 'ok' };
}
