/** Reads the trace spans of a run: the nodes' spans from their own file, and k6's from the history files. */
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

/** Parses the spans of one line. A line that was cut off when its writer was killed has none. */
function spansIn(line: string): TraceSpan[] {
  try {
    return (JSON.parse(line) as { spans: TraceSpan[] }).spans;
  } catch {
    return [];
  }
}
