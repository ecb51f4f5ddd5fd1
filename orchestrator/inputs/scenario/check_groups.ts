/** Checks what a scenario says of the manifest's groups: their sizes, and the targets that name them. */

import type { SystemManifest } from '../../../api/system.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { LEADER } from '../../model/bridge.ts';
import { groupCounts, groupNames, groupsOf, type NamedGroup, NODE_GROUP, sizeOfScenario } from '../../model/groups.ts';
import type { Problem } from '../../model/problems.ts';
import type { Scenario } from '../../model/scenario.ts';
import { GROUP_PICKS, parseGroupTarget, quorumSize } from '../../model/targets.ts';
import type { CheckInput } from './check_input.ts';

export function* groupSizes({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const known = groupNames(manifest);
  if (scenario.backing !== undefined && manifest.backing === undefined) {
    const advice =
      known.length === 0 ? 'leave `backing` out' : `write \`groups: { ${known[0]}: ${scenario.backing} }\``;
    yield at.problem(['backing'], `${manifest.name} has no backing service: ${advice}`);
  }
  for (const name of Object.keys(scenario.groups ?? {}).filter((each) => !known.includes(each))) {
    const advice = known.length === 0 ? 'leave `groups` out' : `expected ${known.join(', ')}${suggestion(name, known)}`;
    yield at.problemOfName(['groups', name], `${manifest.name} has no group "${name}": ${advice}`);
  }
  const counts = groupCounts(manifest, sizeOfScenario(scenario));
  for (const { name, nodes, takesLoad } of groupsOf(manifest)) {
    if (takesLoad && manifest.groups === undefined) continue;
    const count = counts.get(name)!;
    const given = scenario.groups?.[name];
    const path = given === count ? ['groups', name] : [takesLoad ? 'nodes' : 'backing'];
    const kind = takesLoad ? 'nodes' : 'servers';
    if (given !== undefined && given !== count)
      yield at.problem(
        ['groups', name],
        `${name} is to have ${given} ${kind}, but \`${path[0]}\` gives it ${Math.max(0, count)}: leave out one of the two`,
      );
    else if (count < nodes.min || count > nodes.max)
      yield at.problem(
        path,
        `${Math.max(0, count)} ${kind} of ${name}: ${manifest.name} can have ${nodes.min} to ${nodes.max}`,
      );
  }
}

/** Returns the group that a target such as `broker:1` names. */
export function groupNamed(target: string, manifest: SystemManifest): NamedGroup | undefined {
  const { group } = parseGroupTarget(target);
  return groupsOf(manifest).find(({ name }) => name === group && name !== NODE_GROUP);
}

/** Says why a target that names this group can strike nothing. Undefined if it can. */
export function groupTargetMistake(
  target: string,
  { name, takesLoad, connect }: NamedGroup,
  scenario: Scenario,
  manifest: SystemManifest,
): string | undefined {
  const { pick } = parseGroupTarget(target);
  const count = groupCounts(manifest, sizeOfScenario(scenario)).get(name)!;
  if (pick === undefined) return undefined;
  if (/^\d+$/.test(pick))
    return Number(pick) < count ? undefined : `${target} does not exist: ${name} has ${name}:0 to ${name}:${count - 1}`;
  const roles = takesLoad ? Object.keys(manifest.roles ?? {}) : connect && manifest.connect ? [LEADER] : [];
  const known = [...new Set([...GROUP_PICKS, ...roles])];
  if (!known.includes(pick))
    return `unknown target "${target}": after "${name}:" expected a number, ${known.join(', ')}${suggestion(pick, known)}`;
  if (/^(leader|followers?)$/.test(pick) && !roles.includes(LEADER))
    return `${target} needs to know who leads: give the group ${name} a \`connect\` with \`role\``;
  const isEmpty = pick === 'minority' ? quorumSize(pick, count) === 0 : pick.startsWith('follower') && count < 2;
  return isEmpty ? `${name} has too few nodes for ${target}: it has ${count}` : undefined;
}

/** Whether a target that names a group means one member, whatever the group's size. */
export function isOneOfGroup(target: string): boolean {
  return !/^(all|followers|m..ority)$/.test(parseGroupTarget(target).pick ?? 'all');
}
