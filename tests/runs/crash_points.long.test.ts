// @needs quiet-machine

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { textOrEmpty } from '../../basics/or_undefined.ts';
import { describeWith } from '../../basics/testing/needs.ts';
import { until } from '../../basics/until.ts';
import { resultsOf, startTrials } from '../../orchestrator/commands/search/testing/trial_home.ts';
import type { RunRecord } from '../../orchestrator/model/record.ts';
import { whyNoCallWatcher } from '../../orchestrator/programs/call_watcher/availability.ts';
import { describeWithDisks } from '../../orchestrator/programs/disk/testing/needs.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

jest.setTimeout(600_000);

const SYSTEM = ['--system', join(import.meta.dirname, 'testing/snapshots/system.ts')];

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

/** Writes a scenario, and returns its file. Each fault is as in a scenario, without the braces. */
function scenario(defect: string, faults: readonly string[], duration = '12s'): string {
  const file = join(playground.directory, `${defect}.yaml`);
  const lines = [
    `version: 2\nid: points\ntitle: Crash points\nsystem: snapshots\njudge: safety\nsettle: 60s`,
    `parameters: { defect: ${defect} }`,
    `load: { workload: set, concurrency: 2, rate: 50/s, duration: ${duration} }`,
    `faults: [${faults.map((fault) => `{ ${fault} }`).join(', ')}]`,
  ];
  writeFileSync(file, lines.join('\n'));
  return file;
}

async function trials(...words: string[]) {
  const results = await resultsOf(startTrials(playground, [...SYSTEM, '--keep', ...words]));
  return results.map((result) => {
    const { faults } = JSON.parse(readFileSync(join(result.directory, 'run.json'), 'utf8')) as RunRecord;
    expect(result).toMatchObject({ held: { children: 0 } });
    return { ...result, records: faults, objectors: result.objections.map(({ checker }) => checker) };
  });
}

/** Expects the faults to lose writes of the store with the defect, and none of the sound one. */
async function expectToTellApart(defect: string, faults: readonly string[], effect: RegExp): Promise<void> {
  const [broken, sound] = await trials(scenario(defect, faults), scenario('none', faults));
  for (const { records } of [broken!, sound!])
    expect(records.at(-1)).toMatchObject({ effect: expect.stringMatching(effect) });
  expect(broken!.objectors).toEqual(['durability']);
  expect(sound).toMatchObject({ objectors: [], judged: expect.arrayContaining(['durability']) });
  expect(sound!.problem).toBeUndefined();
}

function watchers(): number[] {
  const isWatcher = (pid: string) => {
    const [, role, , folder] = textOrEmpty(`/proc/${pid}/cmdline`).split('\0');
    return role === 'watch' && folder?.startsWith(playground.directory);
  };
  return readdirSync('/proc').filter(isWatcher).map(Number);
}

