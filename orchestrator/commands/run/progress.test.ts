import { describe, expect, test } from '@jest/globals';
import type { Firing } from '../../model/firing.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { createTerminal } from '../cli/terminal.ts';
import { RunProgress } from './progress.ts';

function setUp(isTTY: boolean, environment: Record<string, string> = {}, row?: { place: string; isBrief: boolean }) {
  const written: string[] = [];
  const stream = { isTTY, columns: 100, write: (text: string) => written.push(text) };
  const time = { now: 0 };
  const progress = new RunProgress(createTerminal(stream, stream, environment), () => time.now, row);
  progress.show({
    type: 'created',
    directory: '/runs/1',
    record: { scenario: { id: 'kv-x', title: 'A title', load: {} } } as unknown as RunRecord,
  });
  return { progress, time, text: () => written.join('') };
}

const outcome: FaultRecord = { name: 'dies', kind: 'kill', target: 'leader', node: 2, injectedAt: 25_000 };

/** What every run goes through. */
function play({ progress, time }: ReturnType<typeof setUp>): void {
  time.now = 2000;
  progress.show({ type: 'nodes', ready: 1, total: 3 });
  progress.show({ type: 'nodes', ready: 3, total: 3 });
  progress.show({ type: 'phase', phase: 'loading', expectedMs: 60_000 });
  for (let elapsedMs = 1000; elapsedMs <= 25_000; elapsedMs += 1000) {
    progress.show({
      type: 'load',
      elapsedMs,
      totalMs: 60_000,
      operations: elapsedMs / 10,
      failed: elapsedMs > 15_000 ? 7 : 0,
      ratePerSecond: 99.6,
    });
  }
  time.now = 27_000;
  progress.show({ type: 'fault', step: 'injected', outcome, loadStartedAt: 2000 });
  progress.show({
    type: 'fault',
    step: 'service-recovered',
    outcome: { ...outcome, impact: { outages: [{ from: 25_000, to: 25_600 }], failed: 0, counted: 'operations' } },
    loadStartedAt: 2000,
  });
  progress.show({ type: 'phase', phase: 'settling', expectedMs: 8000 });
  progress.end();
}

describe('without a terminal', () => {
  test('plain lines, and few of them while the load runs', () => {
    const run = setUp(false);
    play(run);
    expect(run.text()).toBe(`kv-x  A title
cluster    3 of 3 nodes ready (2.0 s)
load       running for 1m (2.0 s)
load       0:10 of 1:00  1000 operations, 100/s
load       0:20 of 1:00  2000 operations, 100/s, 7 failed
fault      0:25 dies: kill leader (node 2)
fault      0:25 dies: the outage ended after 600ms
settle     waiting 8s for the last metrics and checks
`);
  });
});

test('while a tool is built, what the run will do is told once', () => {
  const { progress, text } = setUp(false);
  const scenario = {
    id: 'kv-x',
    title: 'A title',
    nodes: 3,
    criteria: [{}, {}],
    load: { ratePerSecond: 150, durationMs: 60_000 },
    faults: [{ atMs: 22_000, kind: 'kill', target: 'leader', healAfterMs: 8000 }],
  };
  progress.show({ type: 'created', directory: '/runs/1', record: { scenario } as unknown as RunRecord });
  for (const label of ['k6', 'prometheus']) {
    progress.show({ type: 'tool', progress: { label, step: 'explaining', detail: 'it is built from source' } });
  }
  progress.end();
  expect(text().split('\n').slice(2)).toEqual([
    'next       k6 sends 150 operations/s to 3 nodes for 1m',
    'next       22s into the load: kill leader, healed after 8s',
    'next       2 criteria decide whether the run passes',
    'k6: it is built from source',
    'prometheus: it is built from source',
    '',
  ]);
});

