// @needs quiet-machine

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect } from '@jest/globals';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { testOnLinux, testWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { trialHome } from '../../commands/search/testing/trial_home.ts';
import { Playground } from '../../testing/cli.ts';
import type { SearchResult } from '../search.ts';

const MINUTE_MS = 60_000;

let playground: Playground;
let system: string[];
beforeEach(() => {
  playground = new Playground();
  playground.environment.GAMEDAY_GRAFANA = 'off';
  system = trialHome(playground, []);
});
afterEach(() => playground.remove());

const search = (...words: string[]) =>
  playground.start('search', ...system, '--nodes', '1', '--workloads', 'set', '--seed', '1', '--json', ...words);
const runs = () => orUndefined(() => readdirSync(join(playground.directory, 'runs'))) ?? [];
const read = (file: string) => orUndefined(() => readFileSync(file, 'utf8')) ?? '';
const workers = () =>
  readdirSync('/proc').filter((pid) => read(`/proc/${pid}/environ`).includes(`_FOLDER=${playground.directory}/`));
const disks = () =>
  readdirSync('/sys/block').filter((name) =>
    read(`/sys/block/${name}/loop/backing_file`).includes(playground.directory),
  );

testWith('root', process.platform === 'linux' && process.getuid?.() === 0)(
  'a node that does not start again is a finding that keeps its disk, and fails an ordinary run',
  async () => {
    const flags = ['--set', 'fragile=yes', '--faults', 'power_failure', '--jobs', '2', '--shrink-minutes', '0'];
    const { code, stdout, stderr } = await search(...flags).ended;
    expect([code, stderr]).toEqual([1, expect.stringContaining('fails to restart: panic: the log is torn')]);
    const finding = (JSON.parse(stdout) as SearchResult).finding!;
    expect(finding).toMatchObject({ checker: 'crash', faults: ['power_failure'] });
    expect(existsSync(join(finding.data!.directory, 'node_0/entries'))).toBe(true);
    expect([runs(), workers(), disks()]).toEqual([[], [], []]);
    const bundle = join(playground.directory, 'finding.zip');
    expect((await playground.run('report', finding.directory, '--bundle', bundle)).code).toBe(0);
    expect((await playground.run('run', ...system, finding.scenario)).code).toBe(1);
    expect(playground.record().verdict!.reasons[0]).toContain('panic: the log is torn');
  },
  10 * MINUTE_MS,
);

for (const signal of ['SIGINT', 'SIGKILL'] as const)
  testOnLinux(
    `trials side by side leave nothing after ${signal}`,
    async () => {
      const started = search('--faults', 'pause', '--jobs', '2');
      const isLoading = (id: string) => read(join(playground.directory, 'runs', id, 'run.json')).includes('"loading"');
      await until(() => runs().filter(isLoading).length === 2, { withinMs: 5 * MINUTE_MS, everyMs: 200 });
      started.signal(signal);
      expect((await started.ended).code).toBe(signal === 'SIGINT' ? 130 : null);
      await until(() => workers().length === 0, { everyMs: 200 });
      expect([playground.processes(), runs(), disks()]).toEqual([[], [], []]);
    },
    10 * MINUTE_MS,
  );
