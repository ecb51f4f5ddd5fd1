import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { interruption } from '../model/error.ts';
import type { Design } from './design.ts';
import type { SearchResult } from './search.ts';
import { type Behaviour, type FakeOptions, fakeManifest, fakeSearch, LOST, METHODS } from './testing/fake_search.ts';

const parent = temporaryFolder();

const run = (behaviour: Behaviour, options?: FakeOptions) => fakeSearch(parent, behaviour, options);
const has = (design: Design, kind: string) => design.faults.some((fault) => fault.kind === kind);
const lostByKill: Behaviour = (design) => has(design, 'kill') && { objections: [LOST] };
const textOf = ({ finding }: SearchResult) => readFileSync(finding!.scenario, 'utf8');

describe('without a finding', () => {
  test('says what it covered, and keeps nothing else', async () => {
    const { result, base, elapsedMs } = await run(() => false);
    expect(result).toMatchObject({ exitCode: 0, result: 'no finding', finding: null, seconds: elapsedMs / 1000 });
    expect(result.seconds).toBeGreaterThanOrEqual(300);
    expect(result.trialsPerMinute).toBeCloseTo((60 * result.trials) / result.seconds, 0);
    expect(Object.keys(result.covered.loads).sort()).toEqual(['register', 'set']);
    expect(result.notCovered.leftOut.join()).toContain('corrupt_file, operate: neither');
    expect(readdirSync(join(base, 'search'))).toEqual(['coverage.json']);
    expect(readdirSync(join(base, 'runs'))).toEqual([]);
  });

  test('names the faults that never took effect', async () => {
    const { result } = await run(() => ({ faults: { kill: 1, pause: 0 } }), { searchMs: 60_000 });
    expect(result.notCovered.untried).toContain('pause');
    expect(result.notCovered.untried).not.toContain('kill');
  });

  test('searches the load of a system without a fault, and says so', async () => {
    const { result, designs } = await run(() => false, { restrictions: { faults: [] }, searchMs: 60_000 });
    expect(designs.flatMap(({ faults }) => faults)).toEqual([]);
    expect(result.exitCode).toBe(0);
    expect(result.notCovered.leftOut.join()).toContain('only the load was searched');
  });

  test('keeps the scenario of every trial that lost a node, and the logs of the first three', async () => {
    const died = { nodeLosses: ['node 1 exited with code 2'], problem: 'node 1 exited with code 2' };
    const { result } = await run((_, __, number) => number % 4 === 0 && died);
    expect(result.casualties.length).toBeGreaterThan(3);
    expect(result.casualties.every(({ scenario }) => existsSync(scenario))).toBe(true);
    expect(result.casualties.filter(({ directory = '' }) => existsSync(join(directory, 'history')))).toHaveLength(3);
  });

  test('gives up a number of nodes with which the system does not start', async () => {
    const broken = { problem: 'node 0 was not ready', operations: 0, judged: [] };
    const { result, designs } = await run(({ nodes }) => nodes === 1 && broken);
    expect(designs.filter(({ nodes }) => nodes === 1)).toHaveLength(1);
    expect(result.notCovered.leftOut).toContain('1 node: node 0 was not ready');
  });

  test('does not count a first trial whose workload the connection lacks', async () => {
    const methods = { ...METHODS, calls: ['append', 'readLog'] };
    const lacking = { methods, problem: 'no write', judged: [] };
    const { result } = await run(({ load }) => (load.workload === 'log' ? { methods } : lacking), { searchMs: 60_000 });
    expect(result).toMatchObject({ exitCode: 0, unjudged: [], judgedTrials: result.trials });
  });
});

describe('is inconclusive', () => {
  test('when only the nodes were compared, and no history could be read', async () => {
    const { result } = await run(() => ({ operations: 0, judged: ['states'] }));
    expect(result).toMatchObject({ exitCode: 3, judgedTrials: 0 });
  });

  const cases: [string, Behaviour, RegExp][] = [
    ['if the system never starts', () => ({ problem: 'no start', judged: [] }), /no trial could be judged/],
    ['if no checker has a result', () => ({ judged: [], undecided: { durability: 'no write' } }), /no trial could/],
    ['if most trials break off', (_, __, number) => number % 3 !== 1 && { problem: 'k6 ended' }, /only \d+ of \d+/],
    ['if no fault takes effect', () => ({ faults: {} }), /no fault took effect/],
    ['if one checker never has a result', () => ({ undecided: { reads: 'too large' } }), /reads never.*too large/],
  ];
  test.each(cases)('%s', async (_, behaviour, reason) => {
    const { result } = await run(behaviour, { restrictions: { faults: ['kill'], workloads: ['set'] } });
    expect(result).toMatchObject({ exitCode: 3, result: 'inconclusive', reason: expect.stringMatching(reason) });
  });

  test('after three trials if none of them can be judged', async () => {
    const { result } = await run(() => ({ problem: 'no start', judged: [] }));
    expect(result.unjudged.map(({ text }) => text)).toEqual(['no start', 'no start', 'no start']);
  });

  test('if the time is over before the first fault', async () => {
    expect((await run(() => false, { searchMs: 1 })).result.reason).toContain('run longer (--minutes)');
  });
});

