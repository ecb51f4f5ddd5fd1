/** `simulate --coverage`: the branches of a core that no seed has reached. */

import type { Unreached } from '../coverage.ts';

export function describeUnreached(branches: readonly Unreached[]): string {
  const width = Math.max(0, ...branches.map((branch) => placeOf(branch).length));
  const rows = (some: readonly Unreached[]) => some.map((each) => `  ${placeOf(each).padEnd(width)}  ${each.text}`);
  const byReason = Map.groupBy(branches, ({ reason }) => reason);
  const explained = [...byReason].flatMap(([reason, some]) =>
    reason === undefined ? [] : [`unreachable, because ${reason}:`, ...rows(some)],
  );
  const open = byReason.get(undefined);
  const rest =
    open === undefined
      ? [`the seeds have reached every ${explained.length > 0 ? 'other ' : ''}branch of the core`]
      : ['branches and functions of the core that no seed has reached:', ...rows(open)];
  return [...explained, ...rest, ''].join('\n');
}

function placeOf({ file, line }: Unreached): string {
  return `${file}:${line}`;
}
