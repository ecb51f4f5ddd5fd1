/**
 * Evidence of what the struck nodes were asked. A node that is cut off can give a stale answer only if a read reaches
 * it, so a run without such reads says nothing about them.
 */

import { counted } from '../../../basics/counted.ts';
import { type AskedNode, askedClauses } from '../../model/asked.ts';
import { formatDuration } from '../../model/duration.ts';
import { memberLabels } from '../../model/members.ts';
import { injectionName, type RunRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { missing, type RawFinding, shown } from './inputs.ts';

/** Reads have to cover this share of the time in which the claim needs them. */
const COVERED_MIN = 0.5;
/** In a shorter time, a reader may not have its turn. */
const NEEDED_MS_MIN = 1000;

export function askedFindings({ name, isRapid }: FaultPlan, record: RunRecord): RawFinding[] {
  const injections = record.faults.filter((fault) => fault.name === name && fault.asked !== undefined);
  const all = injections.flatMap(({ asked }) => asked!);
  if (all.length === 0) return [];
  // Single injections of a rapid fault may miss.
  const cases = isRapid
    ? [{ name, asked: all }]
    : injections.flatMap((fault) => fault.asked!.map((node) => ({ name: injectionName(fault), asked: [node] })));
  const unread = cases.filter(({ asked }) => isUnread(asked));
  if (unread.length > 0) return [missing(unreadText(unread[0]!, unread.length - 1, record))];
  const during = injections.length === 1 ? name : `${counted(injections.length, 'injection')} of ${name}`;
  const matters = all.some(({ reads, writes, reading }) => reading || reads.answered + writes.answered > 0);
  return [
    {
      ...shown(`during ${during}, ${askedClauses(all, memberLabels(record)).join('; ')}`),
      ...(!matters && { isDetail: true }),
    },
  ];
}

function timesOf(asked: readonly AskedNode[]) {
  const total = (field: 'neededMs' | 'coveredMs') => asked.reduce((sum, each) => sum + (each.reading?.[field] ?? 0), 0);
  return { neededMs: total('neededMs'), coveredMs: total('coveredMs') };
}

function isUnread(asked: readonly AskedNode[]): boolean {
  const { neededMs, coveredMs } = timesOf(asked);
  return neededMs >= NEEDED_MS_MIN && coveredMs < COVERED_MIN * neededMs;
}

function unreadText(
  { name, asked }: { readonly name: string; readonly asked: readonly AskedNode[] },
  others: number,
  record: RunRecord,
): string {
  const { neededMs, coveredMs } = timesOf(asked);
  const time = `${coveredMs === 0 ? 'none' : `only ${formatDuration(coveredMs)}`} of ${formatDuration(neededMs)}`;
  const more = others === 0 ? '' : `, and ${counted(others, 'more case is', 'more cases are')} like it`;
  const rate = record.scenario.load.readersPerSecond;
  const next =
    rate !== undefined && rate < 1
      ? 'remove `readers`, or raise it'
      : "check logs/bridge.log for why the node's reader had no connection";
  const seen = `${askedClauses(asked, memberLabels(record)).join('; ')}${more}`;
  return `during fault "${name}", reads reached the targeted node for ${time}, so a stale read could go unnoticed: ${seen}. Next, ${next}`;
}
