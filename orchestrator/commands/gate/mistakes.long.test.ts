import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { nodeThat, Project } from '../../gate/testing/project.ts';

let project: Project;
beforeEach(() => {
  project = new Project();
});
afterEach(() => project.remove());

test('a head without changes passes at once, and uncommitted changes that are left out are named', async () => {
  project.commit('Explain\n\nperf-regression-expected');
  project.write(nodeThat(''));
  const { code, stdout, stderr } = await project.gate('--base', 'HEAD~', '--head', 'HEAD').ended;
  expect(code).toBe(0);
  expect(stdout).toContain('mine: no changed file affects it');
  expect(stderr).toMatch(/uncommitted changes are not measured\n.*announced by commit/);
});

test('a base that does not build is named with the output of its build, and a dirty worktree stays as it is', async () => {
  project.write({ 'new.c': '' });
  // As in a hook. The build must find its own checkout, not the repository.
  project.environment.GIT_DIR = join(project.repository, '.git');
  const { code, stdout, stderr } = await project.gate(
    '--base',
    'main',
    '--build',
    'git rev-parse --absolute-git-dir | grep -q base/repository/.git && cat new.c',
  ).ended;
  expect(code).toBe(4);
  expect(stderr + stdout).toMatch(
    /the worktree, with uncommitted changes.*the base, main .* does not build.*cat: new\.c.*stored run/s,
  );
  expect(project.git('status', '--porcelain')).toBe('?? new.c\n');
});

test.each(['docs/réglages.md', 'settings.test.json'])(
  'a node may read %s, so a change of it is measured',
  async (name) => {
    project.write({ [name]: '' });
    const { code, stderr } = await project.gate('--base', 'main', '--build', 'false').ended;
    expect(stderr).toContain('pairs of get.js');
    expect(code).toBe(4);
  },
);

test('a base that cannot be used is refused', async () => {
  const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });
  expect(await project.gate('--base', 'mian').ended).toMatchObject(refusal('neither a commit nor a stored run'));
  project.write({ 'gate.json': JSON.stringify({ version: 1, id: 'old', machine: 'a mainframe', systems: [] }) });
  expect(await project.gate('--base', join(project.repository, 'gate.json')).ended).toMatchObject(
    refusal('another machine'),
  );
});

test('a scenario named gate goes before smoke', async () => {
  project.write({
    'my home/loadtests/other.js': 'export default function () {}',
    'my home/scenarios/gate.yaml':
      'version: 2\nid: gate\ntitle: Gate\nsystem: mine\nload: { script: other.js, rate: 20/s, duration: 6s }\n',
  });
  const { stderr } = await project.gate('--base', 'main', '--build', 'false').ended;
  expect(stderr).toContain('pairs of other.js');
});
