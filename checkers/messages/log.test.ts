import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import type { Operation } from '../types/findings.ts';
import { MESSAGE_MISTAKES } from '../types/messages.ts';
import type { MessageClaims } from './inspection.ts';
import { checkLog, type LogCopy } from './log.ts';
import { append, precedes, randomOperations } from './testing/histories.ts';

/** Each letter is a message, and each text the copy of one node. */
const copiesOf = (...logs: string[]): LogCopy[] => logs.map((log, node) => ({ node, name: 'q', messages: [...log] }));
const abc = [append('a', 0), append('b', 10), append('c', 20)];

test.each([
  ['lost', ['ac', 'ac'], 'node 0 acknowledged "b", but no node has it in the log "q"'],
  ['duplicated', ['abbc'], 'the log "q" at node 0 has "b" twice, but it was sent once'],
  ['neverSent', ['abcx'], 'the log "q" at node 0 has "x", which nobody sent to it'],
  ['reordered', ['acb'], '"b" was acknowledged before "c" was sent, but the log "q" at node 0 has "c" first'],
  ['disagreeing', ['abc', 'a'], 'in the log "q", node 1 stays behind: it has 1 of the 3 messages that node 0 has'],
  ['disagreeing', ['abc', 'ac'], 'in the log "q", message 2 is "b" at node 0, and "c" at node 1'],
] as const)('%s: %j', (mistake, logs, sentence) => {
  const result = checkLog(abc, copiesOf(...logs), {});
  expect(result.valid).toBe(false);
  expect(MESSAGE_MISTAKES.filter((each) => result[each].count > 0)).toEqual([mistake]);
  expect(result[mistake].examples).toEqual([sentence]);
});

test('an append with an unknown outcome may be missing or late, but a refused one must be missing', () => {
  const history = [append('u', 0, { outcome: 'unknown' }), append('r', 0, { outcome: 'refused' }), append('a', 10)];
  expect(['a', 'ua', 'au', 'ra'].map((log) => checkLog(history, copiesOf(log), {}).valid)).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

test('the claims allow repeats and any order, and the repeats are counted', () => {
  const result = checkLog(abc, copiesOf('cabb', 'abc'), { delivery: 'at-least-once', ordered: false });
  expect(result).toMatchObject({ valid: true, acknowledged: 3, repeated: 1, isOrdered: false });
});

test('a log that was not read is not valid', () => {
  expect(checkLog(abc, [], {})).toMatchObject({ valid: 'unknown', reason: 'the log "q" was not read' });
});

/** The counts by their definitions, in cubic time. */
function naive(history: readonly Operation[], copies: readonly LogCopy[], { delivery, ordered }: MessageClaims) {
  const logs = copies.map(({ messages }) => messages);
  const held = (message: string) => Math.max(...logs.map((log) => log.filter((each) => each === message).length));
  const sends = (message: string) => history.filter(({ value, outcome }) => value === message && outcome !== 'refused');
  const acknowledged = (message: string) => sends(message).filter(({ outcome }) => outcome === 'ok').length;
  const all = [...new Set([...history.map(({ value }) => value!), ...logs.flat()])];
  const placed = all.filter((message) => sends(message).length === 1);
  const isLate = (late: string, log: readonly string[]) =>
    placed.some(
      (early) =>
        log.includes(early) &&
        log.indexOf(early) < log.indexOf(late) &&
        precedes(history, sends(late)[0]!, sends(early)[0]!),
    );
  const repeated = all.filter((message) => sends(message).length > 0 && held(message) > sends(message).length);
  const contents = logs.map((log) => (ordered ? log : [...new Set(log)].sort()).join());
  return {
    lost: all.reduce((sum, message) => sum + Math.max(0, acknowledged(message) - held(message)), 0),
    duplicated: delivery === 'exactly-once' ? repeated.length : 0,
    neverSent: all.filter((message) => held(message) > 0 && sends(message).length === 0).length,
    reordered: ordered ? placed.filter((late) => logs.some((log) => isLate(late, log))).length : 0,
    disagreeing: new Set(contents).size > 1 ? 1 : 0,
  };
}

test('the counts are those of the definitions, on random histories', () => {
  const random = new Prng(1);
  const seen = new Set<string>();
  for (let round = 0; round < 1500; round++) {
    const history = randomOperations(random, 6, (index) =>
      append(String(random.float() < 0.1 ? 0 : index), 0, {
        outcome: random.pick(['ok', 'ok', 'ok', 'ok', 'unknown', 'refused']),
      }),
    );
    const changed = (log: readonly string[]) =>
      log.toSpliced(random.integer(0, 6), random.integer(0, 2), ...random.pick([[], [String(random.integer(0, 7))]]));
    const stored = history.filter(({ outcome }) => outcome !== 'refused').sort((a, b) => a.start - b.start);
    const log = changed(stored.map(({ value }) => value!));
    const copies = copiesOf(log.join(''), log.join(''), changed(log).join(''));
    const claims = { delivery: random.pick(['exactly-once', 'at-least-once'] as const), ordered: random.float() < 0.7 };
    const result = checkLog(history, copies, claims);
    const counts = Object.fromEntries(MESSAGE_MISTAKES.map((mistake) => [mistake, result[mistake].count]));
    const expected = naive(history, copies, claims);
    if (JSON.stringify(counts) !== JSON.stringify(expected)) expect({ history, copies, ...counts }).toEqual(expected);
    for (const mistake of MESSAGE_MISTAKES) if (result[mistake].count > 0) seen.add(mistake);
    if (result.valid) seen.add('valid');
  }
  expect([...seen].sort()).toEqual([...MESSAGE_MISTAKES, 'valid'].sort());
});
