import { describe, expect, it } from '@jest/globals';
import { done, edn, judged } from './testing/judged.ts';

/** The read in the last entry is stale, unless it sees 2. */
const entries = (read: number) =>
  [
    [0, 'invoke', 'write', 1],
    [0, 'ok', 'write', 1],
    ['nemesis', 'info', 'start', null],
    [1, 'invoke', 'write', 2],
    [1, 'ok', 'write', 2],
    [2, 'invoke', 'read', null],
    [2, 'ok', 'read', read],
  ] as const;
type Entry = ReturnType<typeof entries>[number];

const atom = (word: string | number | null) => (typeof word === 'string' ? `:${word}` : String(word ?? 'nil'));
const map = ([process, type, f, value]: Entry) =>
  `{:process ${atom(process)}, :type :${type}, :f :${f}, :value ${atom(value)}}`;
const object = ([process, type, f, value]: Entry) => ({ process, type, f, value });
const columns = (entry: Entry) => entry.map(atom).join('\t');
const each = (line: (entry: Entry) => string) => (all: readonly Entry[]) => `${all.map(line).join('\n')}\n`;

const FORMS: Record<string, (all: readonly Entry[]) => string> = {
  'a map on each line': each(map),
  'a vector': (all) => `; a comment\n[${each(map)(all)}]`,
  'a list on one line': (all) => `(${all.map(map).join(' ')})`,
  'a test with its history': (all) => `{:name "x", :history [${each(map)(all)}]}`,
  records: each((entry) => `#jepsen.history.Op${map(entry)}`),
  'names with namespaces': each((entry) => map(entry).replace(':f :', ':f :my.test/')),
  exceptions: each((entry) => map(entry).replace('}', ', :exception #error {:via [{:at [a.B c "D.java" 1]}]}}')),
  'an array of JSON': (all) => JSON.stringify(all.map(object), null, 2),
  'lines of JSON': each((entry) => JSON.stringify(object(entry))),
  'history.txt': each(columns),
  'aligned columns': each((entry) => columns(entry).replaceAll('\t', '   ')),
  'an old log': each((entry) => `INFO  jepsen.util - ${columns(entry)}`),
  'a log of 2017': each((entry) => `INFO [2017-03-30 10:00:00,123] jepsen worker 3 - jepsen.util ${columns(entry)}\r`),
  'a new log': each(
    (entry) => `[main] é {:process 3 :type :ok :f :x\n2024-01-01 10:00:00\tINFO\t[w 1] jepsen.print: ${columns(entry)}`,
  ),
  'a log in JSON': each((entry) => `{"message":"Run"}\n${JSON.stringify({ level: 'INFO', message: columns(entry) })}`),
};

describe('the forms of a history', () => {
  it.each(Object.entries(FORMS))('reads %s', async (_, write) => {
    expect(await judged(write(entries(2)))).toMatchObject({ valid: true, operations: 3 });
    expect(await judged(write(entries(1)))).toMatchObject({ valid: false, operations: 3 });
  });

  it('explains a violation by its lines', async () => {
    const { findings, notes } = await judged(each(map)(entries(1)));
    expect(findings).toMatchObject([
      {
        text: 'process 2 (lines 6–7) read 1, but no order of these 2 operations allows that',
        lines: [4, 5, 6, 7],
      },
    ]);
    expect(findings[0]!.details).toEqual([
      'whatever value the earlier operations left (1 was written in lines 1–2):',
      'lines 4–5  process 1 wrote 2',
      'lines 6–7  process 2 read 1  <- not possible',
    ]);
    expect(notes).toContain('1 nemesis entry is left out');
  });

  it('reads entries whose names differ from those of the entry before', async () => {
    const history = [
      '{:process 0, :type :invoke, :f :cas, :value[nil 1]}',
      '{:process 0, :type :ok, :f :cas, :values 9, :value[nil 1]}',
      '{:process 0, :type :invoke, :final? false, :f :cas, :value [1',
      '2]}',
      '{:process 0, :type :ok,',
      ' :f :cas, :value [1',
      '2]}',
      '{:process 0, :type :invoke,',
      ' :f :read}',
      '{:value 1, :f :read, :type :ok, :process 0}',
    ];
    expect((await judged(history.join('\n'))).findings).toMatchObject([{ lines: [3, 5, 8, 10] }]);
  });

  it('counts entries where they share a line', async () => {
    const { findings } = await judged(JSON.stringify(entries(1).map(object)));
    expect(findings[0]!.text).toContain('process 2 (entries 6–7) read 1');
  });
});

