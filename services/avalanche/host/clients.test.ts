import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { Accepting } from './accepting.ts';
import { Clients, type ClientsParts } from './clients.ts';

/** A process that has little work waiting. `connect` lets one client connect in each turn of the loop. */
function idleProcess(backlogMs = 0) {
  let nowMs = 0;
  const accepting = new Accepting(() => nowMs);
  const clients = new Clients({
    accepting,
    host: { lag: 0, backlogMs, elsewhereMs: 0, pauseMs: 0, overloaded() {} },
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

test('new connections are refused while they have queued for more than a second, and others are not', async () => {
  const { admit, connect } = idleProcess();
  await connect(11);
  expect(admit).not.toThrow();
  await connect(1);
  expect(admit).toThrow('connections have queued for 1100 ms');
  expect(() => admit(false)).not.toThrow();
  await nextTurn();
  expect(admit).not.toThrow();
});

test('after a refusal of queued connections, the queue of work is kept short too', async () => {
  const { admit, connect } = idleProcess(200);
  await connect(12);
  expect(() => admit(false)).not.toThrow();
  expect(admit).toThrow('connections have queued');
  expect(() => admit(false)).toThrow('this process is 200 ms behind');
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
