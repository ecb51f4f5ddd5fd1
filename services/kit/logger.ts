import { type DestinationStream, destination, type LevelWithSilent, type Logger, pino } from 'pino';
import type { Trace } from './spans.ts';

export type { Logger } from 'pino';
export type LogLevel = LevelWithSilent;

export const LOG_LEVELS: readonly LogLevel[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];

export interface LoggerOptions {
  readonly level: LogLevel;
  /** Every line has these fields, e.g. `{ system: 'kv', node: 2 }`. */
  readonly bindings: Readonly<Record<string, string | number>>;
  /** The destination of log lines; standard output by default. */
  readonly stream?: DestinationStream;
}

/** Field names whose values never reach a log, at the top and up to two levels down. */
const SECRET_FIELDS = ['authorization', 'cookie', 'token', 'adminToken', 'password', 'secret', 'privateKey', 'key_pem'];

/**
 * Creates a logger that writes one line of JSON for each event, with the time in ISO format and the name of the level.
 * It writes synchronously, so that the last lines of a killed process are not lost.
 */
export function createLogger({ level, bindings, stream }: LoggerOptions): Logger {
  return pino(
    {
      level,
      base: bindings,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      redact: { paths: SECRET_FIELDS.flatMap((name) => [name, `*.${name}`, `*.*.${name}`]), censor: '[redacted]' },
    },
    stream ?? destination({ dest: 1, sync: true }),
  );
}

/** Returns the fields that link a line about a request to its trace. */
export function traceFields(trace: Trace | null): object {
  return trace === null ? {} : { trace_id: trace.traceId, span_id: trace.spanId };
}
