/** Finds the logs of a run, and streams their lines with the times at which they arrived, in bounded memory. */
import { createReadStream, readdirSync } from 'node:fs';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { printable, withoutColors } from '../../../basics/printable.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import type { LogMark } from '../../files/log_marks.ts';
import { BRIDGE } from '../../model/bridge.ts';
import { sidecarName } from '../../model/members.ts';
import type { EpochMs } from '../../model/verdict.ts';

export interface LogLine {
  /** Infinite for a line after the last mark. */
  readonly at: EpochMs;
  /** Counted from 1, as an editor does. */
  readonly number: number;
  /** Without colours, control characters and secrets. */
  readonly text: string;
}

const LENGTH_MAX = 16_000;
/** The bytes that are read of a line. A character has up to four, so a secret that is cut here is not shown. */
const BYTES_MAX = 5 * LENGTH_MAX;
const NEWLINE = 10;

export interface LogSource {
  /** The name of the file in the folder of logs. */
  readonly file: string;
  /** Such as `node 0`, `sentinel of node 0`, `db` or `driver`. */
  readonly name: string;
  /** The name of the cluster's member that wrote the log, or whose sidecar did. Absent for a client. */
  readonly member?: string;
}

/** Yields the lines that are not blank, in batches. A line has the time of its last byte. */
export async function* readLogLines(file: string, marks: readonly LogMark[]): AsyncGenerator<LogLine[]> {
  let batch: LogLine[] = [];
  let mark = 0;
  let number = 0;
  const take = (raw: string, endsAt: number) => {
    number += 1;
    while (mark < marks.length && marks[mark]![2] < endsAt) mark += 1;
    const text = cleaned(raw);
    if (text !== '') batch.push({ at: marks[mark]?.[0] ?? Number.POSITIVE_INFINITY, number, text });
  };
  let read = 0;
  let rest = Buffer.alloc(0);
  for await (const piece of createReadStream(file, { highWaterMark: 1 << 18 })) {
    const bytes = Buffer.concat([rest, piece as Buffer]);
    const offset = read - rest.length;
    let start = 0;
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
      take(bytes.toString('utf8', start, Math.min(end, start + BYTES_MAX)), offset + end);
      start = end + 1;
    }
    read = offset + bytes.length;
    rest = bytes.subarray(start, start + BYTES_MAX);
    yield shown(batch);
    batch = [];
  }
  take(rest.toString(), read);
  yield shown(batch);
}

/** Removes colours and control characters. */
export function cleaned(raw: string): string {
  const isPlain = !/[^\t -~]/.test(raw);
  return (isPlain ? raw : printable(withoutColors(raw).replaceAll('\r', ' '))).trimEnd();
}

/** Masks the lines together, since a private key spans several. A mask keeps the length of each. */
function shown(lines: readonly LogLine[]): LogLine[] {
  const texts = mask(lines.map(({ text }) => text).join('\n'), 'message').split('\n');
  return lines.map(({ at, number }, index) => {
    const text = texts[index]!;
    return { at, number, text: text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX)}…` : text };
  });
}

/** Finds the logs of the system and of its clients. Those of Prometheus and Gameday's other tools are not among them. */
export function listLogs(logDirectory: string): LogSource[] {
  const files = orUndefined(() => readdirSync(logDirectory)) ?? [];
  return files.flatMap((file) => identify(file) ?? []);
}

function identify(file: string): LogSource | undefined {
  if (file === `${BRIDGE}.log`) return { file, name: 'driver' };
  if (/^k6(-\d+)?\.log$/.test(file)) return { file, name: 'k6' };
  if (file.startsWith('runbook-')) return undefined;
  const container = /^container-(.+)\.log$/.exec(file)?.[1];
  if (container !== undefined) return { file, name: container, member: container };
  const [, group, index, sidecar] = /^([^.]+)_(\d+)(?:\.(.+))?\.log$/.exec(file) ?? [];
  if (group === undefined) return undefined;
  const member = `${group} ${index}`;
  return { file, member, name: sidecar === undefined ? member : sidecarName(sidecar, member) };
}
