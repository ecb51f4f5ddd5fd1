/** A run that is long enough to be interrupted at a chosen moment, as it is for the tests of interruptions. */

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { readProcess } from '../../../orchestrator/programs/process/process_table.ts';
import { Playground } from '../../../orchestrator/testing/cli.ts';

const SCENARIO = `version: 1
id: interrupted
title: A node is paused and nobody waits for its heal
system: kv
load: { script: kv/steady.ts, rate: 30/s, duration: 20s }
settle: 10s
objectives: { availability: 99% }
faults:
  - { name: sleeps, at: 2s, pause: leader, heal_after: 15s }
criteria:
  - { alert: KvNoLeader, expect: silent }
`;

/** The leader is cut off, and a follower's disk is full. */
export const CUT_OFF = SCENARIO.replace('pause: leader', 'partition: leader').replace(
  'criteria:',
  '  - { name: full, at: 2s, disk_full: follower, heal_after: 15s }\ncriteria:',
);

/** Moments of a run, by what it says when it comes to them. */
const MOMENTS = {
  'right after its start': 'interrupted  A node is paused',
  'while the nodes come up': 'prometheus 3',
  'while the load runs': 'load       running for 20s',
  'while a node is paused': 'sleeps: pause leader',
} as const;
type Moment = keyof typeof MOMENTS;

/** A playground and a scenario file of its own. */
export class Interruptible implements AsyncDisposable {
  readonly playground = new Playground();
  readonly #directory = mkdtempSync(join(tmpdir(), 'gameday-scenario-'));
  readonly #scenario = join(this.#directory, 'interrupted.yaml');

  constructor(scenario = SCENARIO) {
    writeFileSync(this.#scenario, scenario);
  }

  /** The run has come to the moment. */
  async reach(moment: Moment, run = this.playground.start('run', this.#scenario)) {
    await run.says(MOMENTS[moment]);
    return run;
  }

  /** The same with a process in between, see `Playground`. */
  reachByLauncher(moment: Moment) {
    return this.reach(moment, this.playground.startByLauncher('run', this.#scenario));
  }

  async interrupt(moment: Moment, signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP' | 'SIGKILL') {
    const run = await this.reach(moment);
    const from = performance.now();
    run.signal(signal);
    const ended = await run.ended;
    return { ...ended, tookMs: performance.now() - from };
  }

  /** A run that is told to end says so everywhere, and leaves nothing behind. */
  async endsInOrder(moment: Moment, signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP', expected: number): Promise<void> {
    const { playground } = this;
    const { code, stdout } = await this.interrupt(moment, signal);
    expect({ code, stdout }).toMatchObject({ code: expected });
    expect(playground.processes()).toEqual([]);
    const record = playground.record();
    expect(record.interrupted).toMatchObject({ signal });
    expect(record.phases.every(({ to }) => to !== undefined)).toBe(true);
    expect(readFileSync(join(playground.runDirectory, 'report.md'), 'utf8')).toContain(signal);
    expect(existsSync(join(playground.runDirectory, 'report.html'))).toBe(true);
    expect(existsSync(join(playground.runDirectory, 'lock'))).toBe(false);
    if (moment === 'while a node is paused') expect(record.faults[0]?.healedAt).toBeGreaterThan(0);
  }

  /** After a SIGKILL: nobody touches the run before what it left has ended, and `down --all` ends that. */
  async isEndedByDown(): Promise<void> {
    const { playground } = this;
    expect((await playground.run('recheck')).code).not.toBe(0);
    expect(await playground.run('down', '--all')).toMatchObject({ code: 0 });
    expect(playground.processes()).toEqual([]);
    expect((await playground.run('down', '--all')).stdout).toBe('nothing was running\n');
  }

  /** Both faults of `CUT_OFF` are in force. */
  async reachFaults() {
    const run = this.playground.start('run', this.#scenario);
    await run.says('sleeps: partition leader');
    await run.says('full: disk_full follower');
    return run;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.playground.remove();
    rmSync(this.#directory, { recursive: true });
  }
}

/** Processes of the playground that a signal has stopped. */
export function stoppedOf(playground: Playground): number[] {
  return playground.processes().filter((pid) => readProcess(pid)?.state === 'T');
}
