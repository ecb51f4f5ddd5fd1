// @needs quiet-machine

/** Scenarios on real containers. They need a Docker daemon with Compose, and are skipped where there is none. */

import { spawnSync } from 'node:child_process';
import { expect } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';
import { Playground } from '../../testing/cli.ts';

const works = (...words: string[]) => spawnSync('docker', words, { env: process.env }).status === 0;

testWith('docker', works('compose', 'version') && works('ps')).each(['kv/leader-partition', 'graph/DS-006'])(
  '%s in containers',
  async (scenario) => {
    const playground = new Playground();
    const { code, stdout, stderr } = await playground
      .runScenario(scenario, '--ci', '--backend', 'compose')
      .finally(() => playground.remove());
    expect(`${stdout}${stderr}`).toContain('✔ PASS');
    expect(code).toBe(0);
  },
);
