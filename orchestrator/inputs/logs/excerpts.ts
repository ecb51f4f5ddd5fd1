/** Reads what the members logged in given spans of time. Its cost does not grow with the size of a log. */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { firstWhere } from '../../../basics/first_where.ts';
import { type LogMark, readLogMarks } from '../../files/log_marks.ts';
import type { Span } from '../../model/verdict.ts';
import { cleaned, listLogs } from './lines.ts';

const BYTES_MAX = 1 << 16;

interface Excerpt {
  /** The lines are not masked. */
  readonly lines: readonly string[];
  /** The part of the span's bytes that they make up. It is 1 unless the log has too many. */
  readonly share: number;
}

/** Yields an excerpt for each span, for each member's log that can be read. */
export async function* readExcerpts(directory: string, spans: readonly Span[]) {
  const marks = readLogMarks(directory);
  for (const { file, member } of listLogs(directory)) {
    if (member === undefined || !marks.has(file)) continue;
    const excerpts = await excerptsOf(join(directory, file), marks.get(file)!, spans).catch(() => undefined);
    if (excerpts !== undefined) yield { member, excerpts };
  }
}

async function excerptsOf(path: string, marks: readonly LogMark[], spans: readonly Span[]): Promise<Excerpt[]> {
  const lengthAt = (time: number) => marks[firstWhere(marks, ([at]) => at > time) - 1]?.[2] ?? 0;
  await using file = await open(path);
  const buffer = Buffer.allocUnsafe(BYTES_MAX);
  const excerpts: Excerpt[] = [];
  for (const { from, to } of spans) {
    const start = lengthAt(from);
    const length = lengthAt(to) - start;
    const bytesRead = length && (await file.read(buffer, 0, Math.min(length, BYTES_MAX), start)).bytesRead;
    // The last piece is empty, or the beginning of a line.
    const lines = buffer.toString('utf8', 0, bytesRead).split('\n').slice(0, -1);
    excerpts.push({ lines: lines.map(cleaned), share: bytesRead / length || 1 });
  }
  return excerpts;
}
