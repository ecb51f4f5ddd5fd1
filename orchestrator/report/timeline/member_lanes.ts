/** A lane for each member of the cluster: up, not ready, down, paused or cut off, and its role. */

import { LEADER } from '../../model/bridge.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { type MemberState, memberLabels } from '../../model/members.ts';
import { type FaultRecord, type RunRecord, struckMembers } from '../../model/record.ts';
import type { Bar, Lane } from '../../print/timeline/lane.ts';
import { reportWindow } from '../input.ts';

/** The names by which the record refers to the members, by their position. People read `memberLabels`. */
export function memberNames({ members, nodes }: RunRecord): string[] {
  return members?.map(({ name }) => name) ?? nodes.map(({ index }) => `node ${index}`);
}

export function memberLanes(record: RunRecord): Lane[] {
  if (record.load === null) return [];
  const names = memberLabels(record);
  // A history knows the nodes by their numbers, and so do the findings of the checkers.
  const numbered = record.checkers === undefined ? [] : memberNames(record).slice(0, record.nodes.length);
  const { from, to } = reportWindow(record);
  return names.map((name, position) => {
    const states = record.members?.[position]?.states ?? [];
    const faults = record.faults.filter((fault) => isInForceOn(fault, position));
    const changes = [
      ...states.slice(1).map(({ at }) => at),
      ...faults.flatMap(({ injectedAt, healedAt = to }) => [injectedAt!, healedAt]),
    ];
    const edges = [...new Set([from, ...changes.filter((at) => at > from && at < to)])].sort((a, b) => a - b);
    const bars: Bar[] = [];
    for (const [place, at] of edges.entries()) {
      const active = faults.filter(({ injectedAt, healedAt = to }) => injectedAt! <= at && at < healedAt);
      const state = states.findLast((each) => each.at <= at) ?? states[0];
      const look = describe(state, active, (fault) => conditionText(fault, position, names));
      const start = bars.at(-1)?.text === look.text ? bars.pop()!.from : at;
      bars.push({ ...look, from: start, to: edges[place + 1] ?? to });
    }
    return { name: (numbered[position] ?? name) === name ? name : `${name} (${numbered[position]})`, bars };
  });
}

function isInForceOn(fault: FaultRecord, position: number): boolean {
  const { injectedAt, healedAt, error, noEffect, kind } = fault;
  const hasFailed = noEffect !== undefined || (error !== undefined && healedAt === undefined);
  return injectedAt !== undefined && !hasFailed && !FAULTS[kind].needsNoHeal && struckMembers(fault).includes(position);
}

const STATE_BARS = {
  stopped: { kind: 'down', text: 'down' },
  paused: { kind: 'paused', text: 'paused' },
  unknown: { kind: 'phase', text: 'not recorded' },
};

/** @param seen undefined in a run that did not record it, where the faults have to tell */
function describe(
  seen: MemberState | undefined,
  faults: readonly FaultRecord[],
  condition: (fault: FaultRecord) => string | undefined,
): Pick<Bar, 'kind' | 'text' | 'shortText'> {
  if (seen?.isOutside) return { kind: 'phase', text: 'not a member' };
  if (seen?.isFinished) return { kind: 'phase', text: 'finished' };
  const isStopping = ({ kind }: FaultRecord) => FAULTS[kind].restartsNode;
  const isPausing = ({ kind }: FaultRecord) => kind === 'pause';
  const ordered = faults.some(isStopping) ? 'stopped' : faults.some(isPausing) ? 'paused' : 'running';
  const { state, role, shards } = seen ?? { state: ordered };
  if (state !== 'running' && state !== 'silent') return STATE_BARS[state];
  const others = faults.filter((fault) => !isStopping(fault) && !isPausing(fault));
  const conditions = [...new Set(others.flatMap((fault) => condition(fault) ?? []))];
  const trouble = state === 'silent' ? 'no answer' : seen?.isUnready && 'not ready';
  const words = [trouble ?? [], role === undefined ? [] : (shards ?? role), conditions].flat();
  const base = trouble ? 'silent' : role === LEADER || role === 'primary' ? 'leader' : 'up';
  return {
    kind: conditions.length > 0 ? `${base} struck` : base,
    text: words.join(', ') || 'up',
    shortText: conditions[0]?.replace(/ from .*/, ''),
  };
}

/** More members than this are counted instead of named. */
const NAMED_MAX = 3;

function conditionText({ kind, groups, parameters }: FaultRecord, position: number, names: readonly string[]) {
  if (kind !== 'partition') return kind.replaceAll('_', ' ');
  const way = parameters?.direction === 'in' || parameters?.direction === 'out' ? ' one way' : '';
  if (groups === undefined) return `cut off${way}`;
  const reached = new Set(groups.filter((group) => group.includes(position)).flat());
  const others = [...new Set(groups.flat())].filter((other) => !reached.has(other));
  if (others.length === 0) return undefined;
  const whom =
    others.length > NAMED_MAX ? `${others.length} nodes` : others.map((other) => names[other] ?? other).join(', ');
  return `cut off${way} from ${whom}`;
}
