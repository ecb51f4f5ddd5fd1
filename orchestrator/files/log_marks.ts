/**
 * `logs/marks.ndjson` puts all logs on the run's clock, whatever their format. A line such as
 * `[1767096000123,"node_0.log",4096]` says that the first 4,096 bytes of that log had arrived by that time.
 */
import { appendFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orUndefined, textOrEmpty } from '../../basics/or_undefined.ts';
import { mask } from '../../basics/secrets/mask.ts';
import type { EpochMs } from '../model/verdict.ts';

const MARKS_FILE = 'marks.ndjson';

export type LogMark = readonly [at: EpochMs, name: string, bytes: number];

export function appendLogMarks(logDirectory: string, marks: readonly LogMark[]): void {
  if (marks.length === 0) return;
  appendFileSync(join(logDirectory, MARKS_FILE), marks.map((mark) => `${JSON.stringify(mark)}\n`).join(''));
}

/** Returns the marks of each log, by its name. Both lengths and times rise. Damaged lines are skipped. */
export function readLogMarks(logDirectory: string): Map<string, LogMark[]> {
  const marks = textOrEmpty(join(logDirectory, MARKS_FILE))
    .split('\n')
    .map((line) => orUndefined((): unknown => JSON.parse(line)))
    .filter(isMark);
  return new Map([...Map.groupBy(marks, ([, name]) => name)].map(([name, own]) => [name, earliest(own)]));
}

function isMark(value: unknown): value is LogMark {
  return Array.isArray(value) && Number.isFinite(value[0]) && typeof value[1] === 'string' && Number.isFinite(value[2]);
}

/** Drops each mark that says less than another one: that more bytes had arrived no later. */
function earliest(marks: readonly LogMark[]): LogMark[] {
  const kept: LogMark[] = [];
  for (const mark of marks.toSorted((a, b) => b[2] - a[2] || a[0] - b[0]))
    if (mark[0] < (kept.at(-1)?.[0] ?? Number.POSITIVE_INFINITY)) kept.push(mark);
  return kept.reverse();
}

/** What `docker logs` and `kubectl logs` put before a line with `--timestamps`. */
const STAMP = /^(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)) /;
/** Lines that arrived this close to each other share a mark. */
const SHARED_MS = 10;

/** Chooses the lines to append. `isUnfinished` is set for a last line without its line break. */
type LineFilter = (lines: string[], isUnfinished?: true) => string[];

/** Appends the output of a container to its log. The times at which the lines arrived become marks. */
export async function appendStampedLog(file: string, output: AsyncIterable<string>, keep: LineFilter = (all) => all) {
  let rest = '';
  for await (const piece of output) {
    const lines = (rest + piece).split('\n');
    rest = lines.pop()!;
    appendStampedLines(file, keep(lines));
  }
  appendStampedLines(file, rest === '' ? [] : keep([rest], true));
}

function appendStampedLines(file: string, lines: readonly string[]): void {
  const marks = new Map<number, LogMark>();
  let bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  const texts = lines.map((line) => {
    const [stamp = '', time = ''] = STAMP.exec(line) ?? [];
    const text = `${mask(line.slice(stamp.length), 'values')}\n`;
    const at = Date.parse(time);
    bytes += Buffer.byteLength(text);
    if (!Number.isNaN(at)) marks.set(Math.floor(at / SHARED_MS), [at, basename(file), bytes]);
    return text;
  });
  appendFileSync(file, texts.join(''));
  appendLogMarks(dirname(file), [...marks.values()]);
}
