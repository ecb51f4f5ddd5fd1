/** Checks faults that follow another one (`after`), and faults that are never healed. */

import { suggestion } from '../../../basics/suggestion.ts';
import { armsAnyNode } from '../../model/crash_points.ts';
import { FAULTS, type FaultKind } from '../../model/fault_kinds.ts';
import { picksOf } from '../../model/group_picks.ts';
import { membersOf, positionsNamed, sizeOfScenario } from '../../model/groups.ts';
import { processesOf } from '../../model/hosting.ts';
import { changesMembers } from '../../model/membership.ts';
import { whyNotDuring } from '../../model/overlap.ts';
import { losesNodes } from '../../model/permanent_faults.ts';
import type { Problem } from '../../model/problems.ts';
import { processesIn } from '../../model/process_share.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { meansOther, meansSame, quorumOf, quorumSize, SAME } from '../../model/targets.ts';
import type { Check, CheckInput } from './check_input.ts';

export const SEQUENCE_CHECKS: readonly Check[] = [starts, predecessors, sameTargets, quorums, permanence];

function* starts({ source, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of (source.faults ?? []).entries()) {
    if (fault.after !== undefined && fault.at !== undefined)
      yield at.problemOfName(
        ['faults', index, 'at'],
        'a fault has either `at` or `after`: to delay `after`, use `wait`',
      );
    if ((fault.after ?? fault.when) === undefined && fault.wait !== undefined)
      yield at.problemOfName(['faults', index, 'wait'], '`wait` needs `after` or `when`, from which it counts');
  }
  for (const [index, change] of (source.ci?.faults ?? []).entries()) {
    const fault = source.faults?.find(({ name }) => name === change.name);
    if (fault === undefined) continue;
    const [own, other] = fault.after === undefined ? (['at', 'wait'] as const) : (['wait', 'at'] as const);
    if (change[other] !== undefined && !(other === 'wait' && fault.when))
      yield at.problemOfName(
        ['ci', 'faults', index, other],
        `fault "${fault.name}" has no \`${other}\`: change its \`${own}\``,
      );
    if (change.heal_after !== undefined && fault.heal_after === 'never')
      yield at.problemOfName(['ci', 'faults', index, 'heal_after'], `fault "${fault.name}" is never healed, in CI too`);
  }
}

function* predecessors({ scenario: { faults }, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of faults.entries()) {
    if (fault.after === undefined) continue;
    const path = ['faults', index, 'after'];
    const wanted = fault.after.fault;
    const before = faults.find(({ name }) => name === wanted);
    const cycle = findCycle(fault, faults);
    const others = faults.filter((other) => other !== fault).map(({ name }) => name);
    if (before === undefined)
      yield at.problem(path, `the scenario has no fault "${wanted}"${suggestion(wanted, others)}`);
    else if (cycle !== undefined)
      yield at.problem(path, `the faults wait for each other (${cycle.join(' after ')}): give one of them \`at\``);
    else if (before.repeat !== undefined && !fault.after.isEachTime)
      yield at.problem(
        path,
        `fault "${wanted}" is injected several times, and this one follows it each time: leave out \`every\` and \`count\``,
      );
  }
}

/** Returns the names in the cycle of `after` that leads from a fault back to itself, or undefined if there is none. */
function findCycle(first: FaultPlan, faults: readonly FaultPlan[]): string[] | undefined {
  const names = [first.name];
  for (let next = first.after?.fault; next !== undefined && names.length <= faults.length;) {
    names.push(next);
    if (next === first.name) return names;
    next = faults.find(({ name }) => name === next)?.after?.fault;
  }
  return undefined;
}

