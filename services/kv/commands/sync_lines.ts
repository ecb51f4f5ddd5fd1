/** Formats how far each follower has replicated. */
import type { Colors } from '../../../orchestrator/index.ts';
import type { FollowerSync } from '../api.ts';

/** `  127.0.0.1:8082 (desynced)   - Last replicated: 50  | Lag: 100`. */
export function syncLines(followers: readonly FollowerSync[], colors: Colors): string[] {
  const addressWidth = Math.max(...followers.map(({ address }) => address.length));
  const statusWidth = Math.max(12, ...followers.map(({ status }) => status.length + 2));
  const indexWidth = Math.max(...followers.map((follower) => replicated(follower).index.length));
  return followers.map((follower) => {
    const { address, status } = follower;
    const { index, lag } = replicated(follower);
    const paint = { healthy: colors.green, desynced: colors.red }[status as string] ?? colors.yellow;
    const state = paint(`(${status})`.padEnd(statusWidth));
    return `  ${address.padEnd(addressWidth)} ${state} - Last replicated: ${index.padEnd(indexWidth)} | Lag: ${lag}`;
  });
}

/** Whether the follower has not answered this leader yet, so that its log is unknown (thesis, Figure 3.1: matchIndex begins at 0). */
export function isUnheard({ status, last_replicated_index }: FollowerSync): boolean {
  return status === 'desynced' && last_replicated_index === 0;
}

function replicated(follower: FollowerSync): { index: string; lag: string } {
  if (isUnheard(follower)) return { index: 'unknown', lag: 'unknown' };
  return { index: String(follower.last_replicated_index), lag: String(follower.lag) };
}
