/** Every test runs in some job of GitHub and of GitLab. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { plan } from './plan.ts';
import { projectFiles } from './project_files.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const workflows = projectFiles(root, '.github/workflows/*.yml');

/** The arguments of `plan` for each command of the tests in a text. */
function testCommands(text: string): string[][] {
  return [...text.matchAll(/npm (?:test|run test:(\w+))(?: -- (.*))?$/gm)].map(([, mode = 'test', flags = '']) => [
    mode,
    ...flags.split(' ').filter((word) => word !== '' && word !== '"$@"'),
  ]);
}

describe.each([
  ['GitHub', workflows.map(read).join('\n'), read('.github/workflows/checks.yml')],
  ['GitLab', read('.gitlab-ci.yml') + read('dev/ci/pull_request.sh'), read('dev/ci/pull_request.sh')],
])('%s', (_, allJobs, pullRequest) => {
  test('runs every test file whole in some job', () => {
    const files = testCommands(allJobs).flatMap((words) => plan(root, [...words, '--turn', '0']).files);
    const whole = new Set(files.filter(({ titles, stage }) => !titles && stage !== 'turn').map(({ path }) => path));
    expect(projectFiles(root, '**/*.test.ts').filter((path) => !whole.has(path))).toEqual([]);
  });

  test('lets no test be skipped without a word', () => {
    expect(testCommands(allJobs).filter((words) => !words.includes('--strict'))).toEqual([]);
  });

  test('guards the promises of the README in a pull request', () => {
    expect(testCommands(pullRequest).map(([mode]) => mode)).toContain('ci');
  });
});

test('.ci/run leaves out only the test that pulls an image', () => {
  expect(testCommands(read('.ci/run'))).toContainEqual(['ci', '--strict', '--without', 'image-registry']);
});

test('no job asks sudo to keep the environment, which the sudo of Ubuntu 26.04 does not do', () => {
  const steps = workflows.flatMap((path) =>
    Object.values<{ steps: { run?: string }[] }>(parse(read(path)).jobs).flatMap((job) => job.steps),
  );
  expect(steps.filter(({ run = '' }) => /sudo +(-E|--preserve-env)/.test(run))).toEqual([]);
});
