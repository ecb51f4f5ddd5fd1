// @needs quiet-machine

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { describeWithDisks } from '../../programs/disk/testing/needs.ts';
import { readRegistry } from '../../programs/process/registry.ts';
import { Playground } from '../../testing/cli.ts';
import { describeWithNamespaces } from '../../testing/namespaces.ts';
import { resultsOf, startTrials, trialHome } from './testing/trial_home.ts';

jest.setTimeout(300_000);

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

test('a scenario that judges safety passes despite overlapping faults, and fails by its checker on a broken system', async () => {
  const faults = `faults:
  - { name: nap, at: 1s, pause: leader, heal_after: 500ms, every: 1s, count: 6 }
  - { name: crash, after: nap, wait: 100ms, kill: same, heal_after: 100ms }`;
  const words = trialHome(playground, [faults], '8s');
  const mended = await playground.runScenario(...words);
  expect(mended.stdout).toMatch(/PASS .*safety only/s);
  expect(readFileSync(join(playground.runDirectory, 'report.md'), 'utf8')).toContain('Only safety was judged');
  expect((await playground.run('run', ...words, '--set', 'defect=lost-write')).code).toBe(1);
  const failed = playground.record().verdict!.criteria.filter(({ result }) => result === 'fail');
  expect(failed.map(({ alert }) => alert)).toEqual(['AcknowledgedWriteLost']);
});

function loopDevices(): string[] {
  const backingFile = (name: string) => {
    try {
      return readFileSync(`/sys/block/${name}/loop/backing_file`, 'utf8');
    } catch {
      return '';
    }
  };
  return readdirSync('/sys/block').filter((name) => backingFile(name).includes(playground.directory));
}

describeWithNamespaces('with a network of their own', () => {
  describeWithDisks('and disks', () => {
    const CUT = '  - { name: cut, at: 200ms, partition: node:1, heal_after: 2s }';
    const STALL = '  - { name: stall, at: 1s, disk_stall: leader, heal_after: 1s }';
    const CRASH = '  - { name: crash, after: stall, wait: 300ms, kill: same, heal_after: 100ms }';

    test('trials follow each other in one process, and hold nothing afterwards', async () => {
      const words = trialHome(playground, [['faults:', CUT, STALL, CRASH].join('\n')], '5s');
      const results = await resultsOf(startTrials(playground, [...words, '--times', '3']));
      for (const result of results) {
        expect(result).toMatchObject({ objections: [], faults: { partition: 1, disk_stall: 1, kill: 1 } });
        expect(result.held).toMatchObject({ children: 0, servers: 0 });
      }
      // Each trial opens a descriptor for the namespace of each node.
      expect(results[2]!.held.descriptors - results[0]!.held.descriptors).toBeLessThan(4);
      expect([...playground.processes(), ...loopDevices()]).toEqual([]);
    });

    test.each(['SIGINT', 'SIGKILL'] as const)('%s during a stall, and `down --all`, leave nothing', async (signal) => {
      const words = trialHome(
        playground,
        [['faults:', CUT, STALL.replace('after: 1s', 'after: 100s')].join('\n')],
        '2m',
      );
      const trials = startTrials(playground, words);
      const isStalled = () => playground.record().faults[1]!.injectedAt !== undefined;
      await until(
        () =>
          Promise.resolve()
            .then(isStalled)
            .catch(() => false),
        { withinMs: 120_000 },
      );
      expect(loopDevices()).toHaveLength(2);
      process.kill(readRegistry(join(playground.runDirectory, 'processes.json'))!.orchestrator!.pid, signal);
      await trials.ended;
      if (signal === 'SIGKILL') expect((await playground.run('down', '--all')).code).toBe(0);
      else expect(readdirSync(join(playground.directory, 'runs'))).toEqual([]);
      expect([...playground.processes(), ...loopDevices()]).toEqual([]);
    });
  });
});
