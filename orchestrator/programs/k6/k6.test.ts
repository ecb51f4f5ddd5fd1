import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { GamedayError } from '../../model/error.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { ExitStatus } from '../process/exit_status.ts';
import { loadEnvironment } from './environment.ts';
import { K6 } from './k6.ts';

const log = join(temporaryFolder(), 'k6.log');
writeFileSync(log, 'line 3: no such thing\n');
const failureAfter = (status: ExitStatus) =>
  new K6({ exited: Promise.resolve(status) } as never, 0, log, {}).testFailure();

describe("k6's exit code", () => {
  test.each([
    [0, undefined],
    [99, 'threshold'],
    [110, 'marked'],
  ])('%d: the load ran, with the failure %p', (code, failure) =>
    expect(failureAfter({ code, signal: null })).resolves.toBe(failure),
  );

  test.each([1, 97, 104, 105, 107, 108, 109])('%d: k6 could not do its work', async (code) => {
    await expect(failureAfter({ code, signal: null })).rejects.toThrow(GamedayError);
    await expect(failureAfter({ code, signal: null })).rejects.toThrow(
      `k6 exited with code ${code}; the end of its log:\nline 3: no such thing`,
    );
  });

  test('a signal is neither', async () => {
    await expect(failureAfter({ code: null, signal: 'SIGKILL' })).rejects.toThrow('k6 was ended by SIGKILL');
  });
});

test('a load script is told everything in one document', () => {
  const scenario = {
    load: {
      script: 'kv/steady.ts',
      profile: 'steady',
      ratePerSecond: 150,
      durationMs: 60_000,
      deadlineMs: 5000,
      history: true,
    },
    objectives: { write_p99: { unit: 'seconds', value: 0.05 } },
    faults: [],
  } as unknown as Scenario;
  const environment = loadEnvironment({
    runId: 'r',
    segment: 0,
    seed: 7,
    scenario,
    targets: ['http://127.0.0.1:1'],
    prometheusUrl: 'http://127.0.0.1:9',
  });
  expect(JSON.parse(environment.GAMEDAY_LOAD!)).toEqual({
    runId: 'r',
    segment: 0,
    seed: 7,
    targets: ['http://127.0.0.1:1'],
    profile: 'steady',
    ratePerSecond: 150,
    durationSeconds: 60,
    deadlineSeconds: 5,
    faultsPlanned: false,
    history: true,
    objectives: { write_p99: { unit: 'seconds', value: 0.05 } },
  });
  expect(environment.K6_PROMETHEUS_RW_SERVER_URL).toBe('http://127.0.0.1:9/api/v1/write');
});

test('a counted load is told its count, and its pauses in seconds', () => {
  const closed = { count: 100, concurrency: 50, burst: { size: 50, pauseMs: 500 } };
  const load = { script: 'kv/burst.ts', profile: 'count', ratePerSecond: 0, durationMs: 0, deadlineMs: 5000, closed };
  const scenario = { load: { ...load, readShare: 0.2, history: false }, objectives: {}, faults: [] };
  const environment = loadEnvironment({
    runId: 'r',
    segment: 0,
    seed: 7,
    scenario: scenario as unknown as Scenario,
    targets: ['http://127.0.0.1:1'],
    prometheusUrl: 'http://127.0.0.1:9',
  });
  expect(JSON.parse(environment.GAMEDAY_LOAD!)).toMatchObject({
    closed: { count: 100, concurrency: 50, burst: { size: 50, pauseSeconds: 0.5 } },
    readShare: 0.2,
    history: false,
    durationSeconds: 0,
  });
});
