import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import { suspects, triedBeforeExit } from './blocked.ts';

/** Each digit is the number of failures among the nine requests of a second. */
const secondsOf = (failures: string) =>
  [...failures].map((digit, place) => ({ at: 1000 * (place + 1), served: 9 - Number(digit), failed: Number(digit) }));

const AT_START = { firstAt: -3000, countInLoad: 0 };
const WITH_EACH = { firstAt: 100, countInLoad: 90 };

test.each<[string, object, string, number | undefined, boolean]>([
  ['a database that is dialled once, and then missed', AT_START, '9999999999', undefined, true],
  ['the same for one route in five', AT_START, '0213021202', undefined, true],
  ['a provider that each request needs', WITH_EACH, '9999999999', undefined, true],
  ['a provider whose retries delay the failures', WITH_EACH, '0000009999', undefined, true],
  ['a provider whose retries make the requests slow', WITH_EACH, '0000000000', undefined, true],
  ['a provider that one rare request needs', { firstAt: 6500, countInLoad: 1 }, '0000001000', undefined, true],
  ['a fallback that only the fault brings out', { firstAt: 4100, countInLoad: 50 }, '0000999999', 4000, true],
  ['an update check, and a bug that shows later', AT_START, '0009999999', undefined, false],
  ['an update check, and slow requests', AT_START, '0000000000', undefined, false],
  ['an update check after the failure', { firstAt: 8000, countInLoad: 1 }, '0002222222', undefined, false],
  ['an update check, and no recovery', AT_START, '0000999999', 4000, false],
  ['analytics for each request, and no recovery', WITH_EACH, '0000999999', 4000, false],
])('%s', (_, attempts, failures, injectedAt, isSuspect) => {
  const record = { blocked: [attempts], faults: [{ injectedAt }] } as unknown as RunRecord;
  expect(suspects(record, secondsOf(failures), true)).toHaveLength(Number(isSuspect));
});

test("analytics for each request may explain the team's alert, also in a run with a fault", () => {
  const record = { blocked: [WITH_EACH], faults: [{ injectedAt: 4000 }] } as unknown as RunRecord;
  expect(suspects(record, secondsOf('0000000000'), false)).toHaveLength(1);
});

test('an exit is put down only to what that service has just tried', () => {
  const blocked = [
    { by: 'worker', host: 'queue', firstAt: 0, lastAt: 19_000 },
    { by: 'worker', host: 'updates', firstAt: 0, lastAt: 0 },
    { by: 'api', host: 'analytics', firstAt: 0, lastAt: 20_000 },
  ];
  const record = { blocked, exits: [{ name: 'worker:1', at: 20_000 }] } as unknown as RunRecord;
  expect(triedBeforeExit(record, 'worker:1').map(({ host }) => host)).toEqual(['queue']);
});
