/** Reads the clients' operations behind the checkers' findings, which the timeline draws in red. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { orUndefined } from '../../basics/or_undefined.ts';
import { FINAL_READER, type MarkedOperation, type Operation } from '../../checkers/index.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';

export type { MarkedOperation };

/** The limit for the files of older runs. A run stores no more than this for each checker. */
const OLDER_MAX = 100_000;

/**
 * Returns the marked operations, earliest first: all of them up to 100,000 for each checker, and an even sample
 * beyond that. An operation that two checkers mark comes twice. An older run has its lost writes and messages, and
 * otherwise only the examples in `run.json`.
 */
export async function readMarkedOperations(record: RunRecord, runDirectory: string): Promise<MarkedOperation[]> {
  const { checkers } = record;
  if (checkers === undefined) return [];
  const stored = await readLines<MarkedOperation>(join(runDirectory, RUN_FILES.markedOperations));
  const marked = stored.length > 0 ? stored : await ofOlderRun(checkers, runDirectory);
  return marked.filter(isOfClient).sort((one, other) => one.operation.start - other.operation.start);
}

async function ofOlderRun(
  { model, durability, reads, linearizability }: NonNullable<RunRecord['checkers']>,
  runDirectory: string,
): Promise<MarkedOperation[]> {
  const listed = async (file: string, what: string) => {
    const operations = await readLines<Operation>(join(runDirectory, file));
    const step = Math.ceil(operations.length / OLDER_MAX);
    const reason = 'it was acknowledged, but is missing after the load';
    return operations.filter((_, index) => index % step === 0).map((operation) => ({ operation, what, reason }));
  };
  const lostWrites = await listed('lost-writes.ndjson', 'lost write');
  // The example of a counter is its last addition, which need not be the one that is lost.
  const lostExamples = lostWrites.length > 0 || model === 'counter' ? [] : (durability?.lost ?? []);
  return [
    ...lostWrites,
    ...(await listed('lost-messages.ndjson', 'lost message')),
    ...lostExamples.map(({ operation, reason }) => ({ operation, what: 'lost write', reason })),
    ...(reads?.impossible ?? []).map(({ operation, reason }) => ({ operation, what: 'impossible read', reason })),
    ...(linearizability?.violations ?? []).map(({ window, impossible, reason }) => ({
      operation: window[impossible]!,
      what: 'non-linearizable operation',
      reason,
    })),
  ];
}

/** A line of a file may hold anything. */
function isOfClient({ operation, what, reason }: Partial<MarkedOperation>): boolean {
  const hasWords = typeof what === 'string' && typeof reason === 'string';
  return hasWords && Number.isFinite(operation?.start) && operation?.process !== FINAL_READER;
}

/** Skips damaged lines. A missing file has none. */
async function readLines<Line>(file: string): Promise<Line[]> {
  const text = await readFile(file, 'utf8').catch(() => '');
  return text.split('\n').flatMap((line) => {
    const parsed = orUndefined(() => JSON.parse(line) as Line | null);
    return parsed == null ? [] : [parsed];
  });
}
