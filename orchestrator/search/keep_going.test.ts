import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import type { Objection } from '../model/trial.ts';
import type { Design } from './design.ts';
import { type Behaviour, type FakeOptions, fakeManifest, fakeSearch, LOST } from './testing/fake_search.ts';

const parent = temporaryFolder();

const restrictions = { faults: ['kill', 'pause', 'partition', 'power_failure'] as FaultKind[] };
const kindsOf = (design: Design) => [...new Set(design.faults.map(({ kind }) => kind))];
const crash = (anomaly: string): Objection => ({ checker: 'crash', alert: '', text: `node 0: ${anomaly}`, anomaly });
const losesBy =
  (...causes: readonly FaultKind[]): Behaviour =>
  (design) => {
    const suspects = kindsOf(design);
    return suspects.some((kind) => causes.includes(kind)) && { objections: [{ ...LOST, suspects }] };
  };

test('a crash is a finding, which is not shrunk into another crash', async () => {
  const behaviour: Behaviour = (design, _, number) =>
    number > 1 && { objections: [crash(kindsOf(design).includes('pause') ? 'bad lease' : 'bad log')] };
  const { result } = await fakeSearch(parent, behaviour, { restrictions: { faults: ['pause'] } });
  expect(result).toMatchObject({ exitCode: 1, finding: { anomaly: 'bad lease', hasRepeated: true } });
  expect(readFileSync(result.finding!.scenario, 'utf8')).toContain(
    'A node crashes or does not recover under pause faults',
  );
});

test("the manifest's `mayExit` is in every trial, and in the finding", async () => {
  const manifest = fakeManifest({ search: { mayExit: ['node'] } });
  const { result, designs } = await fakeSearch(parent, losesBy('kill'), { manifest, restrictions });
  expect(new Set(designs.map(({ mayExit }) => String(mayExit)))).toEqual(new Set(['node']));
  expect(readFileSync(result.finding!.scenario, 'utf8')).toMatch(/^may_exit:\s+- node$/m);
});

test('a fault of the disk that never strikes is a blind spot only if it was named', async () => {
  const inMemory: Behaviour = ({ faults }) => {
    const injections = faults.map(({ name, kind }) => ({
      name,
      kind,
      hasStruck: kind !== 'power_failure',
      nodes: [],
      writesBefore: 10,
    }));
    return {
      injections,
      faults: Object.fromEntries(injections.flatMap(({ kind, hasStruck }) => (hasStruck ? [[kind, 1]] : []))),
    };
  };
  const { result } = await fakeSearch(parent, inMemory);
  expect(result).toMatchObject({ exitCode: 0, notCovered: { missed: { power_failure: {} } } });
  expect((await fakeSearch(parent, inMemory, { restrictions })).result.reason).toContain('power_failure was planned');
});

test('a known loss does not hide another, and each is shrunk to its own cause', async () => {
  const options = { restrictions, keepsGoing: true, searchMs: 400_000, shrinkMs: 2_400_000 };
  const { result, base } = await fakeSearch(parent, losesBy('power_failure', 'kill'), options);
  const causes = result.findings.map(({ faults }) => faults.join());
  expect(causes.toSorted()).toEqual(['kill', 'power_failure']);
  expect(result.finding).toEqual(result.findings[0]);
  expect(result.seconds).toBeGreaterThanOrEqual(400);
  for (const [place, { count, scenario, directory }] of result.findings.entries()) {
    expect(count).toBeGreaterThan(1);
    expect(readFileSync(scenario, 'utf8')).toContain(`${causes[place]}:`);
    expect(existsSync(join(directory, 'history'))).toBe(true);
  }
  expect(JSON.parse(readFileSync(join(base, 'search/findings.json'), 'utf8'))).toEqual(result.findings);
  expect(readdirSync(join(base, 'runs'))).toEqual([]);
});

test('the fault of a known finding is tried less often', async () => {
  const options = { restrictions, keepsGoing: true, searchMs: 600_000, shrinkMs: 0 };
  const share = async (behaviour: Behaviour) => {
    const { designs } = await fakeSearch(parent, behaviour, options);
    return designs.filter((design) => kindsOf(design).includes('power_failure')).length / designs.length;
  };
  expect(await share(losesBy('power_failure'))).toBeLessThan(0.75 * (await share(() => false)));
});

test('each objection of a trial counts for its own kind', async () => {
  const behaviour: Behaviour = (_, __, number) =>
    number > 1 && number < 5 && { objections: number === 2 ? [LOST] : [LOST, crash('bad log'), crash('bad log')] };
  const { result } = await fakeSearch(parent, behaviour, { keepsGoing: true, shrinkMs: 0 });
  expect(result.findings).toMatchObject([
    { checker: 'durability', trial: 2, count: 3 },
    { checker: 'crash', trial: 3, count: 2 },
  ]);
});

