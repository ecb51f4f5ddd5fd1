/** Reads the spans of a run: those of the nodes from their file, those of k6 from between the lines of the history. */
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { RUN_FILES } from '../../model/record.ts';
import type { TraceSpan } from '../../model/traces.ts';

export async function eachSpan(
  runDirectory: string,
  take: (span: TraceSpan) => void,
  signal: AbortSignal,
): Promise<void> {
  const histories = await readdir(join(runDirectory, RUN_FILES.history)).catch(() => []);
  const files = histories.filter((name) => /^\d+\.ndjson$/.test(name)).map((name) => join(RUN_FILES.history, name));
  for (const file of [...files, RUN_FILES.spans]) {
    await using handle = await open(join(runDirectory, file)).catch(() => undefined);
    for await (const line of handle?.readLines({ autoClose: false }) ?? []) {
      signal.throwIfAborted();
      if (line.startsWith('{"spans":[{"trace":')) for (const span of spansIn(line)) take(span);
    }
  }
}

/** None in a line that was cut off when its writer was killed. */
function spansIn(line: string): TraceSpan[] {
  try {
    return (JSON.parse(line) as { spans: TraceSpan[] }).spans;
  } catch {
    return [];
  }
}
