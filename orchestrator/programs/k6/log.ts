/** Reads the log or the console output of a k6 that was started with `logFormat: 'json'`. */
import { readFileSync } from 'node:fs';
import { parseJson } from '../../../basics/or_undefined.ts';

export interface LogEntry {
  readonly msg: string;
  readonly level?: string;
  readonly scenario?: string;
}

/** k6 writes a JSON object for each message, but its summary as plain text. A line of text becomes an entry with only `msg`. */
export function readJsonLog(file: string): LogEntry[] {
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines.filter((line) => line.trim() !== '').map((line) => ({ msg: line, ...parseJson<object>(line) }));
}
