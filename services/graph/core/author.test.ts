import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { type ChangeRequest, propose } from './author.ts';
import type { Action } from './operation.ts';
import { Replica } from './replica.ts';
import { hashText } from './testing/operations.ts';

const PUT: Action = { action: 'put', type: 't', properties: { value: 0 } };
const REMOVE: Action = { action: 'remove' };
const change = (value: number): Action => ({ action: 'change', properties: { value } });
const request = (action: Action, sent?: number): ChangeRequest => ({ element: 'node', id: 'a', action, sent });
const valueAt = (replica: Replica) => replica.get('node', 'a')?.properties.value;

/** One attempt at one node, whose clock shows `clockMs`. */
function attempt(replica: Replica, asked: ChangeRequest, clockMs = 1000): string {
  const proposal = propose(replica, asked, { clockMs, written: clockMs, by: 'n' }, hashText);
  if (proposal.kind === 'operations') for (const entry of proposal.entries) replica.apply(entry);
  return proposal.kind === 'refused' ? proposal.reason : proposal.kind;
}

function tell(from: Replica, to: Replica): void {
  for (const entry of [...from.operations.entries()]) to.apply(entry);
}

describe('an attempt that a node takes up after its client has gone on', () => {
  test('does not bring back what was removed', () => {
    const [serving, paused] = [new Replica(), new Replica()];
    attempt(serving, request(PUT, 1));
    attempt(serving, request(REMOVE, 2));
    tell(serving, paused);
    expect(attempt(paused, request(PUT, 1), 9000)).toBe('overtaken');
    expect(valueAt(paused)).toBeUndefined();
  });

  test('does not replace a later change of which the node has not heard', () => {
    const [serving, paused] = [new Replica(), new Replica()];
    attempt(serving, request(PUT, 1));
    tell(serving, paused);
    attempt(serving, request(change(1), 2));
    attempt(serving, request(change(2), 3));
    attempt(paused, request(change(1), 2), 9000);
    tell(paused, serving);
    expect(valueAt(serving)).toBe(2);
  });

  test('does not remove what was created again', () => {
    const replica = new Replica();
    for (const [place, action] of [PUT, REMOVE, PUT].entries()) attempt(replica, request(action, place + 1));
    expect(attempt(replica, request(REMOVE, 2), 9000)).toBe('overtaken');
    expect(valueAt(replica)).toBe(0);
  });

  test('changes nothing in the end, whatever its node has heard and whatever the clocks say', async () => {
    const place = fc.nat(2);
    const step = fc.oneof(
      fc.constant({ kind: 'next' } as const),
      fc.record({ kind: fc.constant('late' as const), which: fc.nat(), at: place, clockMs: fc.nat(9000) }),
      fc.record({ kind: fc.constant('tell' as const), from: place, to: place }),
    );
    const requests = [PUT, change(1), change(2), REMOVE].map((action, index) => request(action, index + 1));
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
        const replicas = [new Replica(), new Replica(), new Replica()];
        let done = 0;
        for (const it of steps) {
          if (it.kind === 'tell') tell(replicas[it.from]!, replicas[it.to]!);
          else if (it.kind === 'late' && done > 0) attempt(replicas[it.at]!, requests[it.which % done]!, it.clockMs);
          else if (done < requests.length) attempt(replicas[0]!, requests[done++]!);
        }
        for (const replica of replicas) tell(replica, replicas[0]!);
        expect(valueAt(replicas[0]!)).toBe([undefined, 0, 1, 2, undefined][done]);
      }),
      { numRuns: 100 },
    );
  });

  test('does not create again what has its id from an idempotency key', () => {
    const replica = new Replica();
    const keyed = { ...request(PUT), isCreatedOnce: true };
    expect([keyed, keyed, request(REMOVE), keyed].map((asked) => attempt(replica, asked))).toEqual([
      'operations',
      'repeated',
      'operations',
      'removed',
    ]);
  });
});

describe('a request that says when it was sent', () => {
  test('is a repeat where an earlier attempt has arrived', () => {
    const replica = new Replica();
    for (const [place, action] of [PUT, change(1), REMOVE].entries()) {
      expect(attempt(replica, request(action, place + 1))).toBe('operations');
      expect(attempt(replica, request(action, place + 1))).toBe('repeated');
    }
  });

  test('is refused where it would lose, and is made with a time after that of the node', () => {
    const replica = new Replica();
    attempt(replica, request(PUT, 1));
    attempt(replica, request(change(1), 5));
    expect([4, 5].map((sent) => attempt(replica, request(change(2), sent)))).toEqual(['overtaken', 'overtaken']);
    attempt(replica, request(change(2), replica.clock.last + 1));
    expect(valueAt(replica)).toBe(2);
  });

  test('is refused if it is older than a minute, or than a removal that was forgotten', () => {
    const replica = new Replica();
    expect(attempt(replica, request(PUT, 1), 61_000)).toBe('overtaken');
    replica.prune(7, true);
    expect(attempt(replica, request(PUT, 7))).toBe('overtaken');
    expect(attempt(replica, request(PUT, 8))).toBe('operations');
  });
});