describe('bad input', () => {
  const write = done('write', '1');

  it.each(['a map on each line', 'a vector', 'records', 'lines of JSON', 'an old log'])(
    'calls %s neither wrong nor wrongly whole, wherever it is cut off',
    async (form) => {
      const text = FORMS[form]!(entries(2)).trimEnd();
      const from = text.lastIndexOf('\n', text.length - 50) + 1;
      for (let length = from; length < text.length; length++) {
        const part = text.slice(0, length);
        const isWhole = form !== 'a vector' && /(\n|}|\tnil)$/.test(part);
        const expected = isWhole ? { valid: true } : { valid: 'unknown', reason: expect.stringContaining('cut off') };
        expect({ part, ...(await judged(part)) }).toMatchObject({ part, ...expected });
      }
    },
  );

  it('reports a violation before the cut', async () => {
    const { valid, notes } = await judged(`${each(map)(entries(1))}{:process 3, :ty`);
    expect(valid).toBe(false);
    expect(notes).toContain('the file is cut off in line 8');
  });

  it.each([
    ['', 'no operation: expected maps'],
    ['[]', 'no operation: the history is empty'],
    ['INFO starting\nINFO done\n', 'no operation: expected maps'],
    [edn(':nemesis info start'), 'no client operations, only 1 nemesis entry'],
    [edn(write, done('swap', '2'), done('read', 'nil', '2')), 'has no :swap (1 operation, first in lines 3–4)'],
    [edn('1 ok write 2', done('read', 'nil', '2')), '1 completion has no invocation, first in line 1'],
    [edn('0 ok write 2', '1 ok read 2'), 'the history has no invocations'],
    [edn(write).replaceAll('{', '{:index 1 '), 'the :index in line 2 is not above the one before'],
  ])('does not decide %j', async (text, reason) => {
    const judgement = await judged(text, { model: 'cas-register' });
    expect(judgement).toMatchObject({ valid: 'unknown', reason: expect.stringContaining(reason) });
  });

  it('leaves out unknown operations when told to, and says so', async () => {
    const { valid, notes } = await judged(edn(write, done('stats', '2')), { ignore: ['stats'] });
    expect(valid).toBe(true);
    expect(notes).toContain('1 operation is left out by --ignore');
  });

  it('says that a register shows nothing if it was never read', async () => {
    const unread = edn(write, done('read', 'nil', 'nil', 'fail'));
    expect((await judged(unread)).notes).toContainEqual(expect.stringContaining('shows nothing'));
    expect((await judged(edn(write, done('cas', '[1 2]')))).notes).toEqual([
      'the model was inferred from the operations',
    ]);
  });

  it('says that nothing but failures show nothing', async () => {
    const { notes } = await judged(edn(done('write', '1', '1', 'fail')), { model: 'register' });
    expect(notes).toEqual([
      '1 failed operation is left out',
      'no operation succeeded, so the history shows nothing about the system',
    ]);
  });

  it.each([
    ['register', edn(write, done('cas', '[1 2]')), 'the model register has no :cas: try --model cas-register'],
    ['queue', edn(write), 'the model queue has no :write: try --model cas-register'],
    ['counter', edn(done('add', '1'), done('read', 'nil', '#{1}')), 'line 4: the value of :read is #{1}'],
    ['set', edn(done('add', '1'), done('read', 'nil', '1')), 'this model needs a set or a vector'],
    ['list-append', edn(done('txn', '[[:push 1 2]]')), 'this model needs steps such as [:append key element]'],
    ['cas-register', edn(done('cas', '3')), 'line 1: the value of :cas is 3, and this model needs [expected new]'],
    [undefined, edn(done('rotate', '1')), 'its operations (:rotate) do not identify the model: pass --model'],
    ['register', edn(write, '0 okay write 1'), 'line 3: the type is :okay'],
    ['register', '0\t:okay\t:write\t1\n', 'line 1: the type is :okay'],
    ['register', '0\t:invoke\t:cas\t[1\n', 'line 1: the line ends inside a value'],
    ['register', `${edn(write)}oops\n${edn(write)}`, 'line 3: oops appears where an operation is expected'],
    ['register', edn('0 invoke write 1', '0 ok read 1'), 'line 2: process 0 completes :read, but invoked :write'],
    ['register', '{"header":{"version":1}}\n', 'this file is from a Gameday run'],
  ] as const)('refuses what is no history of the model %s (%#)', async (model, text, reason) => {
    expect(await judged(text, { model })).toMatchObject({ valid: null, reason: expect.stringContaining(reason) });
  });
});
