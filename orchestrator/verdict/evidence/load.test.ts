import { describe, expect, test } from '@jest/globals';
import { type Given, inputOf, objections } from '../testing/evidence.ts';
import { loadFindings } from './load.ts';

const reasons = (given: Given) => objections(loadFindings(inputOf(given)));
const one = (pattern: RegExp) => [expect.stringMatching(pattern)];
const OTHER = 'http://127.0.0.1:3000';

/** A load by Gameday's library. */
const operations = (count: number, succeeded = count, more: object = {}): Given => ({
  metrics: { iterations: { count }, operations: { count }, operations_succeeded: { count: succeeded }, ...more },
  requests: [],
});

test.each<[string, Given, string]>([
  [
    'HTTP',
    { requests: [{ all: 117 }, { all: 3, outcome: 'error' }] },
    '120 HTTP requests to node 0: 117 served, 3 failed',
  ],
  [
    'gRPC',
    { requests: [{ all: 120, protocol: 'gRPC', address: 'localhost:9090' }] },
    '120 gRPC calls to node 0: all served',
  ],
  [
    'the library',
    {
      ...operations(120, 118),
      traffic: {
        attempts: new Map([
          ['0', 70],
          ['1', 60],
        ]),
      },
    },
    '120 operations: 118 served; their requests went to node 0 (70) and node 1 (60)',
  ],
])('a load of %s says what was served', (_, given, text) =>
  expect(loadFindings(inputOf(given))).toEqual([{ result: 'pass', text }]),
);

test.each<[object | null, string]>([
  [null, 'the load never started'],
  [{}, 'the load did not run to completion'],
  [{ exitCode: 107, logPath: 'logs/k6.log' }, 'k6 could not run the load (exit code 107): see logs/k6.log'],
])('a load of %j is no evidence', (load, text) =>
  expect(objections(loadFindings({ ...inputOf({ record: { load } }), load: null }))).toEqual([text]),
);

