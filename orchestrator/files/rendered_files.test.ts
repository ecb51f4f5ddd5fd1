import { expect, test } from '@jest/globals';
import { isRendered } from './data_directory.ts';

test("a file in a team's folder `chart` is not one that Gameday has rendered", () => {
  const files = ['.gameday/chart/a.yaml', '../data/homes/shop-0123abcd/chart/a.yaml', 'deploy/chart/a.yaml'];
  expect(files.map(isRendered)).toEqual([true, true, false]);
});
