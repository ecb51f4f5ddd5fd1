import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { BenchSettings } from '../../orchestrator/model/benchmark.ts';
import { readRegistry } from '../../orchestrator/programs/process/registry.ts';

/** Returns the context for a benchmark in a test. Disposing of it deletes its directory. */
export function testContext(settings: BenchSettings, signal = new AbortController().signal) {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-bench-'));
  return {
    root: resolve(import.meta.dirname, '../..'),
    directory,
    runId: 'bench-test',
    onProgress: () => {},
    signal,
    settings,
    /** Returns the names of the processes that the benchmark has started and not ended. */
    running: () => readRegistry(join(directory, 'processes.json'))?.processes.map(({ name }) => name) ?? [],
    [Symbol.dispose]: () => rmSync(directory, { recursive: true, force: true }),
  };
}
