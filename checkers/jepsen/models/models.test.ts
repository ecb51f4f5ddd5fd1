import { describe, expect, it } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import type { Settings } from '../settings.ts';
import { done, edn, judged } from '../testing/judged.ts';

type Row = readonly [name: string, valid: boolean | 'unknown', history: string, settings?: Settings];

const read = (value: string) => done('read', 'nil', value);
const failed = (f: string, value: string) => done(f, value, value, 'fail');

function itJudges(model: Settings['model'], rows: readonly Row[]): void {
  for (const [name, valid, history, settings] of rows)
    it(`${name}: ${valid}`, async () => {
      expect(await judged(history, { model, ...settings })).toMatchObject({ valid });
    });
}

describe('cas-register', () => {
  const one = done('write', '1');
  const failedCas = edn(one, failed('cas', '[1 2]'), read('1'));
  const keyed = (seen: string) =>
    edn(done('write', '[:a 1]'), done('write', '[:b 2]'), done('cas', '[:b [2 3]]'), done('read', '[:a nil]', seen));
  itJudges('cas-register', [
    ['a cas that fits', true, edn(one, done('cas', '[1 2]'), read('2'))],
    ['a cas that does not fit', false, edn(one, done('cas', '[3 2]'))],
    ['a cas from nil', true, edn(done('cas', '[nil 2]'), read('2'))],
    ['a failed cas that would have fitted', true, failedCas],
    ['the same, if failing means a mismatch', false, failedCas, { failedCas: 'mismatch' }],
    ['the same, with an error', true, failedCas.replace(':fail', ':fail :error :down'), { failedCas: 'mismatch' }],
    ['a read of a failed write', false, edn(failed('write', '1'), read('1'))],
    ['a read that timed out', true, edn(one, done('read', 'nil', ':timed-out', 'fail'))],
    [
      'a write that happens long after its :info',
      true,
      edn('1 invoke write 2', '1 info write :timed-out', one, read('2')),
    ],
    ['a write without a completion', true, edn('1 invoke write 2', one, read('1'), read('2'))],
    ['such a write, twice', false, edn('1 invoke write 2', read('2'), one, read('2'))],
    ['nil after a write', false, edn(one, read('nil'))],
    ['the same, as Knossos has it', true, edn(one, read('nil')), { nilRead: 'ignored' }],
    ['nil that was written', true, edn(read('nil'), one, done('write', 'nil'), done('write', 'nil'), read('nil'))],
    ['a value from before', 'unknown', edn(read('0'))],
    ['the same, if the register began empty', false, edn(read('0')), { initial: 'nil' }],
    ['the same, if it is the first', true, edn(read('0')), { initial: '0' }],
    ['a keyword for a text', false, edn(done('write', '"a"'), read(':a'))],
    ['independent keys', true, keyed('[:a 1]')],
    ["another key's value", false, keyed('[:a 3]')],
  ]);
});

describe('a failed cas that would have fitted', () => {
  const log = (prefix: string, ...entries: string[]) =>
    ['invoke :write 1', 'ok :write 1', ...entries].map((entry) => `${prefix}0 :${entry}\n`).join('');
  const bare = (...entries: string[]) => log('INFO  jepsen.util - ', 'invoke :cas [1 2]', ...entries);
  const refusal = 'fail :cas [1 2]';
  itJudges('cas-register', [
    ["in a log like Porcupine's", false, bare(refusal)],
    ['the same, if the flag says otherwise', true, bare(refusal), { failedCas: 'ignored' }],
    ['the same, beside a read that timed out', false, bare(refusal, 'invoke :read nil', 'fail :read :timed-out')],
    ['the same, beside a write that fails without an error', true, bare(refusal, 'invoke :write 2', 'fail :write 2')],
    ['the same, with an error', true, bare(`${refusal}  :down`)],
    ['the same, with an error for a value and no line end', true, bare('fail :cas :timed-out').trimEnd()],
    ['in another log', true, log('', 'invoke :cas [1 2]', refusal)],
  ]);

  it('names the other reading', async () => {
    expect((await judged(bare(refusal))).notes).toContainEqual(expect.stringContaining('--failed-cas ignored'));
  });
});

