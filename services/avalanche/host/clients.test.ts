import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { Accepting } from './accepting.ts';
import { Clients, type ClientsParts } from './clients.ts';

/** A process that has no work waiting. `connect` lets one client connect in each turn of the loop. */
function idleProcess() {
  let nowMs = 0;
  const accepting = new Accepting(() => nowMs);
  const clients = new Clients({
    accepting,
    host: { lag: 0, backlogMs: 0, elsewhereMs: 0, pauseMs: 0 },
    transactions: { unfinal: 0, unstored: 0, unstoredMs: 0 },
    metrics: { refused: { inc() {} } },
    unfinishedMax: 100,
  } as unknown as ClientsParts);
  const connect = async (turns: number, turnMs = 100) => {
    for (let turn = 0; turn < turns; turn++) {
      nowMs += turnMs;
      accepting.connected();
      await nextTurn();
    }
  };
  return { admit: (isNewConnection = true) => clients.admit(isNewConnection), connect };
}

test('new connections are refused while they have queued for more than two seconds, and others are not', async () => {
  const { admit, connect } = idleProcess();
  await connect(21);
  expect(admit).not.toThrow();
  await connect(1);
  expect(admit).toThrow('connections have queued for 2100 ms');
  expect(() => admit(false)).not.toThrow();
  await nextTurn();
  expect(admit).not.toThrow();
});

test('connections that the process keeps up with keep nobody out', async () => {
  const { admit, connect } = idleProcess();
  for (let burst = 0; burst < 10; burst++) {
    await connect(10);
    expect(admit).not.toThrow();
    await nextTurn();
  }
});

test('a pause of the process is no lasting queue', async () => {
  const { admit, connect } = idleProcess();
  await connect(1);
  await connect(1, 30_000);
  await connect(5);
  expect(admit).not.toThrow();
});
