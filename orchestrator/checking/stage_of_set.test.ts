import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { createMetrics } from '../../basics/metrics.ts';
import { convergence as checker } from '../inputs/checkers/replicas.ts';
import type { RunRecord } from '../model/record.ts';
import { entriesAtBridge } from '../programs/bridge_api.ts';
import { readMarkedOperations } from '../report/marked_operations.ts';
import { findingText } from '../verdict/finding_text.ts';
import { noteEarlierKeys } from './earlier_keys.ts';
import { createCheckerMetrics } from './metrics.ts';
import { type CheckersStageOptions, runCheckers } from './stage.ts';
import { recheckHistory } from './stored_history.ts';
import { type FakeNode, fakeBridge } from './testing/fake_bridge.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'set-'));
  mkdirSync(join(directory, 'history'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const { signal } = new AbortController();
const keys = (count: number) => Array.from({ length: count }, (_, number) => `k${number}`);
const first = (count: number) => Object.fromEntries(keys(count).map((key) => [key, `value-${key}`]));

interface Play {
  readonly acknowledged?: number;
  readonly operations?: number;
  readonly before?: FakeNode['entries'];
  readonly leader: FakeNode['entries'];
  /** What differs at the follower, which otherwise holds every write. */
  readonly follower?: Partial<FakeNode>;
  readonly options?: Partial<CheckersStageOptions>;
}

/** Checks a load whose writes are all at the follower, node 0. */
async function play({ acknowledged = 50, operations = acknowledged, before = {}, leader, follower, options }: Play) {
  const nodes = ['replica', 'leader'].map((role): FakeNode => ({ role, entries: before }));
  using bridge = await fakeBridge(nodes);
  const earlierProblem = await noteEarlierKeys(directory, bridge.urls, signal);
  nodes[0]!.entries = first(acknowledged);
  nodes[1]!.entries = leader;
  Object.assign(nodes[0]!, follower);
  nodes[1]!.state = follower?.state && { appliedIndex: 9, hash: 'x' };
  const write = { process: 1, operation: 'create', outcome: 'ok', node: 0 };
  const writes = keys(acknowledged).map((key, at) => ({ ...write, key, value: `value-${key}`, start: at, end: at }));
  const lines = [{ header: { version: 1 } }, ...writes].map((line) => `${JSON.stringify(line)}\n`);
  writeFileSync(join(directory, 'history/0.ndjson'), lines.join(''));
  const counts = {
    iterations_begun: { count: operations },
    iterations_ended: { count: operations },
    operations_succeeded: { count: acknowledged },
    history_lines: { count: lines.length },
  };
  writeFileSync(join(directory, 'k6-summary.json'), JSON.stringify({ metrics: counts }));
  const metrics = createMetrics({ info: { system: 'gameday', node: 'o', version: '1' }, runtime: false });
  const checkers = await runCheckers({
    checkers: { model: 'set', readAll: entriesAtBridge },
    workload: 'set',
    nodes: bridge.urls.map((bridgeUrl, index) => ({
      index,
      url: '',
      bridgeUrl,
      isReady: async () => true,
      hasRole: async () => index === 1,
    })),
    runDirectory: directory,
    runId: 'r',
    historyFiles: ['history/0.ndjson'],
    summaryFiles: ['k6-summary.json'],
    clockSteps: [],
    metrics: createCheckerMetrics(metrics, []),
    ranBefore: false,
    equalWithinMs: 0,
    signal,
    onProgress: () => {},
    ...options,
  });
  return { ...checkers, earlierProblem };
}

test.each([20, 0])('a leader with %d of 50 writes: every lost one is in the file, and recheck agrees', async (kept) => {
  const checkers = await play({ leader: first(kept) });
  expect(Object.keys(checkers.problems)).toEqual(['convergence']);
  expect(checkers.durability).toMatchObject({ lostWrites: 50 - kept, writes: 50, isExact: true });
  const lost = readFileSync(join(directory, 'lost-writes.ndjson'), 'utf8').trim().split('\n');
  expect(lost.map((line) => JSON.parse(line).key)).toEqual(keys(50).slice(kept));
  const again = await recheckHistory(directory, { checkers } as unknown as RunRecord, signal);
  expect(again.at(-1)?.text).toBe(
    `checked 50 stored operations again: ${50 - kept} acknowledged writes lost, as recorded`,
  );
});

test('a loss counts even if its operations cannot be stored', async () => {
  mkdirSync(join(directory, 'lost-writes.ndjson'));
  const said: string[] = [];
  const { durability } = await play({ leader: first(20), options: { onProgress: (text) => said.push(text) } });
  expect(durability?.lostWrites).toBe(30);
  expect(said.join()).toContain('could not store');
});

test('an entry that nobody wrote is wrong, unless it was there before the load', async () => {
  const { reads, durability } = await play({ before: { old: '1' }, leader: { ...first(50), old: '1', ghost: '2' } });
  expect(reads?.impossible.map(({ operation }) => operation.key)).toEqual(['ghost']);
  expect(durability?.durable).toBe(true);
});

test('if nothing could be read before the load, only the entries of the load are judged', async () => {
  const { reads, earlierProblem } = await play({ before: null, leader: { ...first(50), old: '1', k1: 'wrong' } });
  expect(earlierProblem).toBe('LOADING');
  expect(reads?.impossible.map(({ operation }) => operation.key)).toEqual(['k1']);
});

test.each([
  [{ acknowledged: 19, leader: first(19) }, 'only 19 writes were acknowledged, and a pass needs 20'],
  [{ operations: 2000, leader: first(50) }, 'only 50 writes were acknowledged, and a pass needs 100'],
  [{ leader: null }, 'the final state could not be read: node 1 could not be read (LOADING)'],
])('there is no result, case %#', async (load, problem) => {
  const { durability, problems } = await play(load);
  expect(durability).toBeNull();
  expect(problems.durability).toContain(problem);
});

test('a loss counts however few writes were acknowledged', async () => {
  expect((await play({ acknowledged: 3, leader: first(2) })).durability?.lostWrites).toBe(1);
});

describe('the follower', () => {
  const waiting = { leader: first(50), options: { equalWithinMs: 1 } };

  test('holds the same', async () => {
    const { convergence } = await play({ leader: first(50) });
    expect(convergence).toMatchObject({ converged: true, reason: '2 replicas hold the same 50 entries' });
  });

  test('lacks writes for good, which the leader has', async () => {
    const { durability, convergence } = await play({ ...waiting, follower: { entries: first(48) } });
    expect(durability?.durable).toBe(true);
    expect(convergence).toMatchObject({ converged: false, odd: [0], differentEntries: 2 });
    expect(convergence?.reason).toMatch(/^node 0 differs from node 1 \(the leader\) in 2 entries; /);
  });

  test('has other entries at the same index', async () => {
    const follower = { entries: first(48), state: { appliedIndex: 9, hash: 'x' } };
    const { convergence } = await play({ ...waiting, follower });
    expect(convergence).toMatchObject({ converged: false, hasDiverged: true, differentEntries: 2 });
  });

  test('has the same entries, and another hash at the same index', async () => {
    const { convergence } = await play({ leader: first(50), follower: { state: { appliedIndex: 9, hash: 'y' } } });
    expect(convergence).toMatchObject({ converged: false, hasDiverged: true });
    expect(convergence?.reason).toContain('at index 9 (node 0 y, node 1 x)');
  });

  test.each<[Partial<Play>, string]>([
    [{ follower: { entries: null } }, 'only one node could be read'],
    [
      { follower: { entries: {} }, options: { claims: { convergesWithinSeconds: 'never' } } },
      'the replicas differ, but the manifest does not claim that they converge',
    ],
  ])('is not judged, case %#', async (change, problem) => {
    const { convergence, problems } = await play({ leader: first(50), ...change });
    expect([convergence, problems.convergence]).toEqual([null, problem]);
  });
});

test('the writes that a replica lacks are dated and marked', async () => {
  const checkers = await play({ leader: first(50), follower: { entries: first(14) }, options: { equalWithinMs: 100 } });
  const cut = { name: 'cut', from: 0, to: 1000 };
  expect(findingText(checker.finding(checkers.convergence!)!, [cut], { from: -8000, to: -8000 })).toMatch(
    /in 36 entries; .*; node 0 is missing 36 writes, acknowledged at \+8 s during the fault "cut"/,
  );
  const marked = await readMarkedOperations({ checkers } as unknown as RunRecord, directory);
  expect(marked.map(({ operation }) => operation.key)).toEqual(keys(50).slice(14));
});

test('an older run has the marks of its list of lost writes, or else of its examples', async () => {
  const record = { checkers: await play({ leader: first(5) }) } as unknown as RunRecord;
  for (const file of ['marked-operations.ndjson', 'lost-writes.ndjson']) {
    expect(await readMarkedOperations(record, directory)).toHaveLength(45);
    rmSync(join(directory, file));
  }
  expect(await readMarkedOperations(record, directory)).toHaveLength(20);
});
