import { expect, test } from '@jest/globals';
import { CHECKERS } from './list.ts';
import { ALL_SCOPES } from './scopes.ts';

test('the scopes name every checker in its order, and the metrics that it exports', () => {
  expect(ALL_SCOPES.map(({ name, metricNames }) => [name, metricNames])).toEqual(
    CHECKERS.map(({ name, metrics }) => [name, Object.keys(metrics)]),
  );
});