function* sameTargets({ scenario: { faults }, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of faults.entries()) {
    const isSame = meansSame(fault) || picksOf(fault.groups).includes(SAME);
    if ((!isSame && !meansOther(fault)) || fault.when !== undefined) continue;
    const { kind, after } = fault;
    const word = isSame ? SAME : fault.target;
    const path = ['faults', index, kind];
    const before = faults.find(({ name }) => name === after?.fault);
    const waitsForHeal = fault.calmMs !== undefined || armsAnyNode(fault);
    if (after === undefined)
      yield at.problem(
        path,
        `the target \`${word}\` needs \`after\` or \`when\`, the fault or event that it refers to`,
      );
    else if (before === undefined || before.roll !== undefined) continue;
    else if (before.groups !== undefined || FAULTS[before.kind].family === 'gameday')
      yield at.problem(
        path,
        `fault "${before.name}" has no nodes as its target: name the nodes instead of \`${word}\``,
      );
    else if (!meansSame(fault)) {
      if (before.target === 'all')
        yield at.problem(path, `fault "${before.name}" targets all nodes, so no other node is left`);
    } else if (before.isPermanent || (after.waitMs < before.healAfterMs && !waitsForHeal)) {
      const why = whyNotDuring(before.kind, kind, manifest, before.isPermanent);
      if (why === undefined) continue;
      yield at.problem(path, `the nodes of "${before.name}" ${why}: choose others, or \`wait\` until it is healed`);
    }
  }
}

function* quorums({ scenario, at }: CheckInput): Iterable<Problem> {
  const processes = processesOf(scenario);
  for (const [index, fault] of scenario.faults.entries()) {
    const quorum = quorumOf(fault);
    if (quorum === undefined) continue;
    const { kind, parameters } = fault;
    const size = quorumSize(quorum, processes);
    const splits = kind === 'partition' && (parameters.direction ?? 'both') === 'both';
    if (size === 0 || (splits && size === processes))
      yield at.problem(
        ['faults', index, kind],
        `a cluster of ${processes} has no minority: run at least 3 processes, or name a node`,
      );
  }
}

function* permanence({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const members = membersOf(manifest, sizeOfScenario(scenario));
  const namesAll = ({ target }: FaultPlan) =>
    positionsNamed(target, members).filter((position) => position < processes).length === processes;
  const processes = processesOf(scenario);
  for (const [index, fault] of scenario.faults.entries()) {
    if (!fault.isPermanent || changesMembers(fault)) continue;
    const path = ['faults', index, 'heal_after'];
    if (fault.kind === 'operate') yield at.problem(path, 'an operation has nothing to heal: leave `heal_after` out');
    else if (!mayStayUnhealed(fault.kind)) yield at.problem(path, `${fault.kind} must be healed: give it a duration`);
    else if (fault.after?.isEachTime)
      yield at.problem(
        path,
        `it follows each injection of "${fault.after.fault}", so it must be healed: give it a duration`,
      );
    else if (fault.repeat !== undefined)
      yield at.problem(path, 'a fault that is never healed cannot repeat: leave out `every` and `count`');
    else if (
      losesNodes(fault.kind) &&
      (targetsAll(fault, processes) || (manifest.groups !== undefined && namesAll(fault)))
    )
      yield at.problem(path, 'no node would be left to judge: give the fault a duration, or fewer nodes');
    else if (losesNodes(fault.kind) && hasOverlap(fault))
      yield at.problem(path, 'the groups overlap, so it is unknown which nodes are lost: give the fault a duration');
  }
}

function hasOverlap({ groups = [] }: FaultPlan): boolean {
  const listed = groups.flatMap((group) => ('nodes' in group ? [...group.nodes, ...(group.picks ?? [])] : []));
  return new Set(listed).size < listed.length;
}

function targetsAll(fault: FaultPlan, processes: number): boolean {
  const { target, groups, peers } = fault;
  if (groups !== undefined || peers !== undefined) return false;
  if (fault.containers !== undefined)
    return fault.containers.filter((position) => position < processes).length === processes;
  const quorum = quorumOf(fault);
  if (quorum !== undefined) return quorumSize(quorum, processes) === processes;
  if (/^(any|leader|node:0)$/.test(target)) return processes === 1;
  return target === 'all' || processesIn(target, processes)?.length === processes;
}

function mayStayUnhealed(kind: FaultKind): boolean {
  return FAULTS[kind].unhealed !== undefined;
}