describe('addresses', () => {
  test.each([
    ['http://127.0.0.1:8080', 'http://localhost:8080'],
    ['http://127.0.0.1:8080', 'WS://LOCALHOST:8080'],
    ['http://127.0.0.1:8080', 'dns:///127.0.0.1:8080'],
    ['http://[::1]:8080', '[0:0:0:0:0:0:0:1]:8080'],
    ['https://shop.example.org', 'shop.example.org:443'],
    ['http://Shop.example.org:80/api/', 'http://shop.example.org'],
  ])('the node at %s is reached as %s', (url, address) => {
    const record = { nodes: [{ index: 0, url, ports: {} }] };
    expect(reasons({ record, requests: [{ all: 120, address }] })).toEqual([]);
  });

  test.each([OTHER, 'http://127.0.0.2:8080', 'http://127.0.0.1'])('%s is no node, unless `via` says so', (address) => {
    const requests = [{ all: 120, address }];
    expect(reasons({ requests })).toEqual(one(/^no request reached a node: all 120 went to http/));
    expect(reasons({ ...operations(120), requests })).toEqual(one(/^no request reached a node/));
    expect(reasons({ requests, scenario: { load: { durationMs: 6000, via: [address] } } })).toEqual([]);
  });

  test('another server may be asked beside the nodes, but not in their place', () => {
    const beside = (all: number, scenario = 'default') =>
      reasons({ requests: [{ all: 120 }, { all, address: OTHER, scenario }] });
    expect(beside(121)).toEqual([]);
    expect(beside(240)).toEqual(one(/^240 of 360 requests went to http:\/\/127.0.0.1:3000, which is not a node/));
    expect(beside(10, 'checkout')).toEqual(one(/^no request of k6's scenario "checkout" reached a node/));
  });

  test('requests that k6 did not describe or push are no evidence', () => {
    expect(reasons({ requests: [{ all: 120, address: undefined }] })).toEqual(one(/did not record the address/));
    expect(reasons({ metrics: { http_reqs: { count: 500 } } })).toEqual(one(/only 120 of k6's 500 HTTP requests/));
  });
});

describe('what was served', () => {
  test('nothing of one protocol is no pass, whatever another one served', () => {
    const calls = { all: 120, protocol: 'gRPC', address: '127.0.0.1:9090', outcome: 'error' } as const;
    expect(reasons({ requests: [{ all: 120 }, calls] })).toEqual(
      one(/^none of the 120 gRPC calls to node 0 succeeded/),
    );
    expect(reasons(operations(120, 0))).toContain(
      'none of the 120 operations of the load succeeded, so nothing was tested',
    );
  });

  test('a WebSocket that is accepted and never answered is none, unless the script only sends', () => {
    const requests = [{ all: 120, protocol: 'WebSocket' }] as const;
    const sent = { count: 120 };
    const few = { ws_sessions: sent, ws_msgs_sent: sent, ws_msgs_received: { count: 7 } };
    expect(reasons({ requests, metrics: few })).toEqual(one(/120 sent, 7 received/));
    expect(reasons({ metrics: { grpc_streams_msgs_sent: sent } })).toEqual(one(/^gRPC stream messages/));
    expect(reasons({ requests, metrics: { ws_msgs_sent: sent } })).toEqual(one(/120 sent, 0 received/));
    expect(reasons({ requests, metrics: { ws_msgs_sent: sent, ws_msgs_received: sent } })).toEqual([]);
    expect(reasons({ requests, metrics: { ws_msgs_sent: { ...sent, thresholds: { 'count>99': false } } } })).toEqual(
      [],
    );
  });

  test('bytes of another protocol count with a connection to a node and a check', () => {
    const given = { requests: [], metrics: { data_received: { count: 9000 } } };
    const checks = [{ path: '::stored', passes: 120, fails: 0 }];
    const load = { connectedNodes: [0] };
    expect(reasons({ ...given, checks })).toEqual(one(/not seen connected to a node/));
    expect(reasons({ ...given, load })).toEqual(one(/no check passed/));
    expect(reasons({ ...given, load, checks })).toEqual([]);
  });
});

describe('failures that nothing judges', () => {
  const failing = (row: object): Given => ({ requests: [{ all: 72 }, { all: 48, outcome: 'error', ...row }] });

  test('errors are no pass, unless a fault, a threshold, an objective, an alert or a drill accounts for them', () => {
    expect(reasons(failing({}))).toEqual(one(/^48 of 120 HTTP requests failed, and no alert or threshold covers that/));
    expect(reasons(failing({ calm: 0 }))).toEqual([]);
    expect(reasons(failing({ calm: 20 }))).toEqual(one(/^20 of 92 HTTP requests failed outside the faults/));
    expect(reasons(failing({ hasThreshold: true }))).toEqual([]);
    expect(reasons({ ...failing({}), scenario: { objectives: { availability: { value: 0.5 } } } })).toEqual([]);
    expect(
      reasons({ ...failing({}), alerts: [{ alert: 'A', selectors: ['k6_http_reqs_total{status="500"}'] }] }),
    ).toEqual([]);
    expect(reasons({ ...failing({}), scenario: { notJudged: [{ alert: 'others' }] } })).toEqual([]);
  });

  test.each(['k6_http_reqs_total', 'gameday_objective_availability_ratio'])(
    'an alert that reads %s need not see them',
    (selector) => {
      const objectives = selector.startsWith('k6') ? {} : { availability: { unit: 'ratio', value: 0.99 } };
      const alerts = [{ alert: 'A', selectors: [selector] }];
      expect(reasons({ ...failing({}), alerts, scenario: { objectives } })).toEqual(
        one(/^48 of 120 HTTP requests failed/),
      );
    },
  );

  test('a loop of redirects is no answer', () =>
    expect(reasons({ requests: [{ all: 1320, outcome: 'redirect' }], redirectLoops: 120 })).toEqual(
      one(/^k6 abandoned 120/),
    ));

  test('a threshold speaks only for what it selects', () => {
    const requests = [
      { all: 1000, hasThreshold: true },
      { all: 20, outcome: 'error' },
    ] as const;
    expect(reasons({ requests })).toEqual(one(/^20 of 20 HTTP requests failed/));
  });

  test('a threshold that setup() has diluted speaks for nothing', () => {
    const requests = [
      { all: 72, hasThreshold: true },
      { all: 48, outcome: 'error', hasThreshold: true },
    ] as const;
    const outsideLoad = inputOf({ requests: [{ all: 9000, hasThreshold: true }] }).load!.traffic.requests;
    expect(reasons({ requests, traffic: { outsideLoad } })).toEqual(one(/^48 of 120 HTTP requests failed/));
    const checks = [
      { path: '::setup::seeded', passes: 9000, fails: 0 },
      { path: '::body', passes: 72, fails: 48 },
    ];
    const metrics = { checks: { passes: 9072, fails: 48, thresholds: { 'rate>0.99': false } } };
    expect(reasons({ checks, metrics })).toEqual(one(/"body" failed 48 of 120/));
  });

  test('half of the requests may be rejected, if the script checks its answers', () => {
    const checks = [{ path: '::status', passes: 120, fails: 0 }];
    expect(reasons(failing({ outcome: 'rejected' }))).toEqual(one(/^48 of 120 HTTP requests failed/));
    expect(reasons({ ...failing({ outcome: 'rejected' }), checks })).toEqual([]);
    expect(reasons({ ...failing({ outcome: 'rejected', all: 100 }), checks })).toEqual(one(/^100 of 172 HTTP/));
  });

  test('a redirect is an answer only where k6 does not follow it', () => {
    const redirected = (...then: object[]) => reasons({ requests: [{ all: 120, outcome: 'redirect' }, ...then] });
    expect(redirected()).toEqual([]);
    expect(redirected({ all: 120 })).toEqual([]);
    expect(redirected({ all: 120, outcome: 'rejected' })).toEqual(one(/succeeded \(120 redirected, 120 rejected\)/));
    expect(redirected({ all: 120, address: OTHER })).toEqual(one(/succeeded \(120 redirected\)/));
    expect(redirected({ all: 60 }, { all: 60, address: OTHER, outcome: 'error' })).toEqual(one(/^60 of 120 HTTP/));
  });

  test('operations of the library', () => {
    expect(reasons(operations(120, 72))).toEqual(one(/^48 of 120 operations failed/));
    expect(reasons({ ...operations(120, 72), traffic: { iterations: { all: 120, calm: 70 } } })).toEqual([]);
  });

  test('one check does not hide among others, nor behind a threshold that is not about it', () => {
    const checks = [
      { path: '::status', passes: 1200, fails: 0 },
      { path: '::cart::body', passes: 0, fails: 30 },
      { path: '::setup::login', passes: 0, fails: 9 },
    ];
    const limited = (metric: string, fails: number, expression = 'rate>0.9') =>
      reasons({ checks, metrics: { [metric]: { passes: 1200, fails, thresholds: { [expression]: false } } } });
    const said = one(/^the check "body" failed 30 of 30 times/);
    expect(reasons({ checks })).toEqual(said);
    expect(limited('checks', 30)).toEqual([]);
    expect(limited('checks', 30, 'rate >= 0')).toEqual(said);
    expect(limited('checks{page:home}', 0)).toEqual(said);
    expect(limited('checks{page:cart}', 30)).toEqual([]);
  });

  test('checks may fail as often as the objective allows', () => {
    const checks = [{ path: '::body', passes: 116, fails: 4 }];
    expect(reasons({ checks })).toEqual([]);
    expect(reasons({ checks, scenario: { objectives: { availability: { value: 0.99 } } } })).toEqual(one(/"body"/));
  });

  test('a script that throws is named with what it throws; a fault excuses a plain one', () => {
    const said = ['the load script threw an exception in 3 of 120 iterations: TypeError: no id'];
    const traffic = { iterations: { all: 120, calm: 100 } };
    expect(reasons({ thrown: 1 })).toEqual([]);
    expect(reasons({ thrown: 3 })).toEqual(said);
    expect(reasons({ thrown: 3, traffic })).toEqual([]);
    expect(reasons({ ...operations(120), thrown: 3, traffic })).toEqual(said);
  });
});

test('another load than the planned one proves nothing about the scenario', () => {
  expect(reasons(operations(5414))).toEqual([
    "the load had 5414 iterations, but the scenario plans 120: take the script's options from `loadOptions`, or remove `rate` to keep the script's own options",
  ]);
  expect(reasons({ ...operations(30), load: { exitCode: 99 } })).toEqual([
    'the load had 30 iterations, but the scenario plans 120: a threshold with `abortOnFail` ended it early',
  ]);
});

test("a script's own load may have any size, but k6 must not drop much of it", () => {
  const own = { scenario: { load: { durationMs: 6000, own: {} } }, load: { planned: 0 } };
  expect(reasons(own)).toEqual([]);
  expect(reasons({ ...own, metrics: { dropped_iterations: { count: 80 } } })).toEqual([
    'the load had 120 iterations, but the script plans 200: k6 dropped 80, since all its virtual users were waiting for responses',
  ]);
});

test('as many operations in another time are another load', () => {
  expect(reasons({ load: { to: 1900 } })).toEqual([
    "the load lasted 900 ms, but the scenario plans 6 s: take the script's options from `loadOptions`, or remove `rate` to keep the script's own options",
  ]);
  expect(reasons({ ...operations(110), load: { exitCode: 99, to: 5000 } })).toEqual([
    'the load lasted 4 s, but the scenario plans 6 s: a threshold with `abortOnFail` ended it early',
  ]);
  // The last of two operations is due after half of the time.
  const scenario = { load: { durationMs: 6000, closed: { count: 2, concurrency: 1 } } };
  expect(reasons({ ...operations(2), scenario, load: { planned: 2, to: 4100 } })).toEqual([]);
});

test('operations that k6 did not start are missing, unless a threshold and its alert judge that', () => {
  const dropping = (count: number, more = {}) =>
    operations(120 - count, 120 - count, { dropped_iterations: { count, ...more } });
  expect(reasons(dropping(20))).toEqual([]);
  expect(reasons(dropping(60))).toEqual([
    'the load had 60 iterations, but the scenario plans 120: k6 dropped 60, since all its virtual users were waiting for responses',
  ]);
  expect(reasons(dropping(60, { thresholds: { 'count<=1': true } }))).toEqual([]);
  // While nodes do not answer, clients are busy.
  expect(reasons({ ...dropping(60), faults: [{ injectedAt: 2000, healedAt: 5000 }] })).toEqual([]);
});

test('a threshold that was met by nothing says nothing', () => {
  const thresholds = { 'p(95)<200': false };
  const metrics = {
    'http_req_duration{name:login}': { count: 0, avg: 0, 'p(95)': 0, thresholds },
    'http_req_duration{name:cart}': { count: 3, avg: 0, 'p(95)': 0, thresholds },
    checks: { passes: 0, fails: 0, value: 0, thresholds: { 'rate>0.9': false } },
    // The alert on its twin says whether there were any.
    'operation_duration{operation:read}': { count: 0, avg: 0, 'p(95)': 0, thresholds },
    complaints: { count: 0, rate: 0, thresholds: { 'count<1': false } },
  };
  expect(reasons({ metrics })).toEqual([
    expect.stringContaining('k6 had no samples for the threshold `p(95)<200` on http_req_duration{name:login}:'),
    expect.stringContaining('k6 had no samples for the threshold `rate>0.9` on checks:'),
  ]);
});

test('a Rate that only failed checks add to may stay empty', () => {
  const errors = { passes: 0, fails: 0, value: 0, thresholds: { 'rate<0.1': false } };
  expect(reasons({ metrics: { errors, checks: { passes: 120, fails: 0 } } })).toEqual([]);
  expect(reasons({ metrics: { errors } })).toEqual(one(/no samples for the threshold/));
});
