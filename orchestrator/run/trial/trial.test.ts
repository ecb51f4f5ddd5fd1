import { expect, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import { trialResult } from './result.ts';
import { Trial } from './trial.ts';

/** Performs a trial that breaks off after its only node has ended with that line. */
async function breakOff(cause: string, load: object | null) {
  const exits = [{ name: 'node 0', at: 5000, how: 'exited with code 2', cause }];
  const faults = [{ name: 'cut', kind: 'partition', node: 0, injectedAt: 4000 }];
  const record = { scenario: { examinesMembers: true }, faults, exits, load } as unknown as RunRecord;
  const journal = {
    record,
    directory: { path: '/nowhere' },
    update: (change: object) => Object.assign(record, change),
  };
  const manifest = { nodes: { default: 1 } };
  const options = { loaded: { scenario: { nodes: 1, load: {} }, manifest }, signal: new AbortController().signal };
  const experiment = {
    cluster: { nodes: [], all: [{ index: 0, name: 'node 0' }] },
    load: () => Promise.reject(new Error('the proxy has ended')),
  };
  const trial = new Trial({ options, journal } as never);
  await trial.steps(experiment as never).catch((error) => trial.failed(error));
  for (const step of Object.values(trial.cleanUp()).flat()) await step();
  return trialResult(record, new Set());
}

test.each([{ from: 1000 }, null])('a crash counts even if the trial breaks off, with the load %j', async (load) => {
  expect(await breakOff('panic: bad wal', load)).toMatchObject({
    objections: [{ checker: 'crash', anomaly: 'panic: bad wal' }],
    problem: expect.stringContaining('the proxy has ended'),
  });
});

test('an end keeps its excuse if the trial breaks off', async () => {
  expect((await breakOff('error: lost the quorum', { from: 1000 })).objections).toEqual([]);
});