describe('a finding', () => {
  test.each([1, 2, 3])('is shrunk to its cause, with seed %d', async (seed) => {
    const manifest = fakeManifest({ parameters: { cache: 'off' }, search: { parameters: { cache: ['off', 'on'] } } });
    const needsClients: Behaviour = (design, ...rest) => design.load.clients! >= 4 && lostByKill(design, ...rest);
    const { result, base } = await run(needsClients, { seed, manifest });
    const scenario = parse(textOf(result));
    expect(result).toMatchObject({ exitCode: 1, finding: { isSmallest: true, hasRepeated: true } });
    expect(scenario).toMatchObject({ nodes: 1, parameters: { cache: 'off' }, load: { concurrency: 4 } });
    expect(scenario.faults).toEqual([expect.objectContaining({ kill: 'any' })]);
    expect(scenario.faults[0].heal_after).toMatch(/^(1s|200ms)$/);
    expect(textOf(result)).toContain('# It reproduces in 10 of 10 trials.');
    expect(readdirSync(join(base, 'search')).sort()).toEqual([
      'coverage.json',
      'finding.yaml',
      'original',
      'original.yaml',
    ]);
    expect(readdirSync(join(base, 'runs'))).toEqual([]);
  });

  test('is not shrunk into that of another checker', async () => {
    let isFound = false;
    const { result } = await run((design) => {
      isFound ||= has(design, 'partition');
      return isFound && { objections: [has(design, 'partition') ? LOST : { ...LOST, checker: 'reads' }] };
    });
    expect(result.finding!.checker).toBe('durability');
    expect(textOf(result)).toContain('partition:');
  });

  test('is not shrunk to parameters with which the system does not claim to survive the fault', async () => {
    const manifest = fakeManifest({
      parameters: { sync: 'off' },
      search: ({ sync }) => ({ parameters: { sync: ['off', 'on'] }, faults: sync === 'on' ? ['kill'] : ['pause'] }),
    });
    expect(parse(textOf((await run(lostByKill, { manifest })).result)).parameters).toEqual({ sync: 'on' });
  });

  test.each([1, 2, 3, 4, 5])('that needs luck keeps enough faults, with seed %d', async (seed) => {
    const chanceOf = ({ faults }: Design) => 1 - 0.7 ** faults.filter(({ kind }) => kind === 'kill').length;
    const { result, designs } = await run(
      (design, random) => random.float() < chanceOf(design) && { objections: [LOST] },
      {
        seed,
      },
    );
    expect(result.finding!.hasRepeated).toBe(true);
    expect(chanceOf(designs.at(-1)!)).toBeGreaterThanOrEqual(0.3);
    expect(result.finding!.reproduces.objected).toBeGreaterThanOrEqual(2);
  });

  test('goes back to the original if the smaller scenario does not reproduce', async () => {
    let original: Design | undefined;
    let lucky = 1;
    const { result } = await run(
      (design) => {
        original ??= has(design, 'kill') ? design : undefined;
        return original !== undefined && (design === original || lucky-- > 0) && { objections: [LOST] };
      },
      { shrinkMs: 1_800_000 },
    );
    expect(result.finding).toMatchObject({ steps: [], reproduces: { objected: 10, trials: 10 } });
    expect(parse(textOf(result)).faults).toEqual(parse(readFileSync(result.finding!.original, 'utf8')).faults);
  });

  test('that needs more operations than its trial had gets a longer load', async () => {
    const { result } = await run(
      ({ durationMs }, _, number) => (number === 1 || durationMs > 10_000) && { objections: [LOST] },
    );
    expect(result.finding).toMatchObject({ hasRepeated: true, reproduces: { objected: 10, trials: 10 } });
    expect(parse(textOf(result)).load.duration).toBe('16s');
  });

  test('that does not repeat is kept, with that remark in its scenario', async () => {
    const { result } = await run((_, __, number) => number === 3 && { objections: [LOST] });
    expect(result).toMatchObject({ exitCode: 1, finding: { hasRepeated: false, trial: 3, report: null } });
    expect(textOf(result)).toContain('It reproduces in 0 of 6 trials.');
    expect(existsSync(join(result.finding!.directory, 'history'))).toBe(true);
  });

  test('ends the search at once without time to shrink', async () => {
    const { result, designs, elapsedMs } = await run(lostByKill, { shrinkMs: 0 });
    expect(result.finding).toMatchObject({ trial: designs.length, secondsToFinding: elapsedMs / 1000, report: null });
    expect(textOf(result)).toContain('was not measured');
  });

  test('is shrunk and confirmed within the budget', async () => {
    const { result, elapsedMs } = await run(lostByKill, { shrinkMs: 90_000 });
    expect(elapsedMs / 1000 - result.seconds).toBeLessThan(90 + 25);
    expect(result.finding!.reproduces.trials).toBeGreaterThan(0);
  });

  test('is run until a report shows it, five times at most', async () => {
    let runs = 0;
    expect((await run(lostByKill, { shows: () => ++runs === 3 })).result.finding!.report).toMatch(/report.html$/);
    expect(runs).toBe(3);
    const { result } = await run(lostByKill, { shows: () => ++runs < 0 });
    expect(runs).toBe(8);
    expect(result.finding!.report).toBeNull();
  });

  test('stays when the search is interrupted', async () => {
    const controller = new AbortController();
    let objections = 0;
    const { result } = await run(
      (design, ...rest) => {
        if (objections === 4) controller.abort(interruption('SIGINT'));
        objections += has(design, 'kill') ? 1 : 0;
        return lostByKill(design, ...rest);
      },
      { signal: controller.signal },
    );
    expect(result).toMatchObject({ exitCode: 130, interrupted: 'SIGINT', result: 'finding' });
    expect(result.finding!.steps).not.toEqual([]);
    expect(textOf(result)).toContain('kill:');
  });
});
