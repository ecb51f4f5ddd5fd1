import { once } from 'node:events';
import { afterEach, expect, jest, test } from '@jest/globals';
import type { SystemCheckers } from '../../api/system.ts';
import { readFinalStates, readOne } from './final_reads.ts';

afterEach(() => void jest.useRealTimers());

/** Reads so many nodes, each of which takes 100 s for 72,000 entries. */
async function read(count: number) {
  jest.useFakeTimers();
  const checkers: SystemCheckers = {
    model: 'ledger',
    async *readAll() {
      await new Promise((resolve) => setTimeout(resolve, 100_000));
      yield { key: 'input', value: 'transaction' };
    },
  };
  const states = readFinalStates({
    checkers,
    nodes: Array.from({ length: count }, (_, index) => ({ index, url: '', isReady: async () => true })),
    equalWithinMs: 0,
    known: 72_000,
    select: (entries) => entries,
    signal: new AbortController().signal,
  }).catch((error: Error) => error.message);
  await jest.advanceTimersByTimeAsync(101_000);
  return states;
}

test('nodes that are read at once have more time than one alone', async () => {
  expect(await read(1)).toContain('44 s');
  expect(await read(10)).toHaveLength(1);
});

test('a read that hangs is aborted, and the error names the time', async () => {
  const signals: AbortSignal[] = [];
  async function* readAll(_: string, signal: AbortSignal) {
    signals.push(signal);
    await once(signal, 'abort');
    yield Promise.reject(new Error('the bridge does not answer'));
  }
  const options = { checkers: { readAll }, signal: new AbortController().signal };
  await expect(readOne({ index: 0, url: '' }, 20, options as never)).rejects.toThrow('has not finished after 0.02 s');
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});
