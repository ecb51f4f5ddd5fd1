import type { SystemManifest } from '../../api/system.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { NodeClient } from '../members/node_client.ts';
import type { ReadState } from './verification.ts';

const ANSWER_MS_MAX = 1000;

/** Reads `checkers.state`. If the answer names no role, `roles.leader` supplies it. */
export function stateReader(manifest: SystemManifest): ReadState {
  return async (url) => {
    const signal = withTimeLimit(undefined, ANSWER_MS_MAX);
    const state = await manifest.checkers?.state?.(url, signal).catch(() => undefined);
    if (state === undefined || state.role !== undefined || manifest.roles?.leader === undefined) return state;
    const isLeader = await new NodeClient(manifest, url).hasRole('leader');
    return { ...state, role: isLeader ? 'leader' : 'follower' };
  };
}
