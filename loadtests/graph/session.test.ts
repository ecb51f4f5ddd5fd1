import { expect, test } from '@jest/globals';
import { changeObservation, Session } from './session.ts';

test('each change is sent after the one before, answered or not, and after all that was seen', () => {
  const session = new Session(() => 5);
  const next = () => session.sentNow()['Graph-Sent'];
  expect([next(), next()]).toEqual(['5000', '5001']);
  session.heard({ 'Graph-Time': '9000' });
  session.heard({ 'Graph-Time': '7000' });
  session.heard({});
  expect(session.afterSeen()).toEqual({ 'Graph-Time': '9000' });
  expect(next()).toBe('9001');
});

test.each<[number, boolean, string]>([
  [200, true, 'ok'],
  [404, false, 'absent'],
  [404, true, 'unknown'],
])('a delete answered with %d, earlier attempts uncertain: %p, is %s', (status, uncertain, outcome) => {
  const reply = { status, errorCode: 0, seconds: 0 };
  const result = { ok: status === 200, reply, node: 0, seconds: 0, attempts: 2, uncertain };
  expect(changeObservation('delete', 'a', null, result)?.outcome).toBe(outcome);
});
