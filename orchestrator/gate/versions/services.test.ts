import { expect, test } from '@jest/globals';
import type { Ingredients } from '../../members/types.ts';
import { compareServices } from './services.ts';

const TREES = { base: '/checkouts/base', head: '/checkouts/head' };
const API = { service: 'api', image: 'shop:1', imageContent: 'same', builtFrom: [], mounted: [], settings: {} };

function inspect(changed: string[], own: (tree: string) => Partial<Ingredients>) {
  const [base, head] = Object.values(TREES).map((tree) => [{ ...API, ...own(tree) }]);
  const checkouts = {
    worktree: '/mine',
    folder: '/checkouts',
    trees: TREES,
    changed,
    borrowed: [],
    building: { from: 0, to: 0 },
  };
  return compareServices(base, head!, ['api'], checkouts);
}

test('a changed tag or setting is a difference, and the path of a checkout is none', () => {
  const own = (tree: string) => {
    const version = tree === TREES.head ? '2' : '1';
    return {
      image: `shop:${version}`,
      imageContent: version,
      settings: { command: [version], volumes: [`${tree}/a`] },
    };
  };
  expect(inspect(['compose.yaml'], own)).toEqual({ differences: ['api: image shop:1 → shop:2; other command'] });
});

test('a change of code does not reach a ready image that only mounts its settings', () => {
  const own = (tree: string) => ({ mounted: [`${tree}/api.toml`] });
  expect(inspect(['api.toml', 'README.md'], own)).toEqual({ differences: ['api: mounts api.toml'] });
  expect(inspect(['api.toml', 'main.go'], own).doubt).toContain('the change of main.go was not measured');
});

test('sources that both sides take from the worktree are no comparison', () => {
  expect(inspect(['api/main.go'], () => ({ image: undefined, builtFrom: ['/mine/api'] })).doubt).toContain(
    '/mine/api of your worktree',
  );
});
