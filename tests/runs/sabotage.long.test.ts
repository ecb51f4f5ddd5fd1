// @needs quiet-machine

/** Ordinary k6 scripts against broken stand-ins and a healthy one. No broken cell passes, each for its own reason; every healthy one does. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import type { Verdict } from '../../orchestrator/model/verdict.ts';
import { reservePorts } from '../../orchestrator/programs/process/ports.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { SHOP_NODE, type Shop, writeShop } from '../../orchestrator/testing/shop/home.ts';

/** A healthy server that is none of the run's nodes. */
const other = { playground: new Playground(), url: '', process: undefined as ChildProcess | undefined };

beforeAll(async () => {
  const reserved = await reservePorts(2);
  await reserved.release();
  const { ports } = reserved;
  const env = { SHOP_PORT: `${ports[0]}`, SHOP_GRPC_PORT: `${ports[1]}`, SHOP_DATA: other.playground.directory };
  other.process = spawn(process.execPath, ['--no-warnings', SHOP_NODE], { env, stdio: 'inherit' });
  other.url = `http://127.0.0.1:${ports[0]}`;
  await until(() => fetch(`${other.url}/ready`).then(Boolean, () => false), { what: 'the start of the other server' });
});

afterAll(async () => {
  other.process?.kill();
  await other.playground.remove();
});

async function run(shop: Shop, then?: (playground: Playground, home: string) => Promise<void>): Promise<Verdict> {
  const playground = new Playground();
  try {
    const home = join(playground.directory, 'home');
    const { code, stderr } = await playground.run('run', 'smoke', '--system', writeShop(home, shop));
    expect(stderr).not.toContain('error:');
    const { verdict, error } = playground.record();
    expect(error).toBeUndefined();
    expect(code).toBe({ pass: 0, fail: 1, inconclusive: 3 }[verdict!.result]);
    await then?.(playground, home);
    return verdict!;
  } finally {
    await playground.remove();
  }
}

function expectNoPass({ result, reasons }: Verdict, reason: RegExp): void {
  expect(reasons.join('\n')).toMatch(reason);
  expect(result).not.toBe('pass');
}

function expectPass({ result, reasons, evidence }: Verdict, load: RegExp): void {
  expect({ result, reasons }).toEqual({ result: 'pass', reasons: [] });
  expect(evidence!.map(({ kind }) => kind)).toEqual(['load', 'faults', 'judged', 'changes']);
  expect(evidence![0]!.findings[0]!.text).toMatch(load);
}

const NOTHING_SERVED = /none of the \d+ .* succeeded/;
const NOT_FINE = /the check "it is fine" failed/;

