/** The timeline of a run: its lanes, its operations and its logs. */

import { counted, grouped } from '../../../basics/counted.ts';
import { type Block, PAGE, present } from '../../print/document.ts';
import type { Timeline } from '../../print/timeline/lane.ts';
import { loadStart, reportWindow } from '../input.ts';
import type { OperationDots } from '../timeline/dots.ts';
import { eventLanes } from '../timeline/event_lanes.ts';
import { memberLanes } from '../timeline/member_lanes.ts';
import { runMoments } from '../timeline/moments.ts';
import type { PageInput } from './input.ts';

/** Further members are folded away, those to which nothing happened first. */
const MEMBER_LANES_OPEN = 7;
const MEMBER_LANES_MAX = 200;
/** From this many on, the red dots may be a sample. The verdict has their number. */
const MARKS_COUNTED_MAX = 50_000;

const OUTCOME_NAMES: Readonly<Record<string, string>> = {
  ok: 'served',
  unknown: 'failed, may have taken effect',
  failed: 'failed',
};

export function timelineBlock(input: PageInput): Block {
  const { record, logs, operations } = input;
  const origin = loadStart(record);
  const { from, to } = reportWindow(record);
  const members = memberLanes(record);
  const ranked = members.toSorted((a, b) => b.bars.length - a.bars.length);
  const open = new Set(ranked.slice(0, MEMBER_LANES_OPEN));
  const lanes = ranked.slice(MEMBER_LANES_OPEN, MEMBER_LANES_MAX);
  const total = members.length > MEMBER_LANES_MAX ? `, of ${grouped(members.length)}` : '';
  const timeline: Timeline = {
    events: eventLanes(input),
    members: members.filter((lane) => open.has(lane)),
    folded: lanes.length === 0 ? undefined : { title: counted(lanes.length, 'more node') + total, lanes },
    dots: operations ? legendOf(operations) : undefined,
    since: record.observed === undefined ? 'since load start' : 'since start',
    notes: operationNotes(input),
    packs: { logs: logs?.packs ?? [], operations: operations?.packs ?? [] },
    data: {
      origin,
      from: from - origin,
      to: to - origin,
      faults: record.faults.flatMap(({ injectedAt, healedAt = to }) =>
        injectedAt === undefined ? [] : { from: injectedAt - origin, to: healedAt - origin },
      ),
      moments: runMoments(input),
      logs: logs?.data,
      operations: operations?.data,
    },
  };
  return { kind: 'timeline', timeline, formats: PAGE };
}

function legendOf({ counts, findings }: OperationDots): Timeline['dots'] {
  const isSample = [...findings.values()].reduce((sum, count) => sum + count, 0) >= MARKS_COUNTED_MAX;
  const outcomes = Object.entries(counts).filter(([, count]) => count > 0);
  return [
    ...outcomes.map(([kind, count]) => ({ kind, text: `${grouped(count)} ${OUTCOME_NAMES[kind]}` })),
    ...[...findings].map(([what, count]) => ({ kind: 'wrong', text: isSample ? what : `${what} × ${grouped(count)}` })),
  ];
}

function operationNotes({ record, operations }: PageInput): string[] {
  if (record.load === null || operations === null) return [];
  if (operations === undefined)
    return ['The history was not read, so no operations are drawn: run `gameday report` to try again.'];
  const { later, isComplete } = operations;
  return present([
    later > 0 && `Not drawn: ${counted(later, 'operation')} after the last moment that the run recorded.`,
    !isComplete && 'This history does not include refused operations and unanswered reads.',
  ]);
}