describe('of trials side by side', () => {
  const options = { jobs: 3, shrinkMs: 0, searchMs: 150_000 };
  const STUCK: Objection = { checker: 'convergence', alert: 'ReplicasDiverged', text: 'node 2 stays behind' };
  const once =
    (objection: Objection): Behaviour =>
    (_, __, number) =>
      number === 2 && { objections: [objection] };

  test('the first that times out ends the others, and is repeated alone', async () => {
    const behaviour: Behaviour = (_, __, number) => number > 1 && { objections: [STUCK] };
    const { result, designs, base } = await fakeSearch(parent, behaviour, options);
    expect(designs.slice(4)).toEqual([designs[1]]);
    expect(result).toMatchObject({ jobs: 3, findings: [{ trial: 2, count: 3, hasRepeated: true }] });
    expect(readdirSync(join(base, 'runs'))).toEqual([]);
  });

  test('the others resume while the repeat only waits for a replica that has stopped', async () => {
    const begun: number[] = [];
    const whileChecking: FakeOptions['whileChecking'] = async (designs, pass) => {
      const before = designs.length;
      for (const ms of [9000, 1000]) {
        pass(ms);
        for (let turn = 0; turn < 5; turn += 1) await new Promise(setImmediate);
        begun.push(designs.length - before);
      }
    };
    const behaviour: Behaviour = (_, __, number) => [2, 5].includes(number) && { objections: [STUCK] };
    const { result } = await fakeSearch(parent, behaviour, { ...options, whileChecking });
    expect(begun.map(Math.sign)).toEqual([0, 1]);
    expect(result.findings).toMatchObject([{ trial: 2, hasRepeated: true }]);
  });

  test('a timeout that does not repeat alone is neither a finding nor a pass', async () => {
    const { result, base } = await fakeSearch(parent, once(STUCK), options);
    expect(result).toMatchObject({
      exitCode: 3,
      findings: [],
      reason: expect.stringContaining('not when the trial ran alone'),
    });
    expect(result.trials).toBeGreaterThan(5);
    expect(existsSync(join(result.unjudged[0]!.directory!, 'history'))).toBe(true);
    expect(readdirSync(join(base, 'runs'))).toEqual([]);
  });

  test.each([
    ['a lost write', LOST],
    ['a difference at the same index', { ...STUCK, anomaly: 'diverged' }],
  ])('%s is a finding without a repeat', async (_, objection) => {
    const { result, designs } = await fakeSearch(parent, once(objection), options);
    expect(result).toMatchObject({ exitCode: 1, finding: { trial: 2, hasRepeated: null } });
    expect(designs).toHaveLength(4);
  });

  test('a node that gives up for lack of peers has to do so alone, too', async () => {
    const objection = { checker: 'crash', alert: '', text: 'session expired', lacksPeers: true } as const;
    const { result } = await fakeSearch(parent, once(objection), options);
    expect(result).toMatchObject({ exitCode: 3, findings: [] });
  });

  test('a known finding that repeats does not confirm a timeout', async () => {
    const behaviour: Behaviour = (_, __, number) => ({ objections: number === 2 ? [LOST, STUCK] : [LOST] });
    const { result } = await fakeSearch(parent, behaviour, { ...options, keepsGoing: true });
    expect(result.findings.map(({ checker }) => checker)).toEqual(['durability']);
  });

  test.each([
    [1, []],
    [Number.POSITIVE_INFINITY, ['5 nodes: too slow']],
  ])('a size is left out only if it does not start alone either: %d failures', async (failures, leftOut) => {
    let starts = 0;
    const slow = { problem: 'too slow', operations: 0, judged: [] };
    const { result } = await fakeSearch(parent, ({ nodes }) => nodes === 5 && starts++ < failures && slow, {
      ...options,
      searchMs: 900_000,
      restrictions: { faults: ['kill'], workloads: ['set'] },
    });
    expect(starts).toBeGreaterThan(1);
    expect(result.notCovered.leftOut.filter((text) => text.startsWith('5 nodes'))).toEqual(leftOut);
  });

  test('fewer run if clusters do not start beside each other', async () => {
    const taken = { problem: 'the port is taken', operations: 0, judged: [] };
    const { result } = await fakeSearch(parent, (_, __, number) => [3, 4].includes(number) && taken, options);
    expect(result).toMatchObject({ exitCode: 0, unjudged: [], experiments: { missed: [] } });
  });
});
