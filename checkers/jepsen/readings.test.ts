import { describe, expect, it } from '@jest/globals';
import type { Settings } from './settings.ts';
import { done, edn, judged } from './testing/judged.ts';

const read = (value: string, argument = 'nil') => done('read', argument, value);
const write = (value: string, answer = value) => done('write', value, answer);
const validity = async (history: string, settings?: Settings) => (await judged(history, settings)).valid;
const unknown = (flag: string) => ({ valid: 'unknown', findings: [], reason: expect.stringContaining(flag) });

describe('the first values of several registers', () => {
  it.each([1, 12])('are in doubt for each of the %i that did not begin empty', async (count) => {
    const begun = Array.from({ length: count }, (_, key) => read(`[${key} 7]`, `[${key} nil]`));
    const history = edn(write('[99 1]'), read('[99 1]', '[99 nil]'), ...begun);
    expect(await judged(history, { model: 'cas-register' })).toMatchObject(unknown('--initial 7'));
  });
});

describe('a model that is taken from the operations', () => {
  it.each([
    ['rows', 'cas-register', edn(write('1'), write('2'), read('#{1 2}'))],
    ['merged maps', 'cas-register', edn(write('{:a 1}'), write('{:b 2}'), read('{:a 1, :b 2}'))],
    ['reads by id', 'cas-register', edn(write('1'), write('2'), read('1', '1'))],
    ['writes that return the old value', 'cas-register', edn(write('1'), write('2', '1'), read('2'))],
    ['numbers that come back as texts', 'cas-register', edn(write('1'), read('"1"'))],
    ['elements that come back as rows', 'set', edn(done('add', '1'), read('[{:id 1}]'))],
    ['messages in envelopes', 'queue', edn(done('enqueue', '1'), done('dequeue', 'nil', '{:body 1}'))],
    ['a reentrant lock', 'mutex', edn(done('acquire', 'nil'), done('acquire', 'nil'))],
    ['a counter in a log', 'counter', '0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read 0\n'],
  ] as const)('does not condemn %s, unless it is given', async (_, model, history) => {
    expect(await judged(history)).toMatchObject(unknown(`--model ${model}`));
    expect(await validity(history, { model })).toBe(false);
  });

  it.each([
    ['numbers', edn(write('1'), write('2'), read('1'))],
    ['maps', edn(write('{:a 1}'), write('{:a 2}'), read('{:a 1}'))],
  ])('finds a stale read of %s', async (_, history) => {
    expect(await validity(history)).toBe(false);
  });

  it.each([
    ['rw-register', edn(done('txn', '[[:w 1 2] [:r 1 nil]]'))],
    ['long-fork', edn(write('[[:w 1 1]]'), read('[[:r 0 nil] [:r 1 1]]', '[[:r 0 nil] [:r 1 nil]]'))],
    ['multi-register', edn(done('txn', '[[:write :x 2]]'))],
    ['kafka', edn(done('send', '[[:send 1 2]]'), done('poll', '[[:poll]]'))],
    ['unique-ids', edn(done('generate', 'nil', '7'))],
    ['causal', edn(done('read-init', 'nil', '0'), write('1'))],
    ['kv', edn(done('put', '"a"'), done('get', 'nil', '"a"'))],
  ])('is named if Gameday lacks it: %s', async (name, history) => {
    const lacking = { valid: null, reason: `its operations are those of ${name}, and Gameday has no such model` };
    expect(await judged(history)).toMatchObject(lacking);
    expect(await judged(history, { model: 'list-append' })).toMatchObject(lacking);
  });
});

describe('a first value that is not given', () => {
  it.each([
    ['is read', '4', edn(read('4'), write('1'), read('1'))],
    ['is compared', '4', edn(done('cas', '[4 5]'), read('5'))],
    ['is also written', '0', edn('1 invoke write 0', read('0'), write('1'), read('0'))],
    ['is 0, like a failed write', '0', edn(done('write', '0', '0', 'fail'), read('0'))],
    ['is that of a counter', '10', edn(read('10'), done('add', '1'), read('11'))],
  ])('is asked for if it %s', async (_, initial, history) => {
    expect(await judged(history)).toMatchObject(unknown(`--initial ${initial}`));
    expect(await validity(history, { initial })).toBe(true);
  });

  it('is asked for if a failed write has carried it, unless the model is given', async () => {
    const history = edn(done('write', '4', '4', 'fail'), read('4'));
    expect(await judged(history)).toMatchObject(unknown('--initial 4'));
    expect(await validity(history, { model: 'register' })).toBe(false);
  });

  it('is named beside the finding if the model is given, and only that value makes the history valid', async () => {
    const history = edn('1 invoke write 3', read('3'), write('1'), read('1'), read('3'));
    const notesOf = async (text: string) => (await judged(text, { model: 'register' })).notes.join();
    expect(await validity(history, { model: 'register', initial: '3' })).toBe(true);
    expect(await notesOf(history)).toContain('pass --initial 3 if it did');
    expect(await notesOf(history + edn(read('1')))).not.toContain('--initial');
  });

  it('is named beside the finding if every read of a counter is too high by it', async () => {
    const history = edn(done('add', '1'), read('11'), done('add', '2'));
    expect((await judged(history + edn(read('13')))).notes.join()).toContain('pass --initial 10');
    expect((await judged(history + edn(read('11')))).notes.join()).not.toContain('--initial');
  });

  it('does not excuse what no first value explains', async () => {
    expect(await validity(edn(read('4'), read('5'), write('1')))).toBe(false);
    expect(await validity(edn(read('nil'), read('4'), write('1')))).toBe(false);
    expect(await validity(edn(read('10'), done('add', '1'), read('10')))).toBe(false);
  });

  it('is not blamed for a later violation', async () => {
    const history = edn(
      read('[:a 0]', '[:a nil]'),
      read('[:b 0]', '[:b nil]'),
      write('[:b 1]'),
      read('[:b 0]', '[:b nil]'),
    );
    expect((await judged(history)).findings).toMatchObject([{ text: expect.stringMatching(/^key :b: .*lines 7–8/) }]);
  });
});

