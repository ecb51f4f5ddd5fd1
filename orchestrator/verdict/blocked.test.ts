import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import { RequestTally } from '../model/requests/tally.ts';
import { TimelineBuilder } from '../model/timeline/timeline.ts';
import { suspects, triedBeforeExit } from './blocked.ts';
import type { EvidenceInput } from './evidence/inputs.ts';
import { excused } from './excuses.ts';

/** Each digit is the number of failures among the nine requests of a second. */
function secondsOf(failures: string) {
  const builder = new TimelineBuilder(() => ({ faults: [] }) as never);
  for (const [place, digit] of [...failures].entries()) {
    const to = 1000 * place + 500;
    builder.add({ kind: 'http', tags: {}, startedAt: to, from: to, to, tally: new RequestTally(9, Number(digit)) });
  }
  return builder.until(1000 * failures.length);
}

const AT_START = { firstAt: -3000, countInLoad: 0 };
const WITH_EACH = { firstAt: 100, countInLoad: 90 };

test.each<[string, object, string, number | undefined, boolean]>([
  ['a database that is dialled once, and then missed', AT_START, '9999999999', undefined, true],
  ['the same for one route in five', AT_START, '0213021202', undefined, true],
  ['a provider that each request needs', WITH_EACH, '9999999999', undefined, true],
  ['a provider whose retries delay the failures', WITH_EACH, '0000009999', undefined, true],
  ['a rare route after a stray failure', { firstAt: 6500, countInLoad: 2 }, '0100001010', undefined, true],
  ['a provider that one rare request needs', { firstAt: 6500, countInLoad: 1 }, '0000001000', undefined, true],
  ['a fallback that only the fault brings out', { firstAt: 4100, countInLoad: 50 }, '0000999999', 4000, true],
  ['an update check, and a bug that shows later', AT_START, '0009999999', undefined, false],
  ['analytics for each request, and a late bug', WITH_EACH, `${'0'.repeat(40)}999`, undefined, false],
  ['an update check after the failure', { firstAt: 8000, countInLoad: 1 }, '0002222222', undefined, false],
  ['an update check, and no recovery', AT_START, '0000999999', 4000, false],
  ['analytics for each request, and no recovery', WITH_EACH, '0000999999', 4000, false],
])('%s', (_, attempts, failures, injectedAt, isSuspect) => {
  const record = { blocked: [attempts], faults: [{ injectedAt }] } as unknown as RunRecord;
  expect(suspects(record, secondsOf(failures), 'errors')).toHaveLength(Number(isSuspect));
});

test.each(['slowness', 'other'] as const)(
  'only a host that follows the load explains %s, also with a fault',
  (symptom) => {
    const record = { blocked: [AT_START, WITH_EACH], faults: [{ injectedAt: 4000 }] } as unknown as RunRecord;
    expect(suspects(record, secondsOf('0000000010'), symptom)).toEqual([WITH_EACH]);
  },
);

test.each([
  ['pay.example', { kind: 'threshold', subject: 'http_req_failed' }, 'inconclusive'],
  ['o1.ingest.sentry.io', { kind: 'threshold', subject: 'http_req_failed' }, 'fail'],
  ['pay.example', { kind: 'threshold', subject: 'http_req_duration' }, 'fail'],
  ['pay.example', { kind: 'threshold', subject: 'stale_reads' }, 'fail'],
  ['pay.example', { kind: 'checker', subject: 'durability' }, 'fail'],
  ['pay.example', { kind: 'exit', subject: 'worker' }, 'fail'],
] as const)('after %s was blocked at the start, %j is %s', (host, finding, result) => {
  const record = { blocked: [{ by: 'api', host, ...AT_START }], faults: [], scenario: {}, runtime: {} };
  const input = { record, load: { traffic: { timeline: secondsOf('5555555555') } } } as unknown as EvidenceInput;
  expect(excused({ ...finding, result: 'fail', text: '' }, input).result).toBe(result);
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
