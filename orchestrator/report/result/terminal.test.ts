import { expect, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import type { Result } from '../../model/verdict.ts';
import type { Figures } from '../figures.ts';
import { suiteResult } from '../overview.ts';
import { syntheticDifference, withDifferences } from '../testdata/differences.ts';
import { interruptedRecord, syntheticRecord, withVerdict } from '../testdata/synthetic.ts';
import { resultOf, screenOf } from '../testing/printed.ts';
import { stepsOf } from './setup.ts';

interface EndedRun {
  readonly record: RunRecord;
  readonly figures: Figures | null;
}

const figures: Figures = {
  counted: 'operations',
  total: 1796,
  failed: 242,
  servedPerSecond: 103.6,
  availability: 1554 / 1796,
  latency: { p50: 0.0031, p95: 0.42, p99: 0.9, max: 1.25 },
  writeLatency: null,
  readLatency: null,
  source: '',
};

function ended(result: Result, reasons: readonly string[], id = 'kill'): EndedRun {
  const whole = syntheticRecord(result);
  const record: RunRecord = {
    ...whole,
    id: `run-${id}`,
    scenario: { ...whole.scenario, id },
    repeat: `gameday run ${id} --seed 42`,
    verdict: withVerdict(whole, { reasons }).verdict,
  };
  return { record, figures };
}

const linesOf = (run: EndedRun, width: number) => screenOf(resultOf(run), width).split('\n');

test('a run ends with its figures, its fault, the verdict with its reasons, and what to do next', () => {
  const reason = 'WriteLatencyHigh: fired for 2 s (+11.6 s to +13.6 s) with no fault active; highest value 52 ms';
  expect(linesOf(ended('fail', [reason]), 80).slice(-15)).toEqual([
    'throughput    104/s served',
    'latency       p50 3.1 ms   p95 420 ms   p99 900 ms   max 1.25 s',
    'availability  86.52 % (242 of 1,796 operations failed)',
    expect.stringMatching(/^fault {9}\+0:25 – \+0:\d\d {2}leader-kill: kill leader \(node 0\)$/),
    'recovery      a probe succeeded after 1.2 s; all nodes ready 1.4 s after the',
    '              heal',
    '',
    '✘ FAIL  WriteLatencyHigh: fired for 2 s (+11.6 s to +13.6 s) with no fault',
    '        active; highest value 52 ms',
    '  Clients  242 of 1,796 operations failed.',
    expect.stringMatching(/^ {2}kill: \d+ pass, 1 fail/),
    '',
    'open    gameday open run-kill',
    'send    gameday report run-kill --bundle finding.zip',
    'repeat  gameday run kill --seed 42',
  ]);
});

test('one cause that leaves many alerts inconclusive is given once', () => {
  const reason = 'no scrape of the orchestrator from +1 s to +4 s';
  const alerts = ['A', 'B', 'C', 'D', 'E'];
  const run = ended('inconclusive', [...alerts.map((alert) => `${alert}: ${reason}`), 'k6 ended early']);
  const verdict = run.record.verdict!;
  const criteria = alerts.map((alert) => ({ ...verdict.criteria[0]!, alert, reason, result: 'inconclusive' as const }));
  const lines = linesOf({ ...run, record: { ...run.record, verdict: { ...verdict, criteria } } }, 100);
  expect(lines.filter((line) => /no scrape|ended early/.test(line))).toEqual([
    `? INCONCLUSIVE  A and 4 more alerts: ${reason}`,
    '  k6 ended early',
  ]);
});

test.each([80, Infinity])('with many reasons the gravest stays on the last screen, and none is lost: %d', (width) => {
  const reasons = Array.from({ length: 30 }, (_, place) => `Alert${place}: ${'fired '.repeat(20).trim()}`);
  const lines = linesOf(ended('fail', reasons), width);
  const screen = lines.slice(-23).join('\n');
  for (const text of ['throughput', '✘ FAIL', 'Alert0:', '27 more findings', 'repeat']) expect(screen).toContain(text);
  expect(lines.filter((line) => /^( |✘ FAIL ) Alert/.test(line))).toHaveLength(30);
});

test('five differences are shown, without details and without what a reason says, and the verdict stays on the screen', () => {
  const texts = Array.from({ length: 7 }, (_, place) => `api-${place}: ${'memory grows '.repeat(12).trim()}`);
  const run = ended('fail', [`not recovered: ${texts[1]}`]);
  const differences = [
    syntheticDifference({ text: 'db: a detail', isDetail: true }),
    ...texts.map((text) => syntheticDifference({ text })),
  ];
  const lines = linesOf({ ...run, record: withDifferences(run.record, differences) }, 80);
  const block = lines.slice(
    lines.indexOf('what changed'),
    lines.findIndex((line) => line.startsWith('✘ FAIL')),
  );
  const subjects = block.flatMap((line) => /^ {2}([\w-]+): /.exec(line)?.[1] ?? []);
  expect(subjects).toEqual(['api-0', 'api-2', 'api-3', 'api-4']);
  expect(lines.slice(-23).join('\n')).toContain('✘ FAIL');
});

test('a run with details alone has no block of differences', () => {
  const run = ended('pass', []);
  const record = withDifferences(run.record, [syntheticDifference({ isDetail: true })]);
  expect(linesOf({ ...run, record }, 80)).toEqual(linesOf(run, 80));
});

test('a downloaded folder is opened by its path', () => {
  expect(stepsOf(ended('pass', []).record, 'gameday', 'my downloads/run')[0]!.command).toBe(
    "gameday open 'my downloads/run'",
  );
});

test('a file has each reason as one line, whatever its labels hold', () => {
  const long = 'waited '.repeat(40).trim();
  expect(linesOf(ended('fail', [`${long}\n✔ PASS`]), Infinity)).toContain(`✘ FAIL  ${long} ✔ PASS`);
});

test('a run without a verdict says why, and makes up no figures', () => {
  const text = screenOf(resultOf({ record: interruptedRecord() }));
  expect(text).toMatch(/interrupted by SIG\w+: no verdict$/m);
  expect(text).not.toContain('throughput');
});

test('one failure in a million is not 100 %, and what k6 did not measure is left out', () => {
  const rows = (change: Partial<Figures>) =>
    linesOf({ ...ended('pass', []), figures: { ...figures, ...change } }, 100).filter((line) =>
      /^(throughput|latency|availability) /.test(line),
    );
  expect(rows({ total: 1e6, failed: 1 })[2]).toBe('availability  99.99 % (1 of 1,000,000 operations failed)');
  expect(rows({ counted: 'requests', total: 7, failed: 0 })[2]).toBe('availability  100 % (0 of 7 requests failed)');
  const withoutP99 = { latency: { ...figures.latency!, p99: Number.NaN } };
  expect(rows(withoutP99)[1]).toBe('latency       p50 3.1 ms   p95 420 ms   max 1.25 s');
  expect(rows({ counted: 'iterations', failed: null, latency: null })).toEqual([
    'throughput  104/s (1,796 iterations)',
  ]);
});

test('several runs end with a table, and with the first reason of each that did not pass, failures last', () => {
  const runs = [
    ended('fail', ['Lost: 3 writes are lost', 'Slow: fired'], 'kill'),
    { ...ended('inconclusive', ['the load did not run'], 'pause'), figures: null },
    ended('pass', [], 'smoke'),
  ];
  const suite = suiteResult(runs.map(resultOf));
  expect(screenOf(suite, 80)).toBe(`result          scenario  served  p50     p95     availability
✘ fail          kill      104/s   3.1 ms  420 ms  86.52 %
? inconclusive  pause     –       –       –       –
✔ pass          smoke     104/s   3.1 ms  420 ms  86.52 %

? INCONCLUSIVE  pause
The load did not run
open    gameday open run-pause
repeat  gameday run pause --seed 42

✘ FAIL  kill
Lost: 3 writes are lost
Clients  242 of 1,796 operations failed.
open    gameday open run-kill
repeat  gameday run kill --seed 42

✘ FAIL  3 runs: 1 pass, 1 fail, 1 inconclusive`);
});

test('a run that fails by a threshold alone says so, and has no empty table', () => {
  const run = ended('fail', ['k6 crossed the threshold `rate<0.01` on http_req_failed: 5 % of the requests failed']);
  const record = { ...run.record, verdict: { ...run.record.verdict!, criteria: [] } };
  const text = screenOf(resultOf({ ...run, record }));
  expect(text).toContain('\n  kill: 1 threshold crossed');
  expect(text).not.toMatch(/^criterion/m);
});

test('a slow recovery without an outage does not hide the outage of another fault', () => {
  const run = ended('fail', []);
  const fault = (name: string, recoveredAt: number, outages: object[]) => {
    const impact = { counted: 'operations', failed: 0, outages };
    return { name, kind: 'kill', target: 'any', injectedAt: 0, healedAt: 1000, recoveredAt, impact };
  };
  const faults = [fault('slow', 5000, []), fault('short', 1100, [{ from: 0, to: 376 }])];
  const record = { ...run.record, faults } as unknown as RunRecord;
  expect(linesOf({ ...run, record }, 80)).toContain('longest wait  short: slow answers for 376 ms');
});
