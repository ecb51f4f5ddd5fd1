/** The rules between a manifest's `groups` and its other fields. */

import type { System, SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { groupsOf, type NamedGroup, NODE_GROUP } from '../../model/groups.ts';
import { groupOfTarget } from '../../model/node_address.ts';
import { loadedGroups } from './groups.ts';
import { COUNT_MAX } from './sizes.ts';

/** A group's name is a target of faults, and begins the names of its logs. */
export const GROUP_NAME =
  /^(?!(?:node|any|all|same|leader|followers?|minority|majority|service)$|container-|runbook-)[a-z][a-z0-9-]*$/;

/** These fields describe the nodes of the manifest's own `start`. */
const EXCLUDED = {
  links: 'remove `links`, and network faults will use namespaces',
  hosting: 'each node of a group is a process of its own',
} as const;

/** Mistakes that keep the manifest from being completed. */
export function* groupShapeMistakes(system: System): Iterable<string> {
  const { groups, start, roles = {} } = system;
  if (groups === undefined) return;
  const names = Object.keys(groups);
  if (names.length === 0) yield '`groups` is empty: add a group, or leave the field out';
  else if (start === undefined && loadedGroups(system).length === 0)
    yield 'no group takes load: remove `takesLoad: false` from the one that clients talk to';
  for (const [field, advice] of Object.entries(EXCLUDED))
    if (system[field as keyof typeof EXCLUDED] !== undefined && loadedGroups(system).length > 0)
      yield `it has both \`groups\` that take load and \`${field}\`: ${advice}`;
  for (const field of ['nodes', 'ports', 'setUp', 'sidecars'] as const)
    if (start === undefined && system[field] !== undefined)
      yield `it has \`${field}\` as well as \`groups\`: move it into the group that it describes`;
  const unstarted = names.filter((name) => groups[name]!.start === undefined);
  if (unstarted.length > 0 && (start !== undefined || unstarted.length < names.length))
    yield `\`groups.${unstarted[0]}.start\` is missing: either all groups have \`start\`, or none`;
  for (const name of unstarted)
    for (const field of ['setUp', 'sidecars', 'membership', 'links', 'user'] as const)
      if (groups[name]![field] !== undefined) yield `it has \`groups.${name}.${field}\`, which needs \`start\``;
  for (const name of unstarted)
    if (groups[name]!.setUpCluster && (system.compose ?? system.elsewhere))
      yield `it has \`groups.${name}.setUpCluster\`, which needs \`start\``;
  for (const name of names.filter((each) => Object.hasOwn(roles, each)))
    yield `"${name}" is both a group and a role, so a fault could mean either: rename one`;
}

/** Mistakes in the counts and ports of each group, and differences between those that take load. */
export function* groupMistakes(manifest: SystemManifest): Iterable<string> {
  if (manifest.groups === undefined) return;
  const all = groupsOf(manifest);
  for (const group of all) if (group.name !== NODE_GROUP) yield* mistakesOf(group);
  const total = all.reduce((sum, { nodes }) => sum + nodes.default, 0);
  if (total > COUNT_MAX && manifest.hosting === undefined)
    yield `\`groups\` has ${total} nodes in total: expected at most ${COUNT_MAX}`;
  for (const field of ['connect', 'metrics'] as const) {
    const lacking = all.filter((group) => group.takesLoad && group[field] === undefined).map(({ name }) => name);
    const other = all.find((group) => group[field] !== undefined);
    if (other !== undefined && lacking.length > 0)
      yield `${other.name} has \`${field}\`, so every group that takes load needs it: add it to ${listText(lacking)}`;
  }
}

/** The addresses of `elsewhere` are those of the members of `groups`, in their order. */
export function* targetGroupMistakes(manifest: SystemManifest): Iterable<string> {
  const { groups, elsewhere } = manifest;
  if (groups === undefined || elsewhere === undefined) return;
  for (const field of ['targets', 'backing'] as const) {
    const own = groupsOf(manifest).filter(({ takesLoad }) => takesLoad === (field === 'targets'));
    const wanted = own.flatMap(({ name, nodes }) => Array<string>(nodes.default).fill(name));
    const given = (elsewhere[field] ?? []).map((target) => groupOfTarget(target) ?? own[0]?.name ?? '?');
    if (given.join() === wanted.join()) continue;
    const sizes = own.map(({ name, nodes }) => `${nodes.default} of ${name}`).join(', then ') || 'none';
    const advice = own.length > 1 ? ', each as { url, group }' : '';
    yield `the addresses in \`elsewhere.${field}\` do not match \`groups\`: expected ${sizes}${advice}`;
  }
}

function* mistakesOf({ name, nodes, ports, metrics, links, takesLoad }: NamedGroup): Iterable<string> {
  const path = `groups.${name}`;
  yield* rangeMistake(`${path}.nodes`, nodes);
  const names = ports.map((port) => port.name);
  for (const port of names.filter((each, place) => names.indexOf(each) < place))
    yield `\`${path}.ports\` has "${port}" twice`;
  if (links !== undefined && takesLoad) yield `it has \`${path}.links\`, which needs a group that takes no load`;
  for (const [field, port] of Object.entries(links ?? {}))
    if (port !== undefined && !names.includes(port))
      yield `\`${path}.links.${field}\` is "${port}": \`${path}.ports\` has ${names.join(', ')}${suggestion(port, names)}`;
  if (metrics?.port !== undefined && !names.includes(metrics.port))
    yield `the metrics of ${name} are on the port "${metrics.port}": \`${path}.ports\` has ${names.join(', ')}${suggestion(metrics.port, names)}`;
  if (metrics?.job === 'gameday')
    yield `the \`job\` of ${name} is "gameday", which is the job of the run itself: choose another name`;
}

export function* rangeMistake(path: string, count: SystemManifest['nodes']): Iterable<string> {
  const { min, max } = count;
  if (!(min <= count.default && count.default <= max))
    yield `\`${path}\` is min ${min}, default ${count.default}, max ${max}: requires min ≤ default ≤ max`;
}
