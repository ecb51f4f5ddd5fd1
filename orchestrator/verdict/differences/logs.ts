/** Turns the logs of the members into signals: the number of lines of each pattern, for each group. */

import { join } from 'node:path';
import { mask } from '../../../basics/secrets/mask.ts';
import { readExcerpts } from '../../inputs/logs/excerpts.ts';
import { isAccessLine, isAlarming, isMasked, isSerious, LogPatterns, WORD } from '../../inputs/logs/patterns.ts';
import { readableLine } from '../../inputs/logs/readable.ts';
import { RUN_FILES } from '../../model/record.ts';
import { shown } from '../../model/requests/names.ts';
import { groupOf } from './groups.ts';
import { type Cells, type Signal, summed } from './signal.ts';

/** A line of a stack trace or of a printed object. The line before it says what happened. */
const CONTINUATION = /^(\s|Traceback |[\])}]|\P{L}*$)/u;

/** A level below that of an error: in capitals, as the first word, as a field, or as the letter of glog or MongoDB. */
const MILD = /\b(WARN(ING)?|WRN|INFO|INF|NOTICE|DEBUG|DBG|TRACE)\b|^[WI]\d{4} |\bs=[IWD]\d?\b/;
const MILD_WORD = /(^\W*|\b(level|lvl|severity)=\W?|\[)(warn|info|notice|debug|trace)/i;
/** A prefix that only says that the line is routine, such as `[INFO/Worker-1]`. */
const ROUTINE_PREFIX = /^\[(INFO|DEBUG)\b[^\]]*\] +(?=\S)/i;
/** A count of nothing, such as `0 failed` or `skipped=0`. */
const NONE = /\b0 [a-z]+|\b\w+[=:] ?0(?![\w.])/gi;

export async function logSignals(runDirectory: string, cells: Cells): Promise<Signal[]> {
  const spans = cells.edges.slice(1).map((to, cell) => ({ from: cells.edges[cell]!, to }));
  const patterns = new LogPatterns();
  const found: { id: number; owner: string; line: string; values: number[]; isEstimate: boolean }[] = [];
  for await (const { member, excerpts } of readExcerpts(join(runDirectory, RUN_FILES.logs), spans)) {
    const isEstimate = excerpts.some(({ share }) => share < 1);
    const own = new Map<number, (typeof found)[number]>();
    for (const [cell, { lines, share }] of excerpts.entries())
      for (const line of lines) {
        const readable = readableLine(line);
        if (CONTINUATION.test(readable)) continue;
        const id = patterns.add(readable);
        if (!own.has(id)) own.set(id, { id, owner: groupOf(member), line, values: spans.map(() => 0), isEstimate });
        own.get(id)!.values[cell]! += 1 / share;
        own.get(id)!.line = line;
      }
    found.push(...own.values());
  }
  const counted = new Map<Signal, string>();
  for (const { id, line, ...rest } of found)
    counted.set({ source: 'log', unit: 'count/s', title: line, ...rest }, `${rest.owner} ${patterns.resolve(id)}`);
  return summed(counted.keys(), (signal) => counted.get(signal)!).flatMap(described);
}

/** Adds what the line in the title says. The last line of a pattern stands for all. */
function described(signal: Signal): Signal[] {
  const line = readableLine(mask(signal.title, 'message'));
  const words = line.match(WORD)?.filter((word) => !isMasked(word)) ?? [];
  if (words.length === 0) return [];
  const news = line.replace(NONE, '');
  const isError = isAlarming(news);
  const isFailure = isSerious(news) && !MILD.test(line) && !MILD_WORD.test(line);
  const quote = `"${shown(line.replace(ROUTINE_PREFIX, ''))}"`;
  // Lines that differ only in their last word may name the server that does the work.
  const family = words.slice(0, -1).join(' ') || line;
  return [{ ...signal, title: `lines ${quote}`, quote, family, isError, isFailure, isAccess: isAccessLine(line) }];
}
