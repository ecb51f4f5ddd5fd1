import { describe, expect, it } from '@jest/globals';
import type { Model } from '../../../api/checkers.ts';
import type { Claims } from '../../../api/claims.ts';
import { Prng } from '../../../basics/prng.ts';
import { checkLinearizabilityAtOnce } from '../../algorithms/linearizability.ts';
import { mutate, simulate } from '../../algorithms/testing/simulated_register.ts';
import { FINAL_READER } from '../../history/final_reads.ts';
import { historyOf } from '../../history/history.ts';
import type { Operation } from '../../types/findings.ts';
import { judged } from '../testing/judged.ts';
import { formatLines, toEntries } from './entries.ts';
import { FORMS, type Form } from './forms.ts';

async function answerOf(model: Model, operations: readonly Operation[], claims: Claims = {}) {
  const form = FORMS[model] as Form;
  const entries = [...toEntries(form.convert(operations), form.settings(claims))];
  const [inEdn, inJson] = await Promise.all(
    (['edn', 'json'] as const).map((format) => judged([...formatLines(entries, format)].join('\n'))),
  );
  expect(inJson!.valid).toBe(inEdn!.valid);
  return inEdn!.valid;
}

/** An acknowledged operation of client 0 on the key `k`, unless told otherwise. */
function at(start: number, operation: Operation['operation'], value: string | null, rest: Partial<Operation> = {}) {
  return { process: 0, operation, key: 'k', value, start, end: start + 1, outcome: 'ok', node: 0, ...rest } as const;
}

const UNKNOWN = { outcome: 'unknown', end: null } as const;
const FINAL = { process: FINAL_READER };

describe('an exported history', () => {
  it('of registers gets the answer of the run, with ties, deletes and unknown outcomes', async () => {
    const shares = { reads: 0.4, deletes: 0.15, creates: 0.15, unknown: 0.15, repeated: 0.2 };
    const answers = new Set<unknown>();
    for (let seed = 0; seed < 80; seed++) {
      const prng = new Prng(seed);
      const correct = simulate(prng, { processes: 3, operations: 14, keys: 2, ...shares, durationMax: 2, pauseMax: 1 });
      const operations = mutate(prng, correct);
      const { linearizable } = checkLinearizabilityAtOnce(historyOf(operations));
      expect({ seed, valid: await answerOf('register', operations) }).toEqual({ seed, valid: linearizable });
      answers.add(linearizable);
    }
    expect(answers).toEqual(new Set([true, false]));
  });

  it('keeps what a refused compare-and-set saw', async () => {
    const refusal = (expected: string) => at(5, 'compare_and_set', 'c', { expected, outcome: 'refused' });
    expect(await answerOf('register', [at(0, 'create', 'a'), refusal('b')])).toBe(true);
    expect(await answerOf('register', [at(0, 'create', 'a'), refusal('a')])).toBe(false);
  });

  it('gives a process one operation at a time, and none after an unknown outcome', () => {
    const operations = [at(0, 'create', 'a'), at(1, 'create', 'b', UNKNOWN), at(5, 'read', 'b'), at(9, 'read', 'b')];
    const entries = [...toEntries((FORMS.register as Form).convert(operations), {})].slice(1);
    expect(entries.map(({ process, type }) => `${process} ${JSON.parse(JSON.stringify(type))}`).join(', ')).toBe(
      '0 invoke, 1 invoke, 1 info, 0 ok, 0 invoke, 0 ok, 0 invoke, 0 ok',
    );
  });

  it('of a set shows lost writes and wrong values', async () => {
    const writes = [at(0, 'create', 'a'), at(0, 'create', 'b', { key: 'other', ...UNKNOWN })];
    const withFinal = (value: string | null) => [
      ...writes,
      at(1, 'read', value, { ...FINAL, outcome: value ? 'ok' : 'absent' }),
    ];
    expect(await answerOf('set', withFinal('a'))).toBe(true);
    expect(await answerOf('set', withFinal(null))).toBe(false);
    expect(await answerOf('set', withFinal('b'))).toBe(false);
  });

  it('of transactions keeps the isolation level, and that the final reads must show all', async () => {
    const transaction = (start: number, step: NonNullable<Operation['steps']>[number], rest = {}) =>
      at(start, 'transaction', null, { key: null, steps: [step], ...rest });
    const history = (rest: Partial<Operation>) => [
      transaction(0, ['append', 'x', '1']),
      transaction(5, ['read', 'x', ['1']]),
      transaction(9, ['append', 'x', '2']),
      transaction(20, ['read', 'x', ['1']], rest),
    ];
    expect(await answerOf('list-append', history({}), { isolation: 'serializable' })).toBe(true);
    expect(await answerOf('list-append', history(FINAL), { isolation: 'serializable' })).toBe(false);
  });

  it("of a queue keeps a client's order within one millisecond", async () => {
    const sent = [at(0, 'append', 'a'), at(1, 'append', 'b')];
    const history = (...messages: string[]) => [
      ...sent,
      ...messages.map((message, index) => at(10 + 5 * index, 'take', message, FINAL)),
      at(30, 'take', null, { ...FINAL, outcome: 'absent' }),
    ];
    expect(await answerOf('queue', history('a', 'b'))).toBe(true);
    expect(await answerOf('queue', history('b', 'a'))).toBe(false);
    expect(await answerOf('queue', history('b', 'a'), { ordered: false })).toBe(true);
    expect(await answerOf('queue', history('a'))).toBe(false);
  });
});

it.each([
  ['set', {}, null, true],
  ['set', {}, 'a', false],
  ['set', UNKNOWN, null, true],
  ['set', UNKNOWN, 'a', true],
  ['register', {}, null, true],
  ['register', {}, 'a', false],
] as const)('an exported %s with a clear %j and then the value %s is valid: %s', async (model, rest, value, valid) => {
  const kept = { key: 'kept' };
  const operations = [
    at(0, 'create', 'b', kept),
    at(2, 'create', 'a'),
    at(4, 'clear', null, rest),
    at(6, 'read', 'b', { ...FINAL, ...kept }),
    at(8, 'read', value, { ...FINAL, outcome: value === null ? 'absent' : 'ok' }),
  ];
  expect(await answerOf(model, operations)).toBe(valid);
});
