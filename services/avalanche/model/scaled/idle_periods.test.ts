import { expect, jest, test } from '@jest/globals';
import { Machines } from '../../../../simulator/cluster/machines.ts';
import { PROFILES } from '../../../../simulator/cluster/profiles.ts';
import { SteadyLoad, startAll } from '../../../../simulator/cluster/steady.ts';
import { Round } from '../../core/round.ts';
import { createSystem } from '../model.ts';

const PROCESSES = 20;

/** With one node in each process, an attack that is announced and never begun changes nothing but that there are no idle periods. */
function run(misbehaviours: string[]) {
  const advance = jest.spyOn(Round.prototype, 'advance');
  const machines = new Machines(PROCESSES, PROFILES.get('multi-region')!, 1);
  const script = 'avalanche/transactions.ts';
  const system = createSystem({ machines, mode: 'scaled', hostNodes: 1, script, deadlineUs: 5e6, misbehaviours });
  const load = new SteadyLoad(machines, system);
  startAll(machines, system);
  machines.links.messageFaults[PROCESSES - 1] = { loss: 0.2 };
  // A quarter is away at any time, so that views are skipped and reports are missed.
  for (let second = 0; second < 8; second++) {
    const away = [0, 1, 2, 3, 4].map((place) => (5 * (second >> 1) + place) % PROCESSES);
    for (const index of away) machines.pause(index);
    load.second(5);
    for (const index of away) machines.resume(index);
  }
  const steps = advance.mock.calls.length;
  advance.mockRestore();
  return { steps, trace: machines.traceHash, height: system.processes[0]!.progress() };
}

test('idle periods spare the rounds most of their steps, and change no event', () => {
  const lazy = run([]);
  const eager = run(['checkpoints_withhold']);
  expect(lazy.height).toBeGreaterThan(1);
  expect(lazy.trace).toBe(eager.trace);
  expect(lazy.steps).toBeLessThan(eager.steps / 4);
});
