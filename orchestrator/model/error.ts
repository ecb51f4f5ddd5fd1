/** The error type of the orchestrator. Any other error is a bug, and is shown with its stack. */
import { EXIT, type ExitCode } from './exit_code.ts';
import { formatProblem, type Problem } from './problems.ts';

interface ErrorKind {
  /** The default is `EXIT.couldNotRun`. */
  readonly exitCode?: ExitCode;
  /** The next step, unless the error has its own. */
  readonly hint?: string;
}

const USAGE = { exitCode: EXIT.usage };

/** Every error code. The codes are stable: they are in `run.json` and in the output of `--json`. */
const KINDS = {
  // The command line and the user's files.
  USAGE,
  SYSTEM_UNKNOWN: USAGE,
  MANIFEST_INVALID: USAGE,
  SCENARIO_UNKNOWN: USAGE,
  SCENARIO_INVALID: USAGE,
  ROUTES_INVALID: USAGE,
  MANIFEST_ANSWER: {},
  ENCODING_UNKNOWN: {},
  INPUT_TOO_LARGE: {},
  EXPRESSION_INVALID: {},
  EXPRESSION_UNSUPPORTED: {},
  RULES_INVALID: {},
  RULES_CYCLE: {},
  RULES_MISSING: {},

  // Stored data.
  RUN_UNKNOWN: USAGE,
  RUN_FOREIGN: USAGE,
  RUN_DIRECTORY_FOREIGN: USAGE,
  RUN_INCOMPLETE: USAGE,
  RUN_IN_USE: {},
  RUN_DISK_FULL: {},
  DATA_NOT_WRITABLE: {},
  TSDB_MISSING: {},
  TSDB_CORRUPT: {},
  HISTORY_MALFORMED: {},
  HISTORY_VERSION: {},
  HISTORY_UNREADABLE: {},

  // Other programs.
  TOOL_UNAVAILABLE: {},
  PROCESS_START: {},
  PORT_IN_USE: {},
  LOAD_FAILED: {},
  TOXIPROXY: {},
  BRIDGE_FAILED: {},
  COMPOSE: {},
  KUBERNETES: {},
  PROMETHEUS_NOT_STARTED: {},
  PROMETHEUS_UNREACHABLE: {},
  PROMETHEUS_FOREIGN: {},
  PROMETHEUS_REFUSED: {},
  PROMETHEUS_TLS: {},
  SAMPLES_TOO_MANY: {},
  QUERY_FAILED: {},
  QUERY_PARTIAL: {},
  QUERY_TIMEOUT: {},
  RESULT_UNSUPPORTED: {},

  // The system under test.
  CLUSTER_START: {},
  CLUSTER_UP: {},
  CLUSTER_OTHER: {},
  CLUSTER_FILE: {},
  CLUSTER_UNUSABLE: {},
  OUTSIDE_CONNECTION: {},
  NODE_RUNS: {},
  NODE_STUCK: {},
  UNREACHABLE: {},
  NO_LEADER: {},
  RESYNC_REFUSED: {},
  RELEASE_MISMATCH: {},
  PREVIOUS_VERSION: {},
  TELEMETRY_MISSING: { hint: 'check `metrics` in the manifest, and what these addresses return' },
  FAULT_UNAVAILABLE: {},
  FAULT_NOT_IN_FORCE: {},
  DISK: {},
  DISK_FOREIGN: {},
  GATE_FAILED: {},

  INTERRUPTED: {},
  ABORTED: {},
  INTERNAL: { hint: 'this is a bug in Gameday, or in a function of the manifest: see the stack trace' },
} as const satisfies Record<string, ErrorKind>;

export type ErrorCode = keyof typeof KINDS;

export interface ErrorDetails {
  /** The next step, if the message does not give it. */
  readonly hint?: string | undefined;
  /** Overrides the exit code that belongs to the error code. */
  readonly exitCode?: ExitCode;
  /** A finer cause for code to branch on, such as Kubernetes' `Forbidden`. */
  readonly reason?: string | undefined;
  /** The mistakes in a user's file, each with its position. */
  readonly problems?: readonly Problem[];
  /** The line at which reading a file stopped, counted from 1. */
  readonly line?: number;
  /** The part of that file that could be read. */
  readonly text?: string;
  readonly cause?: unknown;
}

/** The signals that end a run gracefully. SIGHUP means that the terminal was closed. */
export const INTERRUPTIONS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
export type InterruptionSignal = (typeof INTERRUPTIONS)[number];

/** An expected failure. The message says what is wrong, with the values. */
export class GamedayError extends Error {
  override name = 'GamedayError';
  readonly code: ErrorCode;
  readonly exitCode: ExitCode;
  readonly hint: string | undefined;
  readonly details: ErrorDetails;

  constructor(code: ErrorCode, message: string, details: ErrorDetails = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    const kind: ErrorKind = KINDS[code];
    this.code = code;
    this.exitCode = details.exitCode ?? kind.exitCode ?? EXIT.couldNotRun;
    this.hint = details.hint ?? kind.hint;
    this.details = details;
  }
}

/** Whether the error is a `GamedayError` with one of these codes. */
export function hasCode(error: unknown, ...codes: readonly ErrorCode[]): error is GamedayError {
  return error instanceof GamedayError && codes.includes(error.code);
}

/** Returns an error that lists the mistakes in a user's file, one line for each. */
export function problemsError(code: ErrorCode, problems: readonly Problem[]): GamedayError {
  return new GamedayError(code, problems.map(formatProblem).join('\n'), { problems });
}

/** An error as `run.json` and `--json` hold it. */
export interface ErrorRecord {
  /** One of Gameday's error codes, such as `USAGE`, or that of a failed system call, such as `ENOSPC`. */
  readonly code: string;
  /** What went wrong. For the code `INTERNAL` this is the stack. */
  readonly message: string;
  readonly hint?: string | undefined;
}

export function errorRecord(error: unknown): ErrorRecord {
  if (error instanceof GamedayError) return { code: error.code, message: error.message, hint: error.hint };
  const { code, syscall, message = String(error), stack } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  // `tools/` cannot import this file, so its errors are recognised by their code.
  const isExpected = typeof code === 'string' && (syscall !== undefined || Object.hasOwn(KINDS, code));
  return isExpected ? { code, message } : { code: 'INTERNAL', message: stack ?? message, hint: KINDS.INTERNAL.hint };
}

/** Rebuilds an error that another process has recorded. */
export function recordedError({ code, message, hint }: ErrorRecord): Error {
  if (Object.hasOwn(KINDS, code)) return new GamedayError(code as ErrorCode, message, { hint });
  return Object.assign(new Error(message), { code, syscall: 'unknown' });
}

/** Returns the message, with the hint on a line below it. */
export function errorText({ message, hint }: ErrorRecord): string {
  return hint === undefined ? message : `${message}\nhint: ${hint}`;
}

/** Returns the abort reason for a command that a signal ends. */
export function interruption(signal: InterruptionSignal): GamedayError {
  return new GamedayError('INTERRUPTED', `ended by ${signal}`, { exitCode: EXIT[signal], reason: signal });
}

/** Returns the process signal that caused the abort, if one did. */
export function interruptedBy({ reason }: AbortSignal): InterruptionSignal | undefined {
  return hasCode(reason, 'INTERRUPTED') ? (reason.details.reason as InterruptionSignal) : undefined;
}
