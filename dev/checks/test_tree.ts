/** Runs inside jest, after a file has declared its tests: takes out those that are not to run, and fails those that must not be skipped. */
import type { Circus } from '@jest/types';

/** Which tests of a file run. With neither field, all do. */
export interface Part {
  /** The tests whose full title contains one of these texts. */
  readonly titles?: readonly string[] | undefined;
  /** One of several equal slices of the tests, counted from 0. */
  readonly slice?: { readonly index: number; readonly count: number };
}

export interface SkipPolicy {
  /** `--strict`: a test that is skipped for a missing need fails. */
  readonly strict: boolean;
  /** `--without`: the needs that this machine is known not to meet. */
  readonly without: readonly string[];
}

/** Stands in the title of the one skipped test that `describeWith` leaves of a group. */
const SKIPPED_GROUP = '[all of its tests]';

/** The title of a `test.todo` in each suite, since jest refuses a file without tests. */
export const PLACEHOLDER = 'the files that cannot run in a suite';

/** Keeps the tests of a part. Throws if one of its titles matches no test. */
export function keepPart(root: Circus.DescribeBlock, { titles, slice }: Part): void {
  let kept = testsOf(root);
  if (titles !== undefined) {
    // A skipped group may hide the tests that are asked for.
    const groups = kept.filter(({ name }) => name.includes(SKIPPED_GROUP));
    const found = titles.map((text) => kept.filter((test) => titleOf(test).includes(text)));
    const lost = titles.find((_, place) => found[place]!.length === 0);
    if (lost !== undefined && groups.length === 0) throw new Error(`no test has "${lost}" in its title`);
    kept = [...found.flat(), ...groups];
  }
  if (slice !== undefined) {
    const [first, next] = [slice.index, slice.index + 1].map((index) =>
      Math.floor((index * kept.length) / slice.count),
    );
    kept = kept.slice(first, Math.max(next!, first! + 1));
  }
  prune(root, new Set(kept));
}

/** Makes each test fail that must not be skipped, and returns the titles of those that may be. */
export function refuseSkips(root: Circus.DescribeBlock, { strict, without }: SkipPolicy): string[] {
  const allowed: string[] = [];
  for (const test of testsOf(root).filter(({ mode, name }) => mode !== undefined && name !== PLACEHOLDER)) {
    // `basics/testing/needs.ts` ends the title with the need.
    const need = /\[needs (\S+)\]$/.exec(test.name)?.[1];
    if (need !== undefined && (!strict || without.includes(need))) {
      allowed.push(titleOf(test));
      continue;
    }
    const advice =
      need === undefined ? 'use testWith of basics/testing/needs.ts' : `provide it, or pass --without ${need}`;
    test.errors.push(new Error(test.mode === 'only' ? 'must not skip the others' : `must not be skipped: ${advice}`));
    if (test.mode !== 'only') test.mode = undefined;
  }
  return allowed;
}

/** The titles of the test's groups and its own, as jest's `fullName`. */
export function titleOf({ name, parent }: Circus.TestEntry | Circus.DescribeBlock): string {
  return parent?.parent === undefined ? name : `${titleOf(parent)} ${name}`;
}

function testsOf({ children }: Circus.DescribeBlock): Circus.TestEntry[] {
  return children.flatMap((child) => (child.type === 'test' ? child : testsOf(child)));
}

/** A group without tests goes too, so that its hooks do not run. */
function prune(block: Circus.DescribeBlock, kept: ReadonlySet<Circus.TestEntry>): boolean {
  block.children = block.children.filter((child) => (child.type === 'test' ? kept.has(child) : prune(child, kept)));
  return block.children.length > 0;
}