describeWith('linux', whyNoCallWatcher() === undefined)('crash points', () => {
  test('a kill before a rename finds a log that is emptied too early', () =>
    expectToTellApart(
      'order',
      ["name: a, at: 1s, kill: any, before_call: rename, file: '*.tmp', heal_after: 200ms"],
      /^node 0, before rename of snapshot-\d+\.tmp to snapshot: its 2 processes received SIGKILL$/,
    ));

  test('a kill before a link finds a snapshot that is replaced in two steps, and a trial learns that call', async () => {
    const fault = 'name: a, at: 1s, kill: any, before_call: link, file: snapshot, nth: 2, heal_after: 200ms';
    const [trial] = await trials('--calls', scenario('links', [fault]));
    expect(trial!.records[0]!.effect).toMatch(/^node 0, before link of snapshot-\d+\.tmp to snapshot: /);
    expect(trial!.objectors).toEqual(['durability']);
    expect(trial!.nodeCalls).toContainEqual(expect.objectContaining({ call: 'link', file: 'snapshot' }));
  });

  test('a kill during the start finds a recovery that deletes the old snapshot first', () =>
    expectToTellApart(
      'start',
      [
        'name: written, at: 0s, kill: any, after_call: fsync, file: log, nth: 30, heal_after: 100ms',
        'name: a, after: written, wait: 2s, kill: any, before_call: rename, during: start, heal_after: 200ms',
      ],
      /^node 0, before rename of \S+ to snapshot during startup: /,
    ));

  test('a point that is armed on a stopped node meets its start, and the load then ends early', async () => {
    const faults = [
      'name: away, at: 500ms, calm: 500ms, kill: any, heal_after: 1s',
      'name: a, after: away, wait: 900ms, kill: same, process: caller, before_call: rename, heal_after: 200ms',
    ];
    const [trial] = await trials('--calls', scenario('none', faults, '200s, ends_early: true'));
    const { injections, nodeCalls, loadSeconds, problem, records } = trial!;
    expect({ problem, objectors: trial!.objectors }).toEqual({ problem: undefined, objectors: [] });
    expect(records[1]!.armedAt).toBeLessThanOrEqual(records[0]!.healedAt!);
    expect(records[1]!.effect).toMatch(/ received SIGKILL; the node /);
    expect(injections![0]!.writesBefore).toBeGreaterThan(0);
    const fromMs = injections![0]!.healedAtMs;
    expect(nodeCalls).toContainEqual({ node: 0, fromMs, call: 'rename', file: 'snapshot', during: 'start', count: 1 });
    expect(loadSeconds).toBeLessThan(60);
  });

  describeWithDisks('with disks', () => {
    test('a power failure before an fsync loses the write that was answered first', () =>
      expectToTellApart(
        'answers-first',
        ['name: a, at: 1s, power_failure: all, before_call: fsync, file: log, nth: 7, heal_after: 200ms'],
        /^node 0, before fsync of log \(fdatasync\): 1 disk dropped .*: 1 file lost /,
      ));

    test('a power failure after that fsync loses nothing', async () => {
      const fault = 'name: a, at: 1s, power_failure: all, after_call: fsync, file: log, heal_after: 200ms';
      const [trial] = await trials(scenario('answers-first', [fault]));
      expect(trial).toMatchObject({ objectors: [], faults: { power_failure: 1 } });
    });

    test('an I/O error finds a store that ignores it, and the heal starts one that exits', async () => {
      const faults = [
        'name: a, at: 1s, io_error: any, call: fsync, file: log, heal_after: 4s',
        'name: b, after: a, wait: 2s, power_failure: same, heal_after: 200ms',
      ];
      const [broken, sound] = await trials(scenario('ignores-errors', faults), scenario('none', faults.slice(0, 1)));
      expect(broken!.objectors).toEqual(['durability']);
      expect(sound).toMatchObject({ objectors: [], faults: { io_error: 1 } });
      expect(sound!.problem).toBeUndefined();
      expect(sound!.records[0]!.effect).toBe(
        'node 0: fsync of log (fdatasync) failed with EIO; the node exited, and was restarted',
      );
      expect(sound!.records[0]!.restarted).toEqual([0]);
    });
  });

  test('a node that hangs during startup after an I/O error is a finding', async () => {
    const fault = 'name: a, at: 1s, io_error: any, call: fsync, file: log, heal_after: 1s';
    const [trial] = await trials(scenario('hangs', [fault], '5s'));
    expect(trial!.objections).toMatchObject([
      { checker: 'crash', text: expect.stringContaining('did not become ready again') },
    ]);
  });

  test('a point stays armed while other faults strike, and a trial learns the calls', async () => {
    const faults = [
      'name: a, at: 1s, kill: any, after_call: truncate, nth: 12, within: 30s, heal_after: 200ms',
      'name: nap, at: 1200ms, pause: any, heal_after: 200ms',
      'name: kill, after: nap, wait: 100ms, kill: same, heal_after: 200ms',
    ];
    const [trial] = await trials('--calls', scenario('none', faults, '20s'));
    expect(trial).toMatchObject({ objectors: [], faults: { kill: 2, pause: 1 } });
    expect(trial!.records[0]!.injectedAt).toBeGreaterThan(trial!.records[2]!.healedAt!);
    const rows = trial!.nodeCalls!.map(({ call, file, during = 'load' }) => `${during}: ${call} ${file}`);
    const ofSnapshot = ['fsync .', 'fsync snapshot-*.tmp', 'rename snapshot', 'truncate log'];
    const expected = ['load', 'start'].flatMap((during) => ofSnapshot.map((row) => `${during}: ${row}`));
    expect(rows).toEqual(expect.arrayContaining([...expected, 'load: fsync log']));
  });

  test('a call that is never made has no effect, names those that were, and leaves the node running', async () => {
    const faults = [
      'name: a, at: 1s, kill: any, before_call: unlink, within: 5s, heal_after: 200ms',
      'name: b, after: a, wait: 1s, pause: same, heal_after: 200ms',
    ];
    const { code, stdout } = await playground.run('run', scenario('none', faults), ...SYSTEM);
    const { faults: records, exits } = playground.record();
    expect(records[0]!.noEffect).toMatch(
      /^node 0 made no unlink within [\d.]+ s\. Its calls were fsync of log \(\d+\), /,
    );
    expect(records.map(({ injectedAt }) => injectedAt)).toEqual([undefined, undefined]);
    expect({ code, exits }).toEqual({ code: 3, exits: undefined });
    expect(stdout).toContain('made no unlink');
  });

  async function armed() {
    const faults = [
      'name: a, at: 1s, kill: any, before_call: unlink, within: 100s, heal_after: 1s',
      'name: nap, at: 2s, pause: any, heal_after: 100ms',
    ];
    const run = playground.start('run', scenario('none', faults, '120s'), ...SYSTEM);
    await run.says('nap: ', 300_000);
    await until(() => playground.record().faults[1]!.healedAt !== undefined);
    expect(watchers()).toHaveLength(1);
    return run;
  }

  test('Ctrl-C while a point is armed leaves no process', async () => {
    const run = await armed();
    run.signal('SIGINT');
    expect((await run.ended).code).toBe(130);
    expect([...playground.processes(), ...watchers()]).toEqual([]);
  });

  test('after `kill -9` the node is neither stopped nor traced, and `down --all` leaves no process', async () => {
    const run = await armed();
    run.signal('SIGKILL');
    await run.ended;
    const snapshot = () => readFileSync(join(playground.runDirectory, 'nodes/node_0/snapshot')).length;
    const before = snapshot();
    await until(() => snapshot() > before);
    for (const pid of playground.processes())
      expect(textOrEmpty(`/proc/${pid}/status`)).not.toMatch(/^State:\s[Tt]|^TracerPid:\s[1-9]/m);
    expect((await playground.run('down', '--all')).code).toBe(0);
    await until(() => playground.processes().length + watchers().length === 0);
  });

  test('a watcher that ends breaks the run off, and does not count against the system', async () => {
    const run = await armed();
    process.kill(watchers()[0]!, 'SIGKILL');
    const { code, stderr } = await run.ended;
    expect(stderr).toContain('the call watcher of node 0 was killed by SIGKILL');
    expect([0, 1]).not.toContain(code);
  });
});
