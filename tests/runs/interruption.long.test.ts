// @needs quiet-machine toxiproxy-server

/** SIGINT, SIGTERM, SIGHUP and SIGKILL of the orchestrator at many moments: no orphan, every fault healed, what can be known is written. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { CUT_OFF, Interruptible, stoppedOf } from './testing/interruptible.ts';

test.each([
  ['right after its start', 'SIGINT', 130],
  ['while the nodes come up', 'SIGTERM', 143],
  ['while the load runs', 'SIGINT', 130],
  ['while a node is paused', 'SIGTERM', 143],
  ['while a node is paused', 'SIGHUP', 129],
] as const)('%s: %s ends with %d, in order', async (moment, signal, expected) => {
  await using interruptible = new Interruptible();
  await interruptible.endsInOrder(moment, signal, expected);
});

test.each(['right after its start', 'while the load runs'] as const)(
  'SIGKILL %s: `down --all` ends what is left',
  async (moment) => {
    await using interruptible = new Interruptible();
    await interruptible.interrupt(moment, 'SIGKILL');
    expect(stoppedOf(interruptible.playground)).toEqual([]);
    await interruptible.isEndedByDown();
  },
);

test('SIGKILL while a node is paused: `down --all` ends what is left, the paused node too', async () => {
  await using interruptible = new Interruptible();
  await interruptible.interrupt('while a node is paused', 'SIGKILL');
  expect(stoppedOf(interruptible.playground)).toHaveLength(1);
  await interruptible.isEndedByDown();
});

test('`down --all` leaves a run in progress alone', async () => {
  await using interruptible = new Interruptible();
  const { playground } = interruptible;
  const run = await interruptible.reach('while the load runs');
  const down = await playground.run('down', '--all');
  expect(down.stdout).toBe('nothing was running\n');
  expect(down.stderr).toContain('is still in progress');
  expect(playground.processes().length).toBeGreaterThanOrEqual(5);
  run.signal('SIGINT');
  expect((await run.ended).code).toBe(130);
});

test('SIGTERM while a link is cut and a disk is full heals both, and the proxies end after the nodes', async () => {
  await using interruptible = new Interruptible(CUT_OFF);
  const { playground } = interruptible;
  const run = await interruptible.reachFaults();
  run.signal('SIGTERM');
  expect((await run.ended).code).toBe(143);
  expect(playground.processes()).toEqual([]);
  const { faults } = playground.record();
  expect(faults.map(({ error }) => error)).toEqual([undefined, undefined]);
  for (const { healedAt } of faults) expect(healedAt).toBeGreaterThan(0);
});

test('SIGKILL leaves proxies and nodes, and `down --all` ends them: with them the faults are gone', async () => {
  await using interruptible = new Interruptible(CUT_OFF);
  const { playground } = interruptible;
  const run = await interruptible.reachFaults();
  run.signal('SIGKILL');
  await run.ended;
  const commands = playground.processes().map((pid) => readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
  expect(commands.filter((command) => command.includes('toxiproxy'))).toHaveLength(1);
  await interruptible.isEndedByDown();
  // The token that opens the nodes' fault endpoints is in no file of the run.
  const token = /GAMEDAY_ADMIN_TOKEN|[0-9a-f]{48}/;
  expect(readFileSync(join(playground.runDirectory, 'run.json'), 'utf8')).not.toMatch(token);
});

test('a reader that goes away, as in `| head`, does not end the run', async () => {
  await using interruptible = new Interruptible();
  const { playground } = interruptible;
  const run = await interruptible.reach('while the nodes come up');
  run.stopReading();
  while (playground.record().load === null) await new Promise((resume) => setTimeout(resume, 50));
  run.signal('SIGINT');
  expect((await run.ended).code).toBe(130);
  expect(playground.processes()).toEqual([]);
});

test('a launcher that was killed is an interruption', async () => {
  await using interruptible = new Interruptible();
  const { playground } = interruptible;
  const launcher = await interruptible.reachByLauncher('while the load runs');
  launcher.signal('SIGKILL');
  // The pipes are closed when the orchestrator has ended, too.
  await launcher.ended;
  expect(playground.record().interrupted).toMatchObject({ signal: 'SIGTERM' });
  expect(playground.processes()).toEqual([]);
});

test('one wish that arrives twice, as from `timeout` or a supervisor of the group, is one', async () => {
  await using interruptible = new Interruptible();
  const { playground } = interruptible;
  const run = await interruptible.reach('while the load runs');
  run.signal('SIGINT');
  // Another one, since the system may deliver two equal ones as one.
  run.signal('SIGTERM');
  const { code, stderr } = await run.ended;
  // Two signals at once come in any order; the first that is seen names the interruption.
  expect(code).toBe({ SIGINT: 130, SIGTERM: 143, SIGHUP: 129 }[playground.record().interrupted!.signal]);
  expect(stderr).not.toContain('by force');
  expect(existsSync(join(playground.runDirectory, 'report.html'))).toBe(true);
});
