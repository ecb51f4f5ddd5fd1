import { expect, test } from '@jest/globals';
import { manifestProblems } from './schema.ts';

const nothing = () => undefined;
const checkers = { model: 'set', readAll: nothing };

test.each([
  [{ shardOf: nothing, connect: nothing }, undefined],
  [{ routes: true, checkers }, undefined],
  [{ shardOf: nothing }, '`shardOf`, which needs `connect`'],
  [{ routes: true }, '`routes`, which needs `connect` or `checkers`'],
  [{ routes: true, checkers: { ...checkers, state: nothing } }, 'remove `state`'],
  [{ shardOf: nothing, connect: nothing, checkers }, 'remove `checkers`'],
])('the fields for shards: %#', (fields, mistake) => {
  const problems = manifestProblems(
    { version: 1, name: 'store', ports: ['http'], start: nothing, ...fields },
    import.meta.dirname,
  );
  expect(problems).toEqual(mistake === undefined ? [] : [expect.stringContaining(mistake)]);
});