describe('alerts', () => {
  const allowed: Firing = {
    alert: 'Lagging',
    severity: 'warning',
    from: 14_000,
    last: 14_000,
    nodes: ['1'],
    summary: 'A node\n  lags.\u001b]0;title\u0007',
    description: '',
    expectation: { kind: 'allowed', because: 'it may fire during dies' },
  };
  const forbidden: Firing = {
    ...allowed,
    forbiddenAt: 42_000,
    expectation: { kind: 'forbidden', because: 'it must stay silent outside faults' },
  };

  function playAlerts(isTTY: boolean): string {
    const { progress, text } = setUp(isTTY);
    progress.show({ type: 'alert', step: 'fired', firing: allowed, loadStartedAt: 2000 });
    progress.show({ type: 'alert', step: 'forbidden', firing: forbidden, loadStartedAt: 2000 });
    progress.show({
      type: 'alert',
      step: 'resolved',
      firing: { ...forbidden, resolvedAt: 50_000 },
      loadStartedAt: 2000,
    });
    return text();
  }

  test('a log says when one fires, becomes forbidden and resolves, and shows control characters as text', () => {
    expect(playAlerts(false).split('\n').slice(1)).toEqual([
      'alert      0:12 Lagging (node 1) fires, allowed: it may fire during dies',
      'alert      0:40 Lagging (node 1) still fires, FORBIDDEN: it must stay silent outside faults',
      '           A node lags.\\u001b]0;title\\u0007',
      'alert      0:48 Lagging (node 1) is resolved after 36s',
      '',
    ]);
  });

  test('on a terminal only the forbidden one is red', () => {
    const red = playAlerts(true)
      .split('\n')
      .filter((line) => line.includes('\u001b[31m'));
    expect(red).toEqual([expect.stringContaining('FORBIDDEN')]);
  });
});

describe('on a terminal', () => {
  test('one live line that the next one replaces', () => {
    const run = setUp(true);
    play(run);
    expect(run.text()).toContain('0:25 of 1:00  2500 operations, 100/s');
    expect(run.text().split('0:24 of 1:00')[1]).toContain('failed\r\u001b[2K');
    expect(run.text().at(-1)).toBe('\n');
  });

  test('in colour, unless NO_COLOR is set', () => {
    const coloured = setUp(true);
    play(coloured);
    expect(coloured.text()).toContain('\u001b[33m');
    const plain = setUp(true, { NO_COLOR: '1' });
    play(plain);
    expect(plain.text().replaceAll('\u001b[2K', '')).not.toContain('\u001b');
  });
});

describe('a row of many', () => {
  function playRow(isTTY: boolean, isBrief = true) {
    const run = setUp(isTTY, { NO_COLOR: '1' }, { place: '2 of 4', isBrief });
    run.progress.show({ type: 'tool', progress: { label: 'k6', step: 'ready', detail: '1.2.3 (cache)' } });
    run.progress.show({ type: 'live', url: 'http://127.0.0.1:1/' });
    run.progress.show({ type: 'warning', message: 'the disk is slow' });
    play(run);
    return run.text();
  }

  test('is one line in a file, and its warnings', () => {
    expect(playRow(false)).toBe('2 of 4  kv-x  A title\nwarning    the disk is slow\n');
  });

  test('is one live line on a terminal, with the address of the live page', () => {
    const text = playRow(true);
    expect(text.split('\n')).toEqual([expect.stringContaining('the disk is slow'), expect.any(String)]);
    expect(text).toContain('2 of 4  kv-x  fault 0:25 dies: kill leader (node 2)  http://127.0.0.1:1/');
  });

  test('has all its lines with --verbose', () => {
    expect(playRow(false, false)).toContain('cluster    3 of 3 nodes ready');
  });
});

test('in a log, judging that takes long has a line every ten seconds', () => {
  const { progress, time, text } = setUp(false);
  progress.show({ type: 'phase', phase: 'judging', expectedMs: 0 });
  for (time.now = 3000; time.now < 30_000; time.now += 3000)
    progress.show({ type: 'judging', what: `judging criteria: ${time.now / 1000} of 500` });
  expect(text().match(/\d+ of 500/g)).toEqual(['12 of 500', '24 of 500']);
});
