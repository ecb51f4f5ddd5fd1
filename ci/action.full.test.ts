/** The commands of action.yml, as a runner would run them in a user's repository. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { nodeThat, Project } from '../orchestrator/commands/gate/testing/project.ts';
import { root } from '../orchestrator/testing/cli.ts';

const project = new Project();
afterAll(() => project.remove());
const file = (name: string) => join(project.directory, name);

function act(inputs: Record<string, string>) {
  const { steps } = parse(readFileSync(join(root, 'action.yml'), 'utf8')).runs;
  const env = {
    ...process.env,
    GITHUB_ACTIONS: 'true',
    GITHUB_ACTION_PATH: root,
    GAMEDAY_REPORTS: file('reports'),
    GITHUB_OUTPUT: file('output'),
    GITHUB_STEP_SUMMARY: file('summary'),
    INPUT_SYSTEM: 'my home/system.ts',
    INPUT_INCONCLUSIVE: 'fail',
    ...inputs,
  };
  const script = steps.map(({ run = '' }) => run).join('\n');
  return spawnSync('bash', ['-eo', 'pipefail', '-c', script], { cwd: project.repository, env, encoding: 'utf8' });
}

test('a gate with nothing to measure passes', () => {
  expect(act({ INPUT_BASE: 'main' })).toMatchObject({ status: 0, stdout: expect.stringMatching(/^SKIPPED mine/) });
  expect(readFileSync(file('output'), 'utf8')).toMatch(/^hash=\w{40}\n/);
});

test("the user's rule fails the job with one line, a summary and a report", () => {
  project.write(nodeThat('response.statusCode = 500'));
  expect(act({ INPUT_SCENARIO: 'smoke' })).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^::error::FAIL smoke: MineFails.*\n$/),
  });
  expect(readFileSync(file('summary'), 'utf8')).toContain('MineFails');
  expect(globSync(file('reports/*/report.html'))).toHaveLength(1);
});

test('a wrong name fails it, too', () => {
  expect(act({ INPUT_SCENARIO: 'smoek' })).toMatchObject({
    status: 2,
    stdout: expect.stringMatching(/^::error::.*smoek/),
  });
});