describe('a register that is too hard', () => {
  // All at once: a walk between twelve values, and two changes of which only one can come last.
  const prng = new Prng(1);
  const walk = Array.from({ length: 150 }, () => prng.integer(0, 12));
  const changes = [...walk.map((to, step) => `[${walk[step - 1] ?? 0} ${to}]`), '[3 77]', '[4 78]'];
  const all = (type: string) => changes.map((change, process) => `${process} ${type} cas ${change}`);
  const history = edn(done('write', '0'), all('invoke'), all('ok'));

  it.each([
    [{ timeLimitMs: 20 }, 'the search ran out of time: raise --time-limit'],
    [{ memoryLimitBytes: 1 << 16 }, 'the search ran out of memory: raise --memory-limit'],
  ])('is unknown within %j', async (limits, reason) => {
    expect(await judged(history, {}, limits)).toMatchObject({ valid: 'unknown', reason });
  });
});

describe('mutex', () => {
  const [acquire, release] = [done('acquire', 'nil'), done('release', 'nil')];
  itJudges('mutex', [
    ['turns', true, edn(acquire, failed('acquire', 'nil'), release, acquire)],
    ['two holders', false, edn(acquire, acquire)],
    ['a release of unknown outcome', true, edn(acquire, '1 invoke release', acquire)],
  ]);
});

describe('list-append', () => {
  const append = done('txn', '[[:append :x 1]]');
  const stale = edn(append, done('txn', '[[:r :x nil]]'), done('txn', '[[:r :x nil]]', '[[:r :x [1]]]'));
  const skew = edn('0 ok txn [[:r :x nil] [:append :y 1]]', '1 ok txn [[:r :y nil] [:append :x 1]]');
  const untimed = edn('0 ok txn [[:append :x 1]]', '1 ok txn [[:r :x [1]]]');
  itJudges('list-append', [
    ['a stale read', false, stale],
    ['the same, without real time', true, stale, { isolation: 'serializable' }],
    ['the same, within a session', false, stale, { isolation: 'strong-session-snapshot-isolation' }],
    [
      'the same, in another session',
      true,
      stale.replace(/process 0(?=.*:append)/g, 'process 1'),
      { isolation: 'strong-session-serializable' },
    ],
    ['write skew', false, skew, { isolation: 'serializable' }],
    ['the same, where it is allowed', true, skew, { isolation: 'snapshot-isolation' }],
    ['no invocations', true, untimed],
    ['the same, if real time is asked for', 'unknown', untimed, { isolation: 'strict-serializable' }],
    ['an aborted read', false, edn(append, failed('txn', '[[:append :x 2]]'), done('txn', '[[:r :x [1 2]]]'))],
    ['a read of an unknown append', true, edn('1 invoke txn [[:append :x 1]]', done('txn', '[[:r :x [1]]]'))],
  ]);

  it('names the lines of a cycle', async () => {
    expect((await judged(stale)).findings).toMatchObject([{ type: 'G-single-realtime', lines: [2, 4] }]);
  });
});

describe('sets', () => {
  const adds = [...done('add', '1'), ...done('add', '2')];
  itJudges('set', [
    ['all elements', true, edn(adds, '1 invoke add 3', '2 invoke add 4', read('#{1 2 3}'))],
    ['a lost element', false, edn(adds, read('[2]'))],
    ['an element from nowhere', false, edn(adds, read('[1 2 9]'))],
    ['no read', 'unknown', edn(adds)],
    ['an add after the last read', 'unknown', edn(adds, read('[1 2]'), done('add', '3'))],
    ['a loss before a cut', 'unknown', `${edn(adds, read('[2]'))}{`],
  ]);
  itJudges('set-full', [
    ['an element that comes late', true, edn(adds, read('[1]'), read('[1 2]'))],
    ['an element that was read and goes', false, edn(adds, '1 invoke add 3', read('[1 2 3]'), read('[1 2]'))],
    ['a read beside the add', true, edn(adds, '1 invoke read', done('add', '3'), '1 ok read [1 2]')],
    ['nothing stable', 'unknown', edn('1 invoke add 1', read('[]'))],
  ]);
  const linearizable = { linearizable: true };
  const late = edn(adds, read('[1]'), read('[1 2]'));
  itJudges(undefined, [
    ['an element that comes late, if no read may lag', false, late, linearizable],
    [
      'one that is read, goes and comes',
      false,
      edn('1 invoke add 3', read('[3]'), read('[]'), read('[3]')),
      linearizable,
    ],
    [
      'one that a read beside its add lacks',
      true,
      edn('1 invoke read', adds, '1 ok read []', read('[1 2]')),
      linearizable,
    ],
  ]);

  it('names the read that lags', async () => {
    expect((await judged(late, linearizable)).findings).toMatchObject([{ type: 'stale', lines: [3, 4, 5, 6] }]);
    expect(await judged(late, { ...linearizable, model: 'set' })).toMatchObject({ valid: null });
  });
});

