// @needs fast-machine

/** The drill of RegressionOver10Percent: real slowdowns, found by real measurements. */
import { afterAll, expect, test } from '@jest/globals';
import { nodeThat, Project, working } from '../../gate/testing/project.ts';

const project = new Project();
afterAll(() => project.remove());
const TEN_MINUTES_MS = 600_000;

async function gate(workMs: number, ...words: string[]) {
  project.write(nodeThat(working(workMs)));
  const { exitCode, record } = JSON.parse((await project.gate(...words, '--json').ended).stdout);
  return { exitCode, id: record.id, ...record.systems[0] };
}

test(
  '5 % more work passes; against that stored result, twice the work fails, as expected',
  async () => {
    const passed = await gate(5.25, '--base', 'main');
    expect(passed).toMatchObject({ exitCode: 0, result: 'pass' });
    expect(await gate(10, '--base', passed.id, '--pairs', '2', '--perf-regression-expected')).toMatchObject({
      exitCode: 0,
      result: 'fail',
    });
  },
  TEN_MINUTES_MS,
);

test(
  '20 % more work fails',
  async () => {
    expect(await gate(6, '--base', 'main')).toMatchObject({
      exitCode: 1,
      reason: expect.stringContaining('RegressionOver10Percent'),
    });
  },
  TEN_MINUTES_MS,
);

test(
  'four times the work fails, with the route and its CPU time',
  async () => {
    expect(await gate(20, '--base', 'main', '--pairs', '2')).toMatchObject({
      exitCode: 1,
      reason: expect.stringMatching(/GET \/ is .* times slower.*the CPU time of node went from/),
    });
  },
  TEN_MINUTES_MS,
);
