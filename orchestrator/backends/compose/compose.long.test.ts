// @needs quiet-machine

/** Scenarios on real containers. They need a Docker daemon with Compose, and the image on which the nodes are built. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';
import { Playground, root } from '../../testing/cli.ts';

const works = (...words: string[]) => spawnSync('docker', words, { env: process.env, timeout: 60_000 }).status === 0;

const [, nodeVersion] = /^ARG NODE_VERSION=(.+)/m.exec(readFileSync(join(root, 'deploy/Dockerfile'), 'utf8'))!;
const baseImage = `node:${nodeVersion}-bookworm-slim`;

const testInContainers =
  works('compose', 'version') && works('ps')
    ? testWith('image-registry', works('image', 'inspect', baseImage) || works('manifest', 'inspect', baseImage))
    : testWith('docker', false);

testInContainers.each(['kv/leader-partition', 'graph/DS-006'])('%s in containers', async (scenario) => {
  const playground = new Playground();
  const { code, stdout, stderr } = await playground
    .runScenario(scenario, '--ci', '--backend', 'compose')
    .finally(() => playground.remove());
  expect(`${stdout}${stderr}`).toContain('✔ PASS');
  expect(code).toBe(0);
});
