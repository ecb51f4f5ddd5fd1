// @needs time

import { describe, expect, test } from '@jest/globals';
import { commandLine } from '../../orchestrator/commands/testing/command_line.ts';
import { interruption } from '../../orchestrator/model/error.ts';

const simulate = (words: readonly string[], signal?: AbortSignal) =>
  commandLine(['simulate', ...words], signal === undefined ? {} : { signal });

/** The words after `npx gameday simulate` in the line that repeats a run. */
function repetition(stdout: string): string[] {
  return /^repeat +npx gameday simulate (.*)$/m.exec(stdout)![1]!.split(' ');
}

describe('seeds of the product', () => {
  test('pass with 0, and say how fast', async () => {
    const { code, stdout } = await simulate(['kv', '--seeds', '4']);
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^4 seeds passed: \d+ messages, \d+ s of simulated time in [\d.]+ s, \d+ seeds\/s, \d+ messages\/s\n$/,
    );
  });

  test('one seed has the same trace each time, and shows every event when asked', async () => {
    const first = await simulate(['kv', '--seed', '7']);
    const second = await simulate(['kv', '--seed', '7', '--trace']);
    const hash = /trace ([0-9a-f]{16})/;
    expect(first.code).toBe(0);
    expect(second.stdout.split('\n').length).toBeGreaterThan(1000);
    expect(hash.exec(second.stdout)![1]).toBe(hash.exec(first.stdout)![1]);
    expect(hash.exec((await simulate(['kv', '--seed', '8'])).stdout)![1]).not.toBe(hash.exec(first.stdout)![1]);
  });

  test('until the time is up, with progress in plain lines', async () => {
    const { code, stdout } = await simulate(['kv', '--duration', '10s', '--workers', '1']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^\d+ seeds passed/);
  });
});

test('no seed at all proves nothing', async () => {
  const { code, stdout } = await simulate(['kv', '--duration', '1ms', '--workers', '1']);
  expect({ code, stdout }).toEqual({ code: 3, stdout: 'no seed finished: use a longer --duration\n' });
});

describe('a failing seed', () => {
  test('is made smaller, told as a story, and repeated by the line that is printed', async () => {
    const { code, stdout } = await simulate(['kv', '--bug', 'acknowledged-before-fsync', '--workers', '1']);
    expect(code).toBe(1);
    expect(stdout).toMatch(/^seed \d+ breaks durability \(safety\) at [\d.]+ ms$/m);
    const [, faults, operations] = /^shrunk .* faults to (\d+), \d+ operations to (\d+), in \d+ runs$/m.exec(stdout)!;
    expect(Number(faults) + Number(operations)).toBeLessThanOrEqual(5);
    expect(stdout).toMatch(/^the plan\n {2}\d nodes?; latency /m);
    const again = await simulate(repetition(stdout));
    expect(again.code).toBe(1);
    const trace = (text: string) => /^trace +([0-9a-f]{16})$/m.exec(text)![1];
    expect(trace(again.stdout)).toBe(trace(stdout));
  });

  test('is one JSON document when that is wanted', async () => {
    const { code, stdout } = await simulate([
      'kv',
      '--bug',
      'retry-applied-twice',
      '--seeds',
      '20',
      '--json',
      '--no-shrink',
    ]);
    const document = JSON.parse(stdout);
    expect(code).toBe(1);
    expect(document).toMatchObject({ exitCode: 1, system: 'kv', bug: 'retry-applied-twice', interrupted: null });
    expect(document.failures).toHaveLength(1);
    const { seed, failure, repeat, shrunk } = document.failures[0];
    expect(failure).toMatchObject({ kind: 'safety', invariant: 'exactly-once' });
    expect(repeat).toBe(`npx gameday simulate kv --seed ${seed} --bug retry-applied-twice`);
    expect(shrunk).toBeNull();
  });
});

test('a signal ends it with what was done by then', async () => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(interruption('SIGINT')), 1000);
  const { code, stdout } = await simulate(['kv', '--seeds', '1000000'], controller.signal);
  expect(code).toBe(130);
  expect(stdout).toMatch(/^\d+ seeds passed: .*; interrupted by SIGINT\n$/);
});

test.each([
  [['kw'], 'unknown system "kw": expected kv, counter, graph, avalanche — did you mean "kv"?'],
  [['kv', '--bug', 'stale-raed'], 'did you mean "stale-read"?'],
  [['kv', '--only-faults', '1'], '--only-faults, --only-operations, --calm, --nodes and --heal-at need --seed'],
  [['kv', '--seed', '4', '--seeds', '10'], "option '--seed <seed>' cannot be used with option '--seeds <count>'"],
  [['kv', '--trace'], '--trace needs --seed'],
  [['kv', '--seed', '1', '--only-operations', 'x'], 'Expected positions such as 3,7,12-18, or none.'],
  [['kv', '--seed', '1', '--only-operations', '5-99999'], 'the plan of seed 1 has positions 0 to'],
  [['kv', '--seed', '1', '--calm', 'rain'], 'Expected one or more of latency, loss'],
  [['kv', '--duration', '10'], 'Expected a duration such as 10s or 1m30s.'],
  [['kv', '--seeds', '0'], 'Expected a whole number of at least 1.'],
])('a mistake on the command line is 2: %p', async (words, message) => {
  const { code, stderr } = await simulate(words);
  expect(code).toBe(2);
  expect(stderr).toContain(message);
});

describe('--exhaustive', () => {
  test('passes with 0, and states its bounds and the number of states', async () => {
    const { code, stdout } = await simulate(['avalanche', '--exhaustive', 'count']);
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^count {2}safe: [\d,]+ states, [\d,]+ moves \(4 to 7 nodes, .*\)\n\nevery state within these bounds is safe/,
    );
  });

  test('a search that is not finished does not pass', async () => {
    const { code, stdout } = await simulate(['avalanche', '--exhaustive', 'inputs', '--duration', '3s']);
    expect({ code, stdout }).toEqual({ code: 3, stdout: expect.stringContaining('use a longer --duration') });
  });

  test('a counterexample has its moves, and the command that repeats it', async () => {
    const found = await simulate(['avalanche', '--exhaustive', 'guests', '--bug', 'votes-on-guests']);
    expect(found).toMatchObject({ code: 1, stdout: expect.stringMatching(/^guests breaks .*\n.*\n\n +1\. /m) });
    const { stdout } = await simulate([...repetition(found.stdout), '--json']);
    expect(JSON.parse(stdout).spaces).toMatchObject([{ name: 'guests', isComplete: false, counterexample: {} }]);
  });

  test.each([
    [['kv', '--exhaustive'], 'kv has no exhaustive search; avalanche has one'],
    [['avalanche', '--exhaustive', 'guest'], 'unknown search "guest"'],
  ])('%j is refused', async (words, message) => {
    expect(await simulate(words)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  });
});

test('--coverage lists fewer branches after more seeds', async () => {
  const unreached = async (seeds: string) =>
    JSON.parse((await simulate(['counter', '--seeds', seeds, '--coverage', '--json'])).stdout).unreached;
  const [ofOne, ofMany] = [await unreached('1'), await unreached('20')];
  expect(ofOne[0]).toMatchObject({ file: expect.stringMatching(/^services\/counter\/core\//) });
  expect(ofMany.length).toBeLessThan(ofOne.length);
});
