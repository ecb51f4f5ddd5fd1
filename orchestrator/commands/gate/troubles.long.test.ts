// @needs time

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { nodeThat, Project } from '../../gate/testing/project.ts';
import { describeWithNamespaces } from '../../testing/namespaces.ts';

let project: Project;
beforeEach(() => {
  project = new Project();
  // It waits instead of working, which leaves the processors to other tests.
  project.write(nodeThat("return setTimeout(() => response.end('ok'), 200)"));
  project.commit('Wait');
});
afterEach(async () => {
  const left = project.processes();
  await project.remove();
  expect(left).toEqual([]);
});

test.each([
  ['crashes', 'process.exit(7)', 'node 0 crashed with exit code 7'],
  ['gives quick wrong answers', 'response.write("not ")', '100.0% of the operations failed'],
])('a head that %s does not pass, whatever is allowed', async (_, work, reason) => {
  project.write(nodeThat(work));
  const { code, stdout } = await project.gate('--base', 'main', '--inconclusive', 'warn', '--perf-regression-expected')
    .ended;
  expect(stdout).toContain(`the head could not be measured: ${reason}`);
  expect(code).toBe(4);
});

test('a head that leaves a few requests unanswered does not pass', async () => {
  project.write(
    nodeThat(
      "if (request.url === '/' && (globalThis.count = (globalThis.count ?? 0) + 1) % 200 === 0) return; return setTimeout(() => response.end('ok'), 200)",
    ),
  );
  const { code, stdout } = await project.gate('--base', 'main', '--pairs', '2', '--json').ended;
  expect(JSON.parse(stdout).record.systems[0].rounds[0].head).toMatchObject([
    { isCutShort: true },
    { isCutShort: true },
  ]);
  expect(code).not.toBe(0);
});

test('a base from before the manifest is measured, and Ctrl-C ends nodes and load', async () => {
  project.git('rm', '-r', '--cached', 'my home');
  project.git('commit', '--message', 'Without Gameday');
  const gate = project.gate('--base', 'main', '--all');
  await gate.says('each trial');
  gate.signal('SIGINT');
  expect((await gate.ended).code).toBe(130);
});

test('on a machine under foreign load, narrow bounds pass', async () => {
  const loops = Array.from({ length: availableParallelism() }, () =>
    spawn('nice', ['-n', '19', process.execPath, '-e', 'while (process.uptime() < 200);']),
  );
  const { code, stdout } = await project.gate('--base', 'main', '--all', '--json').ended;
  for (const loop of loops) loop.kill();
  const [{ rounds, reason }] = JSON.parse(stdout).record.systems;
  expect(rounds[0].head[0].others).toBeGreaterThan(0.5);
  expect({ code, reason }).toMatchObject({ code: 0 });
});

describeWithNamespaces('nodes with a network of their own', () => {
  const answering = (ms: number) => ({
    'node.cjs': `const serve = (port) => require('node:http').createServer((_, response) => setTimeout(() => response.end('ok'), ${ms})).listen(port);
      serve(process.argv[2]);
      serve(7000);`,
  });

  test('are compared, though both versions take the same port', async () => {
    const manifest = readFileSync(project.manifest, 'utf8').replace('title:', "network: 'isolated', title:");
    project.write({ ...answering(100), 'my home/system.ts': manifest });
    project.commit('Isolate');
    project.write(answering(200));
    expect(await project.gate('--base', 'main', '--pairs', '2').ended).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('GET / is'),
    });
  });
});
