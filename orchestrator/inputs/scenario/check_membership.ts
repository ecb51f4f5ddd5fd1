/** Checks the faults `add`, `remove` and `replace`: their groups, that a member is always left, and that the load can follow. */

import { suggestion } from '../../../basics/suggestion.ts';
import { groupsOf, type Member, membersOf, NODE_GROUP, sizeOfScenario } from '../../model/groups.ts';
import { canChange, changesMembers } from '../../model/membership.ts';
import type { Problem } from '../../model/problems.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { meansSame, parseGroupTarget } from '../../model/targets.ts';
import { codeOf } from '../../programs/k6/imports.ts';
import { groupToGrow } from './added_nodes.ts';
import type { CheckInput } from './check_input.ts';
import { missingFor } from './fault_support.ts';
import { injectionWindows } from './fault_times.ts';
import { scriptFile } from './script_file.ts';

export function* membershipProblems(input: CheckInput): Iterable<Problem> {
  const { scenario, source, manifest, at } = input;
  for (const [index, fault] of scenario.faults.entries()) {
    // Another check reports a kind that the whole manifest does not support.
    if (!changesMembers(fault) || missingFor(fault.kind, manifest) !== undefined) continue;
    if (source.faults?.[index]?.heal_after !== undefined)
      yield at.problemOfName(
        ['faults', index, 'heal_after'],
        `${fault.kind} is over when the change is complete: leave \`heal_after\` out`,
      );
    const mistake = groupMistake(fault, input) ?? lastMemberMistake(fault, input);
    if (mistake !== undefined) yield at.problem(['faults', index, fault.kind], mistake);
  }
}

/** Refuses a script that would keep sending to a node that is no member. */
export function* scriptThatCannotFollow(
  home: string,
  input: Pick<CheckInput, 'scenario' | 'manifest' | 'at'>,
): Iterable<Problem> {
  const { scenario, at } = input;
  const { load, faults } = scenario;
  const index = faults.findIndex(
    (fault) => (fault.kind === 'add' || fault.kind === 'remove') && placesMeant(fault, input)[0]?.group.takesLoad,
  );
  if (index < 0 || load.workload !== undefined || load.via !== undefined) return;
  const { names } = codeOf(scriptFile(home, load));
  if (names.length === 0 || names.includes('membersUrl')) return;
  yield at.problemOfName(
    ['faults', index, faults[index]!.kind],
    `${load.script} would send to nodes that are not members: use a \`workload\` or Gameday's k6 library, or let it ask \`membersUrl\` of GAMEDAY_LOAD`,
  );
}

function groupMistake(fault: FaultPlan, input: CheckInput): string | undefined {
  const { kind, target } = fault;
  const { manifest, scenario } = input;
  const groups = groupsOf(manifest);
  if (kind !== 'replace' && scenario.hostNodes !== undefined)
    return `${kind} needs a process for each node, and those of ${manifest.name} host several`;
  const grown = kind === 'add' ? groupToGrow(target, groups) : undefined;
  if (kind === 'add' && grown === undefined) {
    const known = [...new Set([NODE_GROUP, ...groups.map(({ name }) => name)])].filter((name) =>
      groupToGrow(name, groups),
    );
    return `add takes the group that grows, not "${target}": expected ${known.join(', ')}${suggestion(target, known)}`;
  }
  const meant = grown ? [grown] : placesMeant(fault, input).map(({ group }) => group);
  const lacking = meant.find((group) => !canChange(kind, group));
  if (lacking?.membership) return `the group ${lacking.name} has no "${kind}" in \`membership.faults\``;
  return lacking && `the group ${lacking.name} has no \`membership\` in the manifest, which ${kind} needs`;
}

/** Counts the members at the planned time of each injection. A run checks again, since changes may be late. */
function lastMemberMistake(fault: FaultPlan, input: CheckInput): string | undefined {
  if (fault.kind === 'add') return undefined;
  const { faults } = input.scenario;
  const own = placesMeant(fault, input).map(({ position }) => position);
  const isWithin = (other: FaultPlan) => placesMeant(other, input).every(({ position }) => own.includes(position));
  const timesOf = (kind: string) =>
    faults
      .filter((other) => other.kind === kind && isWithin(other))
      .flatMap((other) => injectionWindows(other).map(({ atMs }) => atMs));
  const isLast = injectionWindows(fault).some(({ atMs }) => {
    const removed = timesOf('remove').filter((time) => time <= atMs).length + Number(fault.kind === 'replace');
    return own.length - timesOf('add').filter((time) => time > atMs).length - removed < 1;
  });
  if (own.length === 0 || !isLast) return undefined;
  return `fault "${fault.name}" would ${fault.kind} the last member, and no node would be left to hold the data: start more nodes, or \`add\` one first`;
}

/** Returns the places of the group that the fault changes: of all groups that take load, if its target names none. */
function placesMeant(fault: FaultPlan, input: Pick<CheckInput, 'scenario' | 'manifest'>, depth = 0): Member[] {
  const { scenario, manifest } = input;
  const before = meansSame(fault) ? scenario.faults.find(({ name }) => name === fault.after?.fault) : undefined;
  if (before !== undefined && depth < scenario.faults.length) return placesMeant(before, input, depth + 1);
  const members = membersOf(manifest, sizeOfScenario(scenario));
  const { group, pick } = parseGroupTarget(fault.target);
  const position = fault.added?.[0] ?? (group === NODE_GROUP ? Number(pick) : -1);
  const name = members[position]?.group.name ?? group;
  const named = members.filter((member) => member.group.name === name);
  return named.length > 0 ? named : members.filter((member) => member.group.takesLoad);
}