describe('values that are pairs', () => {
  const pairs = edn(write('[1 1]'), write('[2 2]'), read('[1 1]'));

  it('are neither keys nor values if the answer depends on it', async () => {
    expect(await judged(pairs)).toMatchObject(unknown('--keys'));
    expect(await validity(pairs, { keys: 'independent' })).toBe(true);
    expect(await validity(pairs, { keys: 'none' })).toBe(false);
  });

  it('are not taken for keys in a compare-and-set of pairs', async () => {
    const history = edn(write('[1 1]'), done('cas', '[[1 1] [2 2]]'));
    expect(await judged(history, { model: 'cas-register' })).toMatchObject(unknown('--keys'));
    expect(await validity(history, { keys: 'none' })).toBe(true);
  });

  it('need no flag if both readings agree', async () => {
    expect(await validity(edn(write('[1 1]'), write('[1 2]'), read('[1 1]')))).toBe(false);
    expect(await validity(edn(write('[1 1]'), write('[2 2]'), read('[2 2]')))).toBe(true);
  });

  it('must all be there if they are said to be keys', async () => {
    expect(await judged(pairs + edn(write('3')), { keys: 'independent' })).toMatchObject({
      valid: null,
      reason: expect.stringContaining('line 7: the value is 3'),
    });
  });
});

describe('a :time that goes back', () => {
  /** Each entry begins with its time. */
  const timed = (...entries: string[]) =>
    entries
      .map((entry) => edn(entry.replace(/^\d+ /, '')).replace('{', `{:time ${Number.parseInt(entry, 10)}, `))
      .join('');
  const writer = ['10 0 invoke write 1', '20 0 ok write 1'];
  const reader = (at: number, value: string) => [`${at} 1 invoke read`, `${at + 1} 1 ok read ${value}`];

  it.each([
    [false, true, timed(...reader(30, 'nil'), ...writer)],
    [true, false, timed(...writer, ...reader(2, 'nil'))],
    [true, false, timed(...writer, ...reader(9, 'nil'))],
    [false, true, timed(writer[0]!, ...reader(30, 'nil'), writer[1]!)],
  ])('is %s by the times and %s by the file, and so unknown (%#)', async (byTime, byFile, history) => {
    expect(await judged(history)).toMatchObject(unknown('--order time'));
    expect(await validity(history, { order: 'time' })).toBe(byTime);
    expect(await validity(history, { order: 'file' })).toBe(byFile);
  });

  it('is unknown in joined files even if both orders agree, since each may have its own clock', async () => {
    const history = timed(...writer, '12 1 invoke write 2', '13 1 ok write 2', '22 1 invoke read', '23 1 ok read nil');
    expect(await judged(history)).toMatchObject(unknown('--order time'));
  });

  it('does not matter if an entry was only written late, and both orders agree', async () => {
    const late = (value: string) => timed('11 2 invoke read', ...writer, '21 2 ok read 1', ...reader(30, value));
    expect([await validity(late('1')), await validity(late('nil'))]).toEqual([true, false]);
  });

  it('does not matter to a level without real time', async () => {
    const history = timed(
      '8 0 invoke txn [[:r 1 nil]]',
      '9 0 ok txn [[:r 1 [1]]]',
      '1 1 invoke txn [[:append 1 1]]',
      '2 1 ok txn [[:append 1 1]]',
    );
    expect(await validity(history, { isolation: 'serializable' })).toBe(true);
    expect(await validity(history)).toBe('unknown');
  });

  it.each([
    [edn(write('1')), 'line 1: the entry has no :time'],
    [timed('5 0 invoke write 1', '4 0 ok write 1'), 'line 2: by its :time the operation ends before it begins'],
  ])('cannot order a file whose times are missing or wrong (%#)', async (history, reason) => {
    expect(await judged(history, { order: 'time' })).toMatchObject({
      valid: null,
      reason: expect.stringContaining(reason),
    });
  });
});
