// @needs quiet-machine

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground, root } from '../testing/cli.ts';
import type { SearchResult } from './search.ts';

const LINES = ['--system', join(root, 'orchestrator/testing/lines/system.ts')];
/** One node is a correct store: its followers would lag. */
const SEARCH = ['search', ...LINES, '--nodes', '1', '--faults', 'kill,pause', '--seed', '1', '--json'];
const MINUTE_MS = 60_000;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
  playground.environment.GAMEDAY_GRAFANA = 'off';
});
afterEach(() => playground.remove());

const runs = () => readdirSync(join(playground.directory, 'runs'));

test(
  'finds a defect, and hands back a scenario that fails with it and passes without',
  async () => {
    const { code, stdout, stderr } = await playground.run(
      ...SEARCH,
      // In a register, a lost write may show first as a history that is not linearizable.
      '--workloads',
      'set',
      '--set',
      'defect=lost-write',
      '--shrink-minutes',
      '1',
    );
    const result: SearchResult = JSON.parse(stdout);
    const finding = result.finding!;
    expect([code, stderr]).toEqual([1, expect.stringContaining('FINDING')]);
    expect(finding).toMatchObject({ alert: 'AcknowledgedWriteLost', hasRepeated: true });
    expect(readFileSync(finding.scenario, 'utf8')).toMatch(/It reproduces in (\d+) of \1 trials/);
    expect(readFileSync(finding.report!, 'utf8')).toContain('AcknowledgedWriteLost');
    const page = join(result.directory, 'report.html');
    expect(readFileSync(page, 'utf8')).toContain(`href="${relative(result.directory, finding.report!)}"`);
    expect(readFileSync(finding.report!, 'utf8')).toContain(`href="${relative(dirname(finding.report!), page)}"`);
    expect(readFileSync(join(result.directory, 'junit.xml'), 'utf8')).toContain('failures="1"');
    expect(existsSync(join(finding.directory, 'history'))).toBe(true);
    expect(runs()).toHaveLength(1);
    expect((await playground.run('check', ...LINES, finding.scenario)).code).toBe(0);
    expect((await playground.run('run', ...LINES, finding.scenario, '--set', 'defect=none')).code).toBe(0);
  },
  10 * MINUTE_MS,
);

test(
  'finds nothing without the defect, and leaves nothing behind',
  async () => {
    const { code, stdout, stderr } = await playground.run(...SEARCH, '--minutes', '1');
    expect([code, stderr]).toEqual([0, expect.stringContaining('NO FINDING')]);
    expect((JSON.parse(stdout) as SearchResult).faultsPerMinute).toBeGreaterThan(0);
    expect(runs()).toEqual([]);
    expect(playground.processes()).toEqual([]);
  },
  10 * MINUTE_MS,
);

test(
  'keeps its finding when it is interrupted',
  async () => {
    const search = playground.start(...SEARCH, '--workloads', 'set', '--set', 'defect=lost-write');
    await search.says('the scenario is', 5 * MINUTE_MS);
    search.signal('SIGINT');
    const { code, stdout } = await search.ended;
    expect(code).toBe(130);
    expect(existsSync((JSON.parse(stdout) as SearchResult).finding!.scenario)).toBe(true);
    expect(playground.processes()).toEqual([]);
  },
  10 * MINUTE_MS,
);
