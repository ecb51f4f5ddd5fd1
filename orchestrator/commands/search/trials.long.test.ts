import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect } from '@jest/globals';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { testOnLinux } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { Playground } from '../../testing/cli.ts';
import { resultsOf, startTrials, trialHome } from './testing/trial_home.ts';

const playground = new Playground();
afterAll(() => playground.remove());

testOnLinux(
  'trials tell a loss from a death and from a start that fails, and leave nothing behind',
  async () => {
    const words = trialHome(
      playground,
      [
        'parameters: { defect: lost-write }',
        'nodes: 1\nparameters: { fragile: yes }\nfaults: [{ name: dies, at: 800ms, kill: all, heal_after: 100ms }]',
        'parameters: { defect: unheard-of }',
      ],
      '2s',
    );
    const [loss, death, noStart] = await resultsOf(startTrials(playground, words));
    expect(loss).toMatchObject({
      objections: [{ checker: 'durability', alert: 'AcknowledgedWriteLost', firstAtMs: expect.any(Number) }],
      hasLeader: true,
      methods: { role: true },
    });
    expect(loss).not.toHaveProperty('problem');
    expect(death).toMatchObject({
      objections: [{ checker: 'crash', anomaly: 'panic: the log is torn', suspects: ['kill'] }],
      undecided: { durability: expect.stringContaining('node 0 may hold data that the others are missing') },
      faults: { kill: 1 },
      problem: 'node 0 stopped unexpectedly (it exited with code 2) and fails to restart: panic: the log is torn',
    });
    expect(noStart).toMatchObject({ judged: [], problem: expect.stringContaining('defect is "unheard-of"') });
    expect(noStart!.held).toMatchObject({ children: 0, servers: 0 });
    expect(playground.processes()).toEqual([]);
  },
  180_000,
);

testOnLinux(
  'a trial that is interrupted keeps the crash that it has seen',
  async () => {
    const scenario =
      'parameters: { fragile: yes }\nfaults: [{ name: dies, at: 800ms, kill: follower, heal_after: 100ms }]';
    const trials = startTrials(playground, trialHome(playground, [scenario], '2s'));
    const runs = join(playground.directory, 'runs');
    const recordHas = (text: string) => () =>
      orUndefined(() =>
        readdirSync(runs).some((id) => readFileSync(join(runs, id, 'run.json'), 'utf8').includes(text)),
      );
    const waiting = { withinMs: 150_000, everyMs: 50 };
    await until(recordHas('"loading"'), waiting);
    writeFileSync(join(playground.directory, 'hold'), '');
    await until(recordHas('"breakdowns"'), waiting);
    trials.signal('SIGINT');
    expect((await trials.ended).stdout).toContain('"anomaly":"panic: the log is torn"');
    expect(playground.processes()).toEqual([]);
  },
  180_000,
);
