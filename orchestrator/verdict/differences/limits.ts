/** Evidence for `time_to_limit`. ResourceRunningOut is also silent about what it could not see, so a pass needs each resource. Pure. */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { notJudgedLine } from '../../inputs/rules/lacks.ts';
import { memberLabels } from '../../model/members.ts';
import { type EvidenceInput, missing, type RawFinding, shown } from '../evidence/inputs.ts';
import { Groups, groupOf } from './groups.ts';
import { type Prospect, RESOURCES, type Resource, timeText } from './growth.ts';
import { valueText } from './signal.ts';

const ALERT = 'ResourceRunningOut';
/** The terminal has the figures of this many groups. */
const GROUPS_SHOWN = 5;

export function limitFindings({ record, results, differences }: EvidenceInput): RawFinding[] {
  const wanted = record.scenario.objectives.time_to_limit;
  const isSilent = results.some(
    ({ alert, expect, result }) => alert === ALERT && expect === 'silent' && result === 'pass',
  );
  if (wanted === undefined || !isSilent) return [];
  const members = new Groups(record);
  const prospects = (differences?.prospects ?? []).map((each) => ({
    ...each,
    level: { ...each.level, owner: members.nameOfMember(each.level.owner) },
  }));
  const groups = Map.groupBy(prospects, ({ level }) => groupOf(level.owner));
  // A job that has ended cannot run out of anything.
  const running = memberLabels(record).filter((_, at) => record.members?.[at]?.states.at(-1)?.state === 'running');
  const runs = ({ level }: Prospect) =>
    level.source === 'usage' &&
    level.resource !== 'disk' &&
    (running.includes(level.owner) || Number.isFinite(level.values.at(-1)));
  const lasting = [...groups.values()].filter((all) => all.some(runs));
  const found = lasting.flatMap((all, place): RawFinding | RawFinding[] => {
    const lacks = [...unmeasured(all), ...unsettled(all, wanted.value)];
    if (lacks.length > 0) return lacks.map(missing);
    return { ...shown(figuresText(all)), ...(place >= GROUPS_SHOWN && { isDetail: true }) };
  });
  return found.map((finding) => ({ ...finding, subject: 'time_to_limit' }));
}

/** A figure may be lost on the way, as when a folder grows too large to walk. An upper bound is none. */
function isKnown({ level: { limit, values, unclear } }: Prospect): boolean {
  return (
    limit !== undefined && unclear === undefined && values.slice(-Math.ceil(values.length / 4)).some(Number.isFinite)
  );
}

/** Replicas run the same program, so one of them is enough. */
function unmeasured(all: readonly Prospect[]): string[] {
  const limited = all.filter(isKnown);
  const lacking = (some: readonly Prospect[]) =>
    RESOURCES.filter((resource) => !some.some(({ level }) => level.resource === resource));
  const [unknown, brief] = [lacking(limited), lacking(limited.filter(({ isLongEnough }) => isLongEnough))];
  const start = (some: readonly Resource[]) =>
    `time_to_limit was not judged for the ${listText(some)} of ${all[0]!.level.owner}`;
  if (unknown.length === 0)
    return brief.length === 0 ? [] : [`${start(brief)}: let it run for 2 min under load without a restart`];
  const line = notJudgedLine({ alert: ALERT, reason: 'not all resources can be measured here' });
  const remedy =
    "run on Linux with Docker on the same machine, as a user who may read the member's processes and volumes";
  return [
    `${start(unknown)}, since the use or the limit is unknown: ${remedy}; to pass without it, add \`${line}\` to the scenario's criteria`,
  ];
}

/** Finds growth that would miss the objective, although the run could not confirm it. */
function unsettled(all: readonly Prospect[], seconds: number): string[] {
  const { level, growth } = nearest(all);
  if (growth === undefined || growth.secondsToLimit >= seconds) return [];
  const { doubt = 'that showed only at the end of the load', remedy = 'make the load longer' } = growth;
  const when = timeText(growth.secondsToLimit);
  return [
    `${level.owner}: ${level.title} would reach the limit in ${when} at the present rate, but ${doubt}: ${remedy}`,
  ];
}

/** Returns the one that runs out first or, if none grows, has most. */
function nearest(all: readonly Prospect[]): Prospect {
  const seconds = ({ growth }: Prospect) => growth?.secondsToLimit ?? Number.POSITIVE_INFINITY;
  return all.toSorted((a, b) => seconds(a) - seconds(b) || b.now - a.now)[0]!;
}

function figuresText(all: readonly Prospect[]): string {
  const limited = all.filter((each) => isKnown(each) && each.isLongEnough);
  const figures = RESOURCES.map((resource) => {
    const { level, now, growth } = nearest(limited.filter(({ level }) => level.resource === resource));
    const future = growth === undefined ? '' : ` (full in ${timeText(growth.secondsToLimit)})`;
    return `${resource} ${valueText(now, level.unit)} of ${valueText(level.limit!, level.unit)}${future}`;
  });
  const owners = new Set(all.map(({ level }) => level.owner));
  const [first = ''] = owners;
  const who = owners.size === 1 ? first : `${first} and ${counted(owners.size - 1, 'replica')}, the highest`;
  return `${who}: ${figures.join(', ')}${limited.some(({ growth }) => growth) ? '' : '; none grows'}`;
}
