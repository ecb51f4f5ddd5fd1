import { expect, test } from '@jest/globals';
import { runBlocking, waitFor } from '../lib/steps.ts';
import { FakeWorkloadStore } from '../testing/workload_store.ts';
import { register } from './kinds/register.ts';
import { set } from './kinds/set.ts';
import { choicesOf, choose, type Mix } from './mix.ts';
import type { Workload } from './workload.ts';

const CALLS = ['write', 'read', 'readAll', 'compareAndSet', 'writes.batch', 'reads.scan'];

/** The store after 400 operations of one client. */
function after(workload: Workload, mix: Mix, keys = 8): FakeWorkloadStore {
  const store = new FakeWorkloadStore(keys);
  const choices = choicesOf(workload, mix, CALLS);
  const shared = runBlocking(workload.setUp(store, choices));
  for (let count = 0; count < 400; count++)
    runBlocking(workload.operate(store, shared, choose(choices, store.random.float())));
  return store;
}

test.each<[string, Workload, Mix]>([
  ['set', set, { write: 1, batch: 1 }],
  ['register', register, { read: 1, write: 1, compare_and_set: 1, batch: 1, scan: 1 }],
])(
  '%s repeats no value, creates no key twice, and uses only keys whose create was acknowledged',
  (_, workload, mix) => {
    const { lines, methods } = after(workload, mix);
    const written = lines.filter(({ operation }) => operation !== 'read');
    const creates = lines.filter(({ operation }) => operation === 'create');
    const acknowledged = creates.flatMap(({ key, outcome }) => (outcome === 'ok' ? key : []));
    const used = lines.flatMap(({ operation, key }) => (operation === 'create' ? [] : key));
    expect(written.length).toBeGreaterThan(200);
    expect(new Set(written.map(({ value }) => value)).size).toBe(written.length);
    expect(new Set(creates.map(({ key }) => key)).size).toBe(creates.length);
    expect(acknowledged).toEqual(expect.arrayContaining(used));
    expect(methods.size).toBe(Object.keys(mix).length);
  },
);

test.each([1, 1000])('with %i keys, comparisons succeed often and are refused often', (keys) => {
  const { lines, counted } = after(register, { compare_and_set: 1 }, keys);
  const outcomes = lines.flatMap(({ operation, outcome }) => (operation === 'compare_and_set' ? outcome : []));
  expect(outcomes.filter((outcome) => outcome === 'ok').length).toBeGreaterThan(240);
  expect(outcomes.filter((outcome) => outcome === 'refused').length).toBeGreaterThan(60);
  expect(counted).toBe(400);
});

test('register gives up if its keys cannot be created', () => {
  const store = Object.assign(new FakeWorkloadStore(8), { performMany: () => waitFor([]) });
  expect(() => runBlocking(register.setUp(store))).toThrow('could not create its keys: only 0 of 8');
});

test('set deletes only acknowledged keys, each once, and keeps many however heavy the deletes are', () => {
  const acknowledged = after(set, { write: 1, delete: 100 }).lines.filter(({ outcome }) => outcome === 'ok');
  const [written = [], deleted = []] = ['create', 'clear'].map((kind) =>
    acknowledged.flatMap(({ operation, key }) => (operation === kind ? key : [])),
  );
  expect(written).toEqual(expect.arrayContaining(deleted));
  expect(new Set(deleted).size).toBe(deleted.length);
  expect(deleted.length).toBeGreaterThan(100);
  expect(written.length - deleted.length).toBeGreaterThan(100);
});

test('with deletes, a write of register does not claim that its key was there', () => {
  const kinds = after(register, { read: 1, write: 1, delete: 1 }).lines.map(({ operation }) => operation);
  expect(new Set(kinds)).toEqual(new Set(['create', 'clear', 'read']));
});
