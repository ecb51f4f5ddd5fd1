/** `simulate --coverage`: the branches of a core that no seed has reached. */

import { readFileSync } from 'node:fs';
import { type Reached, type Unreached, unreachedIn } from '../../../simulator/coverage.ts';

export interface UnreachedBranch extends Unreached {
  /** From `services/` on. */
  readonly file: string;
}

export function unreachedBranches(reached: Reached): UnreachedBranch[] {
  return Object.keys(reached)
    .sort()
    .flatMap((url) => {
      const file = url.slice(url.lastIndexOf('services/'));
      return unreachedIn(readFileSync(new URL(url), 'utf8'), reached[url]!).map((branch) => ({ file, ...branch }));
    });
}

export function describeUnreached(branches: readonly UnreachedBranch[]): string {
  if (branches.length === 0) return 'the seeds have reached every branch of the core';
  const places = branches.map(({ file, line }) => `${file}:${line}`);
  const width = Math.max(...places.map(({ length }) => length));
  const rows = branches.map(({ text }, place) => `  ${places[place]!.padEnd(width)}  ${text}`);
  return ['branches and functions of the core that no seed has reached:', ...rows, ''].join('\n');
}
