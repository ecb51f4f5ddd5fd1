/** The sign of load behind a proxy, from the readings to the finding. The load lasts 15 s, and 8 idle seconds follow. */
import { expect, test } from '@jest/globals';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { receivedFindings } from '../verdict/evidence/received.ts';
import { inputOf } from '../verdict/testing/evidence.ts';
import { measureReceived } from './received.ts';

type Rate = (second: number) => number;

const LOAD_SECONDS = 15;
const SCRAPE = 600;
const stepsOf = (rate: Rate) =>
  Array.from({ length: 24 }, (_, second) => ({ from: second * 1000, to: (second + 1) * 1000, rate: rate(second) }));
const loaded = (rate: number, second: number) => (second < LOAD_SECONDS ? rate : 0);

/** Returns the points of a counter, each of which is from a scrape half a second before. */
function counterOf(rate: Rate) {
  const points = [[500, 0]];
  for (const step of stepsOf(rate)) points.push([step.to + 500, points.at(-1)![1]! + step.rate]);
  return points;
}

interface Given {
  /** The start of the load. */
  readonly from?: number;
  readonly proxy?: Rate;
  readonly bytes?: readonly Rate[];
  readonly requests?: Rate;
  readonly faults?: readonly Partial<FaultRecord>[];
  /** The requests that went straight to the service, beside 150 to the proxy. */
  readonly direct?: number;
  /** The requests that went straight to another tested service, which shows that load. */
  readonly beside?: number;
}

async function findingsOf({
  from = 0,
  proxy = (second) => loaded(2000, second),
  bytes = [],
  requests,
  faults = [],
  direct = 0,
  beside = 0,
}: Given) {
  const all = [
    { address: '*:80', service: 'nginx' },
    { address: 'api:3000', service: 'api' },
    { address: 'auth:80', service: 'auth' },
  ];
  const routes = { all, tested: ['api', 'auth'], behind: { nginx: ['api'] } };
  const nodes = requests ? [{ index: 0 }] : [];
  const run = { load: { from, to: LOAD_SECONDS * 1000 }, faults, routes, nodes } as unknown as RunRecord;
  const api = { queryRange: async () => [{ points: counterOf(requests!) }] };
  const replicas = { api: bytes.map(stepsOf), auth: beside > 0 ? [stepsOf(proxy)] : [] };
  const reception = { nodes: ['api'], before: [stepsOf(proxy)], tested: new Map(Object.entries(replicas)) };
  const rates = await measureReceived(reception, run, api as never);
  const { record, load } = inputOf({
    record: JSON.parse(JSON.stringify({ routes: { ...routes, intakes: rates } })),
    requests: [
      { address: 'http://shop.test', all: 150 },
      { address: 'http://api:3000', all: direct },
      { address: 'http://auth', all: beside },
    ],
  });
  return receivedFindings(record, load!.traffic);
}

test.each<[string, Given]>([
  ['a tenth of the requests', { bytes: [(second) => SCRAPE + loaded(200, second)] }],
  [
    'a request each second, over three replicas',
    { bytes: [0, 1, 2].map((own) => (second) => loaded(second % 3 === own ? 200 : 0, second)) },
  ],
  [
    'a script that sleeps for four seconds of five',
    {
      proxy: (second) => loaded(second % 5 ? 0 : 200, second),
      bytes: [(second) => loaded(second % 5 ? 0 : 200, second)],
    },
  ],
  ['load beside a job with large bursts', { bytes: [(second) => loaded(2000, second) + (second % 10 ? 0 : 1e6)] }],
  [
    'a short time before a fault',
    {
      from: 900,
      bytes: [(second) => (second === 0 ? 0 : loaded(90, second))],
      faults: [{ injectedAt: 3000, recoveredAt: 15_000 }],
    },
  ],
  ['load beside direct requests to another service', { bytes: [(second) => loaded(200, second)], beside: 150 }],
  ['requests through a Unix socket', { bytes: [() => SCRAPE], requests: (second) => 1 + loaded(10, second) }],
])('%s is a sign of load', async (_, given) => {
  expect(await findingsOf(given)).toEqual([
    { result: 'pass', text: expect.stringMatching(/^behind nginx, api .* under load/) },
  ]);
});

const periods = [2, 3, 4, 5, 7, 10, 30].flatMap((period) =>
  Array.from(
    { length: period },
    (_, phase): Rate =>
      (second) =>
        SCRAPE + (second % period === phase ? 50_000 : 0),
  ),
);

test.each<[string, readonly Given[]]>([
  ['nothing at all', [{ bytes: [() => 0] }]],
  ['scrapes that the service counts', [{ bytes: [() => SCRAPE], requests: (second) => [1, 2, 0][second % 3]! }]],
  ['the first miss of a cache', [{ bytes: [(second) => (second === 0 ? 5000 : 0)] }]],
  ['a health check or a job at any interval', periods.map((rate) => ({ bytes: [rate] }))],
  [
    "Gameday's probes during a fault",
    [
      {
        bytes: [(second) => (second >= 4 && second < 14 ? 5000 : 0)],
        faults: [{ injectedAt: 4000, recoveredAt: 14_000 }],
      },
    ],
  ],
  ['direct requests to another service', [5, 150, 1000].map((beside) => ({ bytes: [() => SCRAPE], beside }))],
  ['one request of the script that goes around the proxy', [{ bytes: [() => SCRAPE], direct: 1 }]],
])('%s is no sign of load', async (_, variants) => {
  const text = expect.stringMatching(/^nginx answered, but there is no sign that the load reached api .*host name/);
  for (const given of variants) expect(await findingsOf(given)).toEqual([{ result: 'inconclusive', text }]);
});

test('without a reading nothing is shown, unless the script calls the service itself', async () => {
  expect(await findingsOf({})).toEqual([
    { result: 'inconclusive', text: expect.stringContaining('nothing shows whether') },
  ]);
  expect(await findingsOf({ direct: 50 })).toEqual([]);
});
