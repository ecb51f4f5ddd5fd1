/** Reads all logs of a run once: for the page, and for the clues. */

import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { readLogMarks } from '../../files/log_marks.ts';
import { type LogSource, listLogs, readLogLines } from '../../inputs/logs/lines.ts';
import type { Clue } from '../../model/clues.ts';
import { memberLabels } from '../../model/members.ts';
import { RUN_FILES, type RunRecord, struckMembers } from '../../model/record.ts';
import type { Span } from '../../model/verdict.ts';
import type { LogData, LogRow } from '../../print/timeline/data.ts';
import { loadStart, runEnd } from '../input.ts';
import { memberNames } from '../timeline/member_lanes.ts';
import { Packer } from '../timeline/packer.ts';
import { rankClues } from './clues.ts';
import type { FailureTimes } from './failure_times.ts';
import { Novelty } from './novelty.ts';
import { ProbeErrors } from './probe_errors.ts';
import { suspicionOf } from './suspects.ts';

/** The compressed logs that a page holds. That is about 150 MB of ordinary text. */
const PACKED_BYTES_MAX = 20_000_000;
/** This many batches are read even after an abort, since that takes only a moment. */
const ALWAYS_READ = 50;

export interface RunLogs {
  readonly data: LogData;
  readonly packs: readonly (string | null)[];
  /** Undefined if none were looked for, or if none were found in logs that are incomplete. */
  readonly clues: readonly Clue[] | undefined;
}

/** Never rejects: a log that cannot be read to its end has a `problem`. */
export async function collectLogs(
  record: RunRecord,
  runDirectory: string,
  times: FailureTimes | null,
  signal?: AbortSignal,
): Promise<RunLogs> {
  const directory = join(runDirectory, RUN_FILES.logs);
  const marks = readLogMarks(directory);
  const origin = loadStart(record);
  const stopsAt = record.phases.find(({ name }) => name === 'stopping')?.from;
  const novelty = times !== null && marks.size > 0 ? new Novelty(times) : undefined;
  const packer = new Packer(PACKED_BYTES_MAX, record, times);
  const lastMarks = [...marks.values()].map((own) => own.at(-1)![0]);
  const endsAt = stopsAt ?? Math.max(runEnd(record), ...lastMarks) + 1;
  const probeErrors = new ProbeErrors();
  const logs = [];
  let batches = 0;
  for (const source of listLogs(directory).map((each) => withMember(each, record))) {
    const stops = orderedStops(record, source);
    const packs = [];
    let problem: string | undefined;
    try {
      for await (const lines of readLogLines(join(directory, source.file), marks.get(source.file) ?? [])) {
        batches += 1;
        if (batches > ALWAYS_READ) signal?.throwIfAborted();
        if (source.name === 'driver') for (const { text } of lines) probeErrors.add(text);
        let hasNews = false;
        const rows = lines.map((line): LogRow => {
          const seen = novelty?.add(source, line.at < endsAt ? line : { ...line, at: Number.POSITIVE_INFINITY }, stops);
          hasNews ||= seen?.isFirst ?? false;
          return [Math.min(line.at, endsAt) - origin, line.number, seen?.id ?? -1, line.text];
        });
        if (rows.length > 0) packs.push(packer.add(rows, hasNews));
      }
    } catch (error) {
      problem = signal?.aborted ? 'the run was interrupted' : messageOf(error);
    }
    if (packs.length > 0 || problem !== undefined) logs.push({ source, packs, problem });
  }
  const suspicions = new Map(logs.map(({ source }) => [source, suspicionOf(source, record)]));
  const found = novelty?.finish((source) => suspicions.get(source));
  const sources = logs.map(({ source, packs, problem }) => ({
    name: source.name,
    file: `${RUN_FILES.logs}/${source.file}`,
    newPatterns: found?.ids.get(source) ?? [],
    packs,
    problem,
  }));
  const ending =
    marks.size > 0 && stopsAt !== undefined ? 'Gameday stops the system' : 'The run has no times for the lines below';
  const news = found?.lines.filter(({ line }) => !probeErrors.explains(line.text));
  const clues = news && rankClues(news, times!);
  const isWhole = logs.length > 0 && logs.every(({ problem }) => problem === undefined);
  return {
    data: { sources, end: { at: endsAt - origin, text: ending } },
    packs: packer.texts,
    clues: isWhole || clues?.length ? clues : undefined,
  };
}

/** Says which member of the record has written the log, and calls it as people do. */
function withMember(source: LogSource, record: RunRecord): LogSource {
  if (source.member === undefined) return source;
  const names = memberNames(record);
  const ofFile = record.members?.findIndex(({ log }) => log === `${RUN_FILES.logs}/${source.file}`) ?? -1;
  const position = ofFile >= 0 ? ofFile : names.indexOf(source.member);
  if (position < 0) return source;
  // The name of a sidecar ends with that of its node.
  const name = source.name.slice(0, -source.member.length) + memberLabels(record)[position];
  return { ...source, member: names[position], name };
}

/** The times in which a fault shut the log's writer down gracefully. */
function orderedStops(record: RunRecord, { member }: LogSource): Span[] {
  const position = memberNames(record).indexOf(member ?? '');
  return record.faults.flatMap((fault) => {
    const { kind, injectedAt, healedAt = runEnd(record) } = fault;
    const isStop = ['restart', 'upgrade', 'failover'].includes(kind) && struckMembers(fault).includes(position);
    return isStop && injectedAt !== undefined ? [{ from: injectedAt, to: healedAt }] : [];
  });
}
