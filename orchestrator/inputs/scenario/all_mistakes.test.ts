/** A file with several mistakes is corrected once: of what is wrong in its form, its names and its sense nothing waits for the rest. */
import { expect, test } from '@jest/globals';
import { mistakes, VALID } from './testing/scenario.ts';

/** `from` becomes `to`, each in the scenario. */
function changed(...changes: readonly (readonly [from: string, to: string])[]): string {
  return changes.reduce((text, [from, to]) => {
    expect(text).toContain(from);
    return text.replace(from, to);
  }, VALID);
}

const lines = async (text: string) => (await mistakes(text)).split('\n');

test('of every kind, in the order of the file', async () => {
  const text = changed(
    ['title:', 'tittle:'],
    ['150/s', 'fast'],
    ['kv/steady.ts', 'kv/stead.ts'],
    ['write_p99: 50ms', 'write_p99: 50ms\n  write_p42: 50ms'],
    ['at: 20s', 'at: 55s'],
    ['alert: KvNoLeader', 'alert: KvNoLeadr'],
    ['during: leader-dies', 'during: leader-die'],
  );
  expect(await lines(text)).toEqual([
    'x.yaml:3:1: unknown field "tittle" in the scenario — did you mean "title"?',
    'x.yaml:6:17: loadtests/kv/stead.ts does not exist — did you mean "kv/steady.ts"?',
    'x.yaml:6:53: `load.rate` is "fast": expected a rate such as 100/s',
    'x.yaml:9:14: warning: no alert uses the objective "write_p42" — did you mean "write_p99"?',
    expect.stringContaining('fault "leader-dies" ends at 1m5s, but the load lasts only 1m'),
    'x.yaml:13:14: unknown alert "KvNoLeadr": neither kv nor the shared rules have it — did you mean "KvNoLeader"?',
    'x.yaml:14:53: the scenario has no fault "leader-die" — did you mean "leader-dies"?',
  ]);
});

test.each<[string, [string, string], string]>([
  ['a wrong time says nothing about where the fault ends', ['at: 20s', 'at: soon'], '`faults.0.at` is "soon"'],
  ['nor a wrong duration', ['duration: 60s', 'duration: long'], '`load.duration` is "long"'],
  ['nor a wrong length', ['heal_after: 10s', 'heal_after: 10'], '`faults.0.heal_after` is 10'],
  ['a fault of no kind is still a fault', ['kill: leader, ', ''], '`faults.0`: expected exactly one of kill'],
  ['a fault of two kinds as well', ['kill: leader', 'kill: leader, pause: any'], '`faults.0`: expected exactly one'],
  [
    'a misspelt field is the one that was meant',
    ['during: leader-dies', 'dring: leader-dies'],
    'unknown field "dring"',
  ],
  ['an objective without a unit is one', ['write_p99: 50ms', 'write_p99: 50'], '`objectives.write_p99` is 50'],
  ['a misspelt system is the one that was meant', ['system: kv', 'system: kw'], 'unknown system "kw"'],
  ['a misspelt name of its field hides nothing', ['system: kv', 'sytem: kv'], 'unknown field "sytem"'],
  ['a system that is missing has no name', ['system: kv\n', ''], 'no field "system"'],
  ['nothing is said of another system', ['system: kv', 'system: postgresql'], 'unknown system "postgresql"'],
  ['a load that is none', ['load: {', 'load: 5 #'], '`load` is 5'],
  ['a number for a title', ['title: A scenario', 'title: 5'], '`title` is 5'],
])('one mistake is one message: %s', async (_, change, expected) => {
  expect(await lines(changed(change))).toEqual([expect.stringContaining(expected)]);
});

test('a field that is there twice hides nothing else', async () => {
  expect(await lines(changed(['nodes: 3\n', 'nodes: 3\nnodes: 3\n'], ['alert: KvNoLeader', 'alert: Kv']))).toHaveLength(
    2,
  );
});
