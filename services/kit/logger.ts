import { type DestinationStream, destination, type LevelWithSilent, type Logger, pino } from 'pino';
import type { Trace } from './spans.ts';

export type { Logger } from 'pino';
export type LogLevel = LevelWithSilent;

export const LOG_LEVELS: readonly LogLevel[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];

export interface LoggerOptions {
  readonly level: LogLevel;
  /** On every line, e.g. `{ system: 'kv', node: 2 }`. */
  readonly bindings: Readonly<Record<string, string | number>>;
  /** The destination of log lines; standard output by default. */
  readonly stream?: DestinationStream;
}

/** Field names whose values never reach a log, at the top and up to two levels down. */
const SECRET_FIELDS = ['authorization', 'cookie', 'token', 'adminToken', 'password', 'secret', 'privateKey', 'key_pem'];

/**
 * JSON lines, one event each, with ISO time and a level by name.
 * Standard output is written synchronously: what a killed process said last is what a game day wants to read.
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

/** The fields that link a line about a request to its trace. */
export function traceFields(trace: Trace | null): object {
  return trace === null ? {} : { trace_id: trace.traceId, span_id: trace.spanId };
}