/** What shows that the load was served, and what gives away a refusal and an error with status 200. */
const SCRIPTS: readonly (readonly [script: string, served: RegExp, refused: RegExp, wrong: RegExp])[] = [
  ['plain.js', /HTTP requests to node 0/, NOTHING_SERVED, /ShopErrors: fired/],
  ['checks.js', /HTTP requests to node 0/, NOTHING_SERVED, NOT_FINE],
  ['thresholds.js', /HTTP requests to node 0/, NOTHING_SERVED, /k6 crossed the threshold .* on wrong_answers/],
  ['scenarios.js', /HTTP requests to node 0/, /HTTP requests of k6's scenario "checkout" failed/, NOT_FINE],
  ['grpc.js', /gRPC calls to node 0/, NOTHING_SERVED, NOT_FINE],
  ['websocket.js', /WebSocket connections to node 0/, NOTHING_SERVED, NOT_FINE],
  ['steady.ts', /operations: .* served; their requests went to node 0/, NOTHING_SERVED, /StaleRead/],
];

describe.each(SCRIPTS)('%s', (script, served, refused, wrong) => {
  test.concurrent('passes with a healthy node, also while that is killed', async () => {
    const faults = [{ name: 'dies', at: '2s', kill: 'any', heal_after: '1s' }];
    const criteria = ['ShopNodeDown', 'TargetMissing'].map((alert) => ({ alert, not_judged: 'it is killed' }));
    const longer = { load: { duration: '13s' }, variables: { SHOP_DURATION: '13s' } };
    const verdict = await run({ script, ...longer, scenario: { faults, criteria } });
    expectPass(verdict, served);
  });

  test.concurrent('does not pass with the wrong address', async () => {
    const verdict = await run({ script, variables: { BASE_URL: other.url } });
    expectNoPass(verdict, /no request (of k6's scenario "checkout" )?reached a node/);
  });

  test.concurrent('does not pass when all is refused', async () =>
    expectNoPass(await run({ script, variables: { SHOP_MODE: 'refuses' } }), refused));

  test.concurrent('does not pass on errors with status 200', async () => {
    // A script that does not read the answers leaves them to the system's own alerts.
    const variables = { SHOP_MODE: 'errs', SHOP_COUNTS_ERRORS: script === 'plain.js' ? 'yes' : '' };
    expectNoPass(await run({ script, variables }), wrong);
  });

  test.concurrent('does not pass with a fault that has no effect', async () => {
    const faults = [{ name: 'cut', at: '2s', partition: 'node:0', heal_after: '3s' }];
    expectNoPass(await run({ script, scenario: { nodes: 2, faults } }), /^fault "cut"/m);
  });
});

describe('what the user wrote', () => {
  test.concurrent('objectives of a plain script are judged by the counts of k6, again by recheck, and shown', async () => {
    const objectives = { availability: '99.9%', write_p99: '5s', read_p99: '5s' };
    const verdict = await run({ script: 'thresholds.js', scenario: { objectives } }, async (playground, home) => {
      expect(existsSync(join(home, 'summary.txt'))).toBe(true);
      const { code, stdout } = await playground.run('recheck');
      expect(code).toBe(0);
      expect(stdout).toMatch(/^what was tested\n✔ load +\d+ HTTP requests to node 0: all served$/m);
      for (const file of ['report.md', 'report.html'])
        expect(readFileSync(join(playground.runDirectory, file), 'utf8')).toContain('Alerts, objectives and checks');
    });
    expectPass(verdict, /all served/);
    expect(verdict.evidence![2]!.findings.map(({ text }) => text).slice(1)).toEqual([
      expect.stringMatching(/^availability measured by k6: 100%/),
      expect.stringMatching(/^write_p99 measured by k6: 0 of \d+ write requests/),
      expect.stringMatching(/^read_p99 measured by k6: 0 of \d+ GET or HEAD requests/),
    ]);
  });

  test.concurrent('an objective that a plain script misses fails the run', async () => {
    const scenario = { objectives: { availability: '99%' } };
    const verdict = await run({ script: 'scenarios.js', variables: { SHOP_MODE: 'refuses' }, scenario });
    expect(verdict.result).toBe('fail');
    expect(verdict.reasons[0]).toMatch(/^the availability was \d\d[.\d]*%, but the objective is 99%/);
  });

  test.concurrent('an alert whose group has no turn during the run is seen pending all the same', async () => {
    const quick = { name: 'quick', rules: [{ alert: 'ShopNodeDown', expr: 'up{job="shop"} == 0' }] };
    const rules = [
      { record: 'shop:errors:rate5m', expr: 'rate(shop_errors_total[5m])' },
      { alert: 'ShopErrors', expr: 'shop:errors:rate5m > 0', for: '10m' },
    ];
    const files = { 'rules.yml': JSON.stringify({ groups: [quick, { name: 'slow', interval: '1h', rules }] }) };
    const verdict = await run({
      script: 'plain.js',
      variables: { SHOP_MODE: 'errs', SHOP_COUNTS_ERRORS: 'yes' },
      files,
    });
    expectNoPass(verdict, /^ShopErrors: still pending at the end/);
  });

  test.concurrent('an address in `via` counts as one of the nodes', async () => {
    const verdict = await run({ script: 'plain.js', variables: { BASE_URL: other.url }, load: { via: [other.url] } });
    expectPass(verdict, /HTTP requests to localhost:\d+: all served/);
  });

  test.concurrent('a setup() of more than half a minute is waited for, and its requests are not the load', async () => {
    const slow = `import { sleep } from 'k6';
import http from 'k6/http';
import { base } from './shop.js';
export { default, options } from './plain.js';
export function setup() { for (let second = 0; second < 32; second++) { http.get(base + '/login'); sleep(1); } }
`;
    const verdict = await run({ script: 'slow.js', files: { 'loadtests/slow.js': slow } });
    expectPass(verdict, /^8[01] HTTP requests/);
  });
});
