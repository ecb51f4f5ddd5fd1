// @needs time

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { readRegistry } from '../orchestrator/programs/process/registry.ts';
import { counter } from './counter.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-bench-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

test('one short pair: plausible figures, a node that refuses nothing under load, nothing left running', async () => {
  const only = ['http_increments_per_second', 'durable_increments_per_second', 'convergence_p99_seconds'];
  const { metrics, notes } = await counter.run({
    root: resolve(import.meta.dirname, '..'),
    directory,
    runId: 'bench-test',
    onProgress: () => {},
    signal: new AbortController().signal,
    settings: { only, pairs: 1, seconds: 2 },
  });
  const found = Object.fromEntries(metrics.map((metric) => [metric.name, metric]));
  expect(Object.keys(found)).toEqual(expect.arrayContaining(only));
  // It fails when a single increment is refused. Nothing on this machine is as slow as 50 a second, or as fast as a bare loopback.
  expect(found.http_increments_per_second!.value).toBeGreaterThan(50);
  expect(found.http_increments_per_second!.value).toBeLessThan(200_000);
  const { value, peer_value, ratio } = found.durable_increments_per_second!;
  // Deltas hold many increments, and JetStream's counters one.
  expect(value).toBeGreaterThan(peer_value!);
  expect(ratio).toBeCloseTo(value / peer_value!);
  expect(found.convergence_p99_seconds!.value).toBeGreaterThan(0);
  expect(notes).toContainEqual(
    expect.stringMatching(/^target (met|MISSED): convergence_p99_seconds, value below 0.005: /),
  );
  expect(readRegistry(join(directory, 'processes.json'))?.processes ?? []).toEqual([]);
});
