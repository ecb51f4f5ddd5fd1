import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import { trialResult } from '../run/trial/result.ts';
import { examineCluster } from './examination.ts';
import { examineOutage, type Outage } from './no_service.ts';

const CUT = { kind: 'partition', node: 0, injectedAt: 1000, healedAt: 2000 };
const CONNECTS = { connect() {} };
const OUTSIDE = { isOutside: true };
const resultOf = (record: object) =>
  trialResult({ ...record, scenario: { examinesMembers: true } } as never, new Set());
const removal = (node: number) => ({ ...CUT, kind: 'remove', node });

function nodes(...traits: readonly object[]) {
  return traits.map((own, index) => ({
    index,
    name: `node ${index}`,
    state: 'running',
    readiness: async () => true,
    serves: async () => false,
    logTail: () => '',
    ...own,
  }));
}

/** The load has ended `agoMs` before, and `settle` takes no time. */
async function examined(
  node: object,
  agoMs: number,
  { bridge = undefined as object | undefined, isBusy = false, fault = CUT, others = [] as object[] } = {},
) {
  const record = { faults: [fault], load: { from: 0, to: Date.now() - agoMs } } as unknown as RunRecord;
  const journal = { record, update: (change: object) => Object.assign(record, change) };
  const options = { loaded: { scenario: { settleMs: 0 }, manifest: CONNECTS }, signal: new AbortController().signal };
  const context = { options, journal, watchStarvation: () => () => isBusy };
  const ended = examineCluster({ all: nodes(node, ...others), bridge } as never, context as never);
  return { record, error: await ended.then(() => undefined, String) };
}

test('ready nodes that serve nobody are a finding', async () => {
  const { record } = await examined({}, 40_000);
  expect(record).toMatchObject({ servesNobody: true, breakdowns: [{ kind: 'no service' }] });
  expect(resultOf(record).objections).toMatchObject([{ checker: 'crash', anomaly: 'no service' }]);
});

test('an outage with an excuse is no finding and no loss of a node, and says why', async () => {
  const { record } = await examined({}, 40_000, { isBusy: true });
  expect([record.casualties, record.breakdowns]).toEqual([undefined, undefined]);
  expect(resultOf(record).problem).toContain('because the machine was too busy');
  expect(resultOf(record).isLeftBroken).toBe(true);
});

test('an excused outage gets the whole time, and damaged data explain one', async () => {
  const until = Date.now() + 500;
  const late = await examined({ serves: async () => Date.now() > until }, 1000, {
    fault: { ...CUT, kind: 'disk_full' },
  });
  const damaged = await examined({}, 40_000, { fault: { ...CUT, kind: 'corrupt_file' } });
  expect([late.record.isLeftBroken, damaged.record.isLeftBroken]).toEqual([undefined, undefined]);
  expect(damaged.record.servesNobody).toBe(true);
});

test('damaged data of one node in three explain the state of that node alone', async () => {
  const fault = { ...CUT, kind: 'corrupt_file' };
  const unready = { state: 'paused' };
  const serving = { serves: async () => true };
  const alone = await examined(unready, 40_000, { fault, others: [serving, serving] });
  const all = await examined({}, 40_000, { fault, others: [{}, {}] });
  const backing = await examined({ service: 'database' }, 40_000, { fault, others: [{}, {}] });
  expect([alone, all, backing].map(({ record }) => record.isLeftBroken)).toEqual([undefined, true, undefined]);
});

test('two leaders in the end spoil a run whose faults had all been recovered from', () => {
  expect(resultOf({ faults: [], isLeftBroken: true }).problem).toContain('several nodes');
});

test('a service that comes back after `settle` is waited for', async () => {
  let probes = 0;
  const { record } = await examined({ serves: async () => ++probes > 8 }, 1000);
  expect([record.servesNobody, record.casualties, record.breakdowns]).toEqual([undefined, undefined, undefined]);
  expect(record.isLeftBroken).toBeUndefined();
});

test('probes through a bridge that has failed prove nothing', async () => {
  const bridge = { verify: () => Promise.reject(new Error('it has exited')) };
  const { record, error } = await examined({}, 40_000, { bridge });
  expect([error, record.breakdowns]).toEqual(['Error: it has exited', undefined]);
});

const PROBED = { paths: { probe: '/probe' } };
test.each<[string, object, string]>([
  ['a busy machine', { watchStarvation: () => () => true }, 'too busy'],
  ['a node that is down', { members: nodes({}, { state: 'stopped' }) }, 'node 1 was down'],
  ['a sidecar that has ended', { exits: () => [{ name: 'proxy of node 0' }] }, 'proxy of node 0 was down'],
  ['a full quota', { members: nodes({ logTail: () => 'database space exceeded' }) }, 'node 0 ran out of space'],
  ['a damaged disk', { faults: [{ ...CUT, kind: 'corrupt_file' }] }, 'after corrupt_file'],
  ['a change that is not over', { faults: [{ kind: 'add', node: 1, injectedAt: 1 }] }, 'after add'],
  ['the removal of one of two', { members: nodes({}, OUTSIDE), faults: [removal(1)] }, 'no majority'],
  ['the removal of one of three', { members: nodes({}, {}, OUTSIDE), faults: [removal(2)] }, 'even after'],
  [
    'a removal from shards',
    { members: nodes({}, {}, OUTSIDE), faults: [removal(2)], manifest: { routes: true } },
    'no majority',
  ],
  ['a spare node', { members: nodes({}, OUTSIDE) }, 'even after'],
  ['a probe that never worked', { manifest: PROBED }, 'never succeeded'],
  ['a probe that has worked', { manifest: PROBED, faults: [{ ...CUT, serviceRecoveredAt: 1 }] }, 'even after'],
])('an outage with %s', async (_, more, text) => {
  const { signal } = new AbortController();
  const usual = { members: nodes({}), faults: [CUT], manifest: CONNECTS, settledAt: 0, patienceMs: 0, signal };
  const found = await examineOutage({
    ...usual,
    exits: () => [],
    watchStarvation: () => () => false,
    ...more,
  } as unknown as Outage);
  expect(found!.text).toContain(text);
  expect(found!.kind).toBe(text === 'even after' ? 'no service' : undefined);
});
