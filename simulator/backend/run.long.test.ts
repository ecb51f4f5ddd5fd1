// @needs quiet-machine

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());
const simulate = (...words: string[]) => playground.start('run', ...words, '--backend', 'simulator', '--seed', '1');

function scenario(criteria: string, objectives = 'recovery: 30s'): string {
  const file = join(playground.directory, 'faults.yaml');
  writeFileSync(
    file,
    `version: 2
id: faults
title: Faults
system: avalanche
nodes: 8
host_nodes: 2
load: { script: avalanche/double_spends.ts, rate: 2/s, duration: 70s, deadline: 10s }
objectives: { ${objectives} }
faults:
  - { name: dies, at: 2s, kill: any, heal_after: 8s }
  - { name: lossy, at: 14s, message_loss: all, probability: 10%, heal_after: 5s }
  - { name: split, at: 25s, partition: [50%, 50%], heal_after: 28s }
criteria:
  - { alert: TargetMissing, expect: firing, during: dies }
  - { alert: AvalanchePeersAway, expect: silent, outside: faults }
  - { alert: AvalancheLagging, expect: silent, outside: faults }
  ${criteria}`,
  );
  return file;
}

test.each(['exact', 'scaled'])(
  'the rules of real runs judge a run in the %s mode, and a seed repeats it',
  async (mode) => {
    const stalls = '- { alert: AvalancheFinalityStalled, expect: firing, during: split }';
    const { code } = await simulate(scenario(stalls), '--mode', mode).ended;
    const { verdict, traceHash, checkers } = playground.record();
    expect([code, verdict!.reasons]).toEqual([0, []]);
    expect(checkers).toMatchObject({ durability: { durable: true }, states: { result: 'equal' } });
    expect(verdict!.notJudged!.map(({ alert }) => alert)).toContain('AvalancheCorruptRecord');
    expect(readFileSync(join(playground.runDirectory, 'report.md'), 'utf8')).toContain('Simulated in virtual time');
    expect((await playground.run('recheck')).code).toBe(0);

    const failed = await simulate(scenario('', 'recovery: 30s, refusal_p95: 500ms'), '--mode', mode).ended;
    expect(failed.code).toBe(1);
    expect(failed.stdout).toContain(`--seed 1 --backend simulator --mode ${mode}`);
    expect(playground.record().verdict!.reasons).toEqual([
      expect.stringContaining('AvalancheFinalityStalled'),
      // The model does not time refusals.
      expect.stringContaining('the objective "refusal_p95" was not judged'),
    ]);
    expect(playground.record().traceHash).toBe(traceHash!);
  },
);

test('the objectives of a fault are judged for its time, also by `recheck`', async () => {
  const run = async (ofDelay: string, ofPause: string) => {
    const file = join(playground.directory, 'objectives.yaml');
    writeFileSync(
      file,
      `version: 2
id: objectives
title: Objectives
system: avalanche
nodes: 8
host_nodes: 2
load: { script: avalanche/transactions.ts, rate: 4/s, duration: 150s, deadline: 5s }
objectives: { availability: 99.9%, acceptance_p95: 100ms, recovery: 30s }
faults:
  - { name: delay, at: 25s, latency: all, delay: 100ms, heal_after: 25s, objectives: { acceptance_p95: ${ofDelay} } }
  - { name: asleep, at: 80s, pause: 100%, heal_after: 8s, objectives: { acceptance_p95: none, availability: ${ofPause} } }
criteria:
  - { alert: ErrorBudgetSpent, not_judged: it counts the pause }
  - { alert: TargetMissing, expect: silent, outside: asleep }`,
    );
    await simulate(file).ended;
    return playground.record().verdict!.reasons;
  };
  expect(await run('2s', 'none')).toEqual([]);
  expect((await playground.run('recheck')).code).toBe(0);
  const tooSlow = expect.stringMatching(/^AvalancheAcceptanceSlow.*objective acceptance p95 150 ms/);
  expect(await run('150ms', '99%')).toEqual([
    tooSlow,
    expect.stringMatching(/^the availability during "asleep" was [\d.]+%, but the objective is 99%/),
  ]);
  expect((await playground.run('recheck')).code).toBe(1);
});

test('Ctrl-C leaves no verdict and no process', async () => {
  const run = simulate('avalanche/CT-004');
  await run.says('running for');
  run.signal('SIGINT');
  expect((await run.ended).code).toBe(130);
  expect(playground.record().verdict).toBeUndefined();
  expect(playground.processes()).toEqual([]);
  expect((await playground.run('recheck')).code).toBe(3);
});

test('a refusal exits with 2', async () => {
  const ended = await simulate('kv/smoke').ended;
  expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining('the manifest of kv has no `model`') });
});
