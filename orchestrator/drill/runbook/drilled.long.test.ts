// @needs quiet-machine alertmanager

/** The runbooks of a user's system in one drill: true ones, wrong ones, and one that was written for production. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { stringify } from 'yaml';
import { Homes } from '../../testing/bare/home.ts';
import { type Ended, Playground } from '../../testing/cli.ts';

const homes = new Homes();
const playground = new Playground();
const manifest = homes.with('drilled', '');
const home = dirname(manifest);
const damage = join(home, 'damage');

const fenced = (info: string, ...lines: string[]) => [`\`\`\`${info}`, ...lines, '```', ''].join('\n');
const RUNBOOKS = {
  Right:
    fenced('console drill', '$ curl -sm 1 "$NODE_URL/metrics" || echo "$NODE: no answer"', '1: no answer') +
    fenced('promql drill', 'up{job="bare"}  # the drill shows {node="$NODE"} 0'),
  WrongCommand: fenced('console drill', '$ curl -sm 1 "$NODE_URL/metrics" | cat || echo "no answer"', 'no answer'),
  WrongQuery: fenced('promql drill', 'up{job="bare"}  # the drill shows only 0', 'no_such_metric', 'sum('),
  LongRight: fenced('console drill', '$ curl -sm 1 "$NODE_URL/metrics" || echo "$NODE: no answer"', '1: no answer'),
  LongWrong: fenced('console drill', '$ echo "node $NODE"', 'node 2'),
  Unmarked: fenced('bash', `touch ${damage}`),
};
const ALERTS = Object.keys(RUNBOOKS);
const isLong = (alert: string) => alert.startsWith('Long');

let ended: Ended;
beforeAll(async () => {
  const rules = ALERTS.map((alert) => ({
    alert,
    expr: 'up{job="bare"} == 0',
    for: isLong(alert) ? '5m' : '3s',
    labels: { severity: 'critical' },
    annotations: { summary: 'Down.', drill: 'drills/paused', runbook_url: `runbooks/${alert}.md` },
  }));
  const scenario = {
    version: 2,
    id: 'paused',
    title: 'A node is paused',
    system: 'bare',
    load: { script: 'steady.ts', rate: '10/s', duration: '24s' },
    faults: [{ name: 'sleeps', at: '2s', pause: 'node:1', heal_after: '18s' }],
    criteria: [
      ...ALERTS.map((alert) => ({
        alert,
        expect: 'firing',
        during: 'sleeps',
        stretch: isLong(alert) ? 'auto' : undefined,
      })),
      { alert: 'others', not_judged: 'a drill is about its own alerts' },
    ],
  };
  mkdirSync(join(home, 'scenarios/drills'));
  writeFileSync(join(home, 'scenarios/drills/paused.yaml'), stringify(scenario));
  writeFileSync(join(home, 'rules/bare.rules.yml'), stringify({ groups: [{ name: 'bare', rules }] }));
  for (const [alert, text] of Object.entries(RUNBOOKS)) writeFileSync(join(home, `runbooks/${alert}.md`), text);
  ended = await playground.run('drill', ...ALERTS, '--system', manifest, '--no-healthy', '--page');
}, 600_000);

afterAll(async () => {
  await playground.remove();
  homes.remove();
});

test('a true runbook passes', () => {
  expect(ended.stdout).toMatch(/^Right .* 2 of 2 true +✔ pass$/m);
});

test('a command that shows something else fails the drill', () => {
  expect(ended.stdout).toMatch(/^WrongCommand .* 0 of 1 true +✘ fail$/m);
  expect(ended.stdout).toMatch(/runbooks\/WrongCommand.md: `curl .*` should show `no answer`, but printed nothing/);
  expect(ended.code).toBe(1);
});

test('so does a query with other values, without a result, or with a mistake', () => {
  expect(ended.stdout).toMatch(/^WrongQuery .* 0 of 3 true +✘ fail$/m);
  expect(ended.stdout).toMatch(/should show only 0, but showed 1 .*0 \(node 1\)/);
  expect(ended.stdout).toContain('`no_such_metric` should show a result, but showed no result');
  expect(ended.stdout).toContain('`sum(` was rejected by Prometheus');
});

test('the commands of an alert that fires only in stretched time run while it is pending', () => {
  expect(ended.stdout).toMatch(/^LongRight .* 1 of 1 true +✔ pass$/m);
  expect(ended.stdout).toMatch(/^LongWrong .* 0 of 1 true +\? inconclusive$/m);
  expect(ended.stdout).toContain('but printed `node 1`. But the alert was only pending');
  expect(ended.stderr).toContain('LongRight (node 1) fires, in simulated time');
});

test('a block without the mark is named and not run, and the drill passes as before', () => {
  expect(ended.stdout).toMatch(/^Unmarked .* 1 not run +✔ pass$/m);
  expect(ended.stdout).toContain(`Unmarked: not run (not marked \`drill\`):\n    touch ${damage}`);
  expect(existsSync(damage)).toBe(false);
});

test("the page links to the runbook's file", () => {
  expect(ended.stderr).toContain(`runbook: ${pathToFileURL(join(home, 'runbooks/Right.md'))}\n`);
});
