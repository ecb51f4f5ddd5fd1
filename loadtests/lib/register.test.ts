import { expect, jest, test } from '@jest/globals';
import { simulatedOperations } from '../testing/operations.ts';
import { History } from './history.ts';
import type { RegisterClient } from './register.ts';

const put = jest.fn();
jest.unstable_mockModule('k6/http', () => ({ default: { put } }), { virtual: true });
// The user needs k6 itself, and its store does not.
jest.unstable_mockModule('./user.ts', () => ({ StoreUser: class {} }));
const { RegisterStore } = await import('./register.ts');

// The template names its types by their place in a user's folder, so the compiler must not follow this import.
const TEMPLATE = '../../orchestrator/init/templates/loadtests/client.ts';
const { client: ofInit } = (await import(TEMPLATE)) as { client: RegisterClient };

/** Gives only the fields that a reply must have. */
const plain: RegisterClient = {
  ...ofInit,
  write(request) {
    const { status, errorCode, seconds } = ofInit.write(request);
    return { status, errorCode, seconds };
  },
};

// The responses are those of k6 1.2.3.
const NODE = 'http://127.0.0.1:8080';
const NEVER_CONNECTED = {
  status: 0,
  error_code: 1212,
  remote_ip: '',
  url: `${NODE}/registers/a`,
  request: { url: `${NODE}/registers/a` },
  timings: { blocked: 0, connecting: 0, duration: 0 },
};
const DIED_WITH_REQUEST = {
  ...NEVER_CONNECTED,
  remote_ip: '127.0.0.1',
  timings: { blocked: 0, connecting: 0, duration: 33.5 },
};
const DIED_AFTER_REDIRECT = { ...NEVER_CONNECTED, url: `${NODE}/done` };

/** The outcomes in the history of a write whose first attempt gets this response. No later one gets a connection. */
function recorded(client: RegisterClient, first: object): string[] {
  put.mockReset().mockReturnValue(NEVER_CONNECTED).mockReturnValueOnce(first);
  const { operations, time } = simulatedOperations({ nodes: 1 });
  const lines: string[] = [];
  const clocks = { wall: () => time() * 1000, monotonic: () => null };
  const history = new History({ process: 1, clocks, write: (line) => lines.push(line) });
  new RegisterStore([NODE], client, operations, history).update('a', { value: 'b' }, '');
  return lines.map((line) => (JSON.parse(line) as { outcome: string }).outcome);
}

test.each([
  ['the client of init', 'sends it again', ofInit, DIED_WITH_REQUEST],
  ['the client of init', 'follows a redirect', ofInit, DIED_AFTER_REDIRECT],
  ['a plain client', 'sends it again', plain, DIED_WITH_REQUEST],
])('a write of %s is unknown when k6 %s and gets no connection', (_, __, client, response) => {
  expect(recorded(client, response)).toEqual(['unknown']);
});

test.each([
  ['the client of init', ofInit],
  ['a plain client', plain],
])('a write of %s that never had a connection has not happened', (_, client) => {
  expect(recorded(client, NEVER_CONNECTED)).toEqual([]);
});