describe('broadcast', () => {
  const sent = edn(done('broadcast', '1'), done('broadcast', '2'), read('[1]'));
  const final = (process: number, messages: string) =>
    edn(`${process} invoke read`, `${process} ok read ${messages}`).replaceAll('}', ', :final? true}');
  itJudges(undefined, [
    ['messages that reach all nodes late', true, sent + final(0, '[2 1]') + final(1, '[1 2]')],
    ['a message that reaches no node', false, sent + final(0, '[1]') + final(1, '[1]')],
    ['one that reaches only the node that is read last', false, sent + final(0, '[1]') + final(1, '[1 2]')],
    ['one that nobody sent', false, sent + final(0, '[1 2 3]')],
    ['no read', 'unknown', edn(done('broadcast', '1'))],
  ]);
});

describe('counter', () => {
  const adds = [...done('add', '5'), ...failed('add', '100'), '1 invoke add 2', '2 invoke add -1'];
  itJudges('counter', [
    ['reads within the bounds', true, edn(adds, read('4'), read('7'))],
    ['a read below them', false, edn(adds, read('3'))],
    ['a read above them', false, edn(adds, read('8'))],
    ['a read beside an add', true, edn('1 invoke read', done('add', '5'), '1 ok read 0')],
  ]);
});

describe('pn-counter', () => {
  const lagging = edn(done('add', '5'), failed('add', '100'), '1 invoke add 2', '2 invoke add -1', read('0'));
  const final = (value: number) => lagging + edn(read(`${value}`)).replaceAll('}', ', :final? true}');
  itJudges(undefined, [
    ['a read that lags, and a final one that is a sum', true, final(6)],
    ['a final read that lags', false, final(0)],
    ['a final read between two sums', false, edn('3 invoke add 10') + final(10)],
    ['no final read', 'unknown', lagging, { model: 'pn-counter' }],
    ['the read that lags, as Jepsen has it', false, final(6), { model: 'counter' }],
  ]);
});

describe('queue', () => {
  const sent = [...done('enqueue', '1'), ...done('enqueue', '2')];
  const drain = (messages: string) => done('drain', 'nil', messages);
  const undrained = edn(sent, done('dequeue', 'nil', '2'));
  itJudges('queue', [
    ['all messages', true, edn(sent, done('dequeue', 'nil', '2'), drain('[1 2]'))],
    ['a repeated one under exactly-once', false, edn(sent, drain('[1 2 2]')), { delivery: 'exactly-once' }],
    [
      'another order, if order is promised',
      false,
      edn(sent, done('dequeue', 'nil', '2'), drain('[1]')),
      { ordered: true },
    ],
    ['a lost message', false, edn(sent, drain('[2]'))],
    ['a message from nowhere', false, edn(sent, drain('[1 2 3]'))],
    ['no drain', 'unknown', undrained],
    ['the same, said to be drained', false, undrained, { drained: true }],
    ['the same, found empty', false, undrained + edn(done('dequeue', 'nil'))],
    ['a dequeue that may have the message', 'unknown', edn(sent, '1 invoke dequeue', drain('[2]'))],
    ['a drain that may have both', 'unknown', edn(sent, '1 invoke drain', drain('[]'))],
  ]);
});

describe('the model that is not given', () => {
  it.each([
    ['cas-register', edn(done('write', '1'))],
    ['mutex', edn(done('acquire', 'nil'))],
    ['list-append', edn(done('txn', '[[:append 1 1] [:r 1 nil]]'))],
    ['counter', edn(done('add', '[:a 1]'), done('read', '[:a nil]', '[:a 1]'))],
    ['set', edn(done('add', '1'), read('[1]'))],
    ['set-full', edn(done('add', '1'), read('[1]'), read('[1]'))],
    ['queue', edn(done('enqueue', '1'))],
    [null, edn(done('add', '1'))],
  ])('is %s', async (model, history) => {
    expect(await judged(history)).toMatchObject({ model });
  });
});
