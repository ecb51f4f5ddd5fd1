import { expect, jest, test } from '@jest/globals';
import { simulatedOperations } from '../testing/operations.ts';
import { addObservation, writeObservation } from './history.ts';
import type { Call } from './http.ts';
import { attemptOutcome } from './operation.ts';

const request = jest.fn();
jest.unstable_mockModule('k6/http', () => ({ default: { request } }), { virtual: true });
const { send } = await import('./http.ts');

const PLAIN: Call = { method: 'POST', path: '/counters/a/increment', name: 'increment' };
const KEYED: Call = { ...PLAIN, idempotencyKey: 'one' };

// The responses are those of k6 1.2.3.
const NEVER_CONNECTED = {
  status: 0,
  error_code: 1212,
  remote_ip: '',
  body: null,
  headers: {},
  timings: { blocked: 0, connecting: 0, duration: 0 },
};
const DIED_WITH_REQUEST = {
  ...NEVER_CONNECTED,
  remote_ip: '127.0.0.1',
  timings: { blocked: 0, connecting: 0, duration: 14.7 },
};

/** @param connecting 0 when k6 began on a connection that it had @param isNew whether the node answered on a new one */
function refusal(status: number, { connecting, isNew }: { connecting: number; isNew: boolean }) {
  return {
    status,
    error_code: 1000 + status,
    remote_ip: '127.0.0.1',
    body: JSON.stringify({ error: { definite: true } }),
    headers: isNew ? { 'X-New-Connection': 'true' } : {},
    timings: { blocked: 3.1, connecting, duration: 56.3 },
  };
}

/** An operation whose first attempt gets this response. No later one gets a connection. */
function operate(call: Call, first: object) {
  request.mockReset().mockReturnValue(NEVER_CONNECTED).mockReturnValueOnce(first);
  const { operations } = simulatedOperations();
  return operations.run(({ timeoutSeconds }) => send('http://127.0.0.1', call, timeoutSeconds));
}

test.each([
  ['finds the node dead', DIED_WITH_REQUEST],
  ['is refused by the next life of the node', refusal(503, { connecting: 0, isNew: true })],
  ['finds no entry', refusal(404, { connecting: 0, isNew: true })],
])('a write is unknown when k6 sends it again by itself, and the second copy %s', (_, response) => {
  const result = operate(KEYED, response);
  expect(addObservation('a', 30, result)?.outcome).toBe('unknown');
  expect(writeObservation('update', 'a', 'b', result)?.outcome).toBe('unknown');
});

test.each([
  ['never had a connection', KEYED, NEVER_CONNECTED],
  ['is refused on an old connection', KEYED, refusal(503, { connecting: 0, isNew: false })],
  ['is refused on a connection that was made for it', KEYED, refusal(503, { connecting: 3, isNew: true })],
  ['has no key, so that k6 tries again only if nothing was sent', PLAIN, DIED_WITH_REQUEST],
])('a write has not happened when it %s', (_, call, response) => {
  expect(addObservation('a', 30, operate(call, response))).toBeNull();
});

test('an attempt during which the node died is broken, not refused', () => {
  request.mockReset().mockReturnValue(DIED_WITH_REQUEST);
  expect(attemptOutcome(send('http://127.0.0.1', KEYED, 2))).toBe('broken');
});
