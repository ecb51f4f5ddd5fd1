/** Says which members a failure is about, so that the clues can come from their logs. */

import type { LogSource } from '../../inputs/logs/lines.ts';
import { type Difference, tellingDifferences } from '../../model/differences.ts';
import type { Finding } from '../../model/findings.ts';
import { reasonsOf } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { memberNames } from '../timeline/member_lanes.ts';

/** `named`: the verdict says that this member is at fault. `implicated`: it only took part, as the node that answered. */
export type Suspicion = 'named' | 'implicated';

export function suspicionOf({ name, member }: LogSource, record: RunRecord): Suspicion | undefined {
  if (member === undefined || record.verdict === undefined) return undefined;
  const names = memberNames(record);
  const isAmong = (positions: readonly number[] = []) => positions.some((position) => names[position] === member);
  const { convergence, states } = record.checkers ?? {};
  // If all replicas are odd, none stands out.
  const isOdd =
    (isAmong(convergence?.odd) && convergence!.odd.length < convergence!.nodes.length) ||
    (isAmong(states?.odd) && states!.odd.length < states!.states.length);
  // A fault may have the name of its target, which is healthy again after the heal.
  const isOfMember = ({ kind, subject }: Finding) =>
    kind === 'exit' ||
    kind === 'breakdown' ||
    (kind === 'recovery' && record.faults.every((fault) => fault.name !== subject));
  const subjects = [...reasonsOf(record.verdict).filter(isOfMember), ...differencesAfterFaults(record)].flatMap(
    ({ subject }) => subject ?? [],
  );
  const own = [member, name].map(plain);
  // A subject may be a group, whose members have numbers.
  const words = [...own, ...own.map((each) => each.replace(/ \d+$/, ''))];
  if (isOdd || subjects.some((subject) => words.includes(plain(subject)))) return 'named';
  const failed = record.verdict.criteria.filter(({ result }) => result === 'fail');
  return isAmong(failed.flatMap((criterion) => implicatedNodes(criterion, record))) ? 'implicated' : undefined;
}

/** What grows does so all the time, and dates nothing. */
export function differencesAfterFaults({ verdict }: RunRecord): Difference[] {
  return tellingDifferences(verdict?.differences).filter(({ kind }) => /^(stopped|backlog|errors|changed)$/.test(kind));
}

/** The name of a container is `api:1`, and that of its log has no colon. */
function plain(name: string): string {
  return name.replaceAll(/[:_-]/g, ' ');
}

/** The nodes that a criterion points to: by the operations that prove it, or by the labels of its alert. */
function implicatedNodes({ provenBy, firing }: CriterionResult, { nodes }: RunRecord): readonly number[] {
  if (provenBy !== undefined) return provenBy.nodes;
  const named = new Set(firing.flatMap(({ labels }) => [labels.node ?? [], labels.instance ?? []].flat()));
  return nodes
    .filter(
      ({ index, url, target }) => named.has(`${index}`) || named.has(target?.instance ?? url.replace(/^\w+:\/\//, '')),
    )
    .map(({ index }) => index);
}
