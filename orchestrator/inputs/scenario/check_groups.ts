/** Checks the sizes that a scenario gives the manifest's groups. */

import { suggestion } from '../../../basics/suggestion.ts';
import { groupCounts, groupNames, groupsOf, sizeOfScenario } from '../../model/groups.ts';
import type { Problem } from '../../model/problems.ts';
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
