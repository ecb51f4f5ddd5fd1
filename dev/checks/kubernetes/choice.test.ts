import { expect, test } from '@jest/globals';
import { chooseCluster, type Environment } from './choice.ts';
import { KUBECONFIG } from './layout.ts';

const FILES: Readonly<Record<string, string[]>> = { one: ['staging'], two: ['staging', 'production'], empty: [] };
const choose = (environment: Environment) => chooseCluster(environment, async (file) => FILES[file] ?? []);

test.each([{}, { KUBECONFIG: '' }, { KUBECONFIG, GAMEDAY_TEST_CONTEXT: 'local' }])(
  '%j is the local cluster',
  async (environment) => {
    expect(await choose(environment)).toBe('local');
  },
);

test('the only context is used, or the one that is named', async () => {
  expect(await choose({ KUBECONFIG: 'one', GAMEDAY_IMAGE: 'i' })).toEqual({
    kubeconfig: 'one',
    context: 'staging',
    image: 'i',
  });
  const named = { KUBECONFIG: 'two', GAMEDAY_TEST_CONTEXT: 'production', GAMEDAY_IMAGE: 'i' };
  expect(await choose(named)).toMatchObject({ context: 'production' });
});

test.each([
  [
    { KUBECONFIG: 'two', GAMEDAY_IMAGE: 'i' },
    'two has several contexts: set GAMEDAY_TEST_CONTEXT to one of staging, production',
  ],
  [{ KUBECONFIG: 'one', GAMEDAY_TEST_CONTEXT: 'stage', GAMEDAY_IMAGE: 'i' }, 'one has no context "stage"'],
  [{ KUBECONFIG: 'empty', GAMEDAY_IMAGE: 'i' }, 'which has no context'],
  [{ KUBECONFIG: 'one' }, 'GAMEDAY_IMAGE is not set: build deploy/Dockerfile'],
  [{ GAMEDAY_TEST_CONTEXT: 'staging' }, 'set KUBECONFIG to the file that has this context'],
])('%j is refused', async (environment, message) => {
  await expect(choose(environment)).rejects.toThrow(message);
});
