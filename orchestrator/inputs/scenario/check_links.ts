/** Checks the partitions and latencies that name services: each side must exist, and a network must lead from one to the other. */

import { suggestion } from '../../../basics/suggestion.ts';
import { parseServiceTarget, type WithContainers } from '../../model/containers.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { groupNames } from '../../model/groups.ts';
import { fixedPositions } from '../../model/named_targets.ts';
import type { Problem } from '../../model/problems.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import type { CheckInput } from './check_input.ts';
import { namedIn, namedTargetMistake, serviceTargets } from './check_services.ts';
import { pairOf } from './resolve.ts';

export function* serviceLinks({ scenario, source, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of scenario.faults.entries()) {
    if (!FAULTS[fault.kind].takesGroups) continue;
    const pair = pairOf(source.faults![index]![fault.kind]!);
    const mistake = (pair && pairMistake(pair, fault, { scenario, manifest })) ?? networkMistake(fault, manifest);
    if (mistake !== undefined) yield at.problem(['faults', index, fault.kind], mistake);
  }
}

function pairMistake(pair: readonly string[], fault: FaultPlan, cluster: Pick<CheckInput, 'scenario' | 'manifest'>) {
  const names = [...new Set([...groupNames(cluster.manifest), ...serviceTargets(cluster.manifest)])];
  if (names.length === 0)
    return 'only groups and Compose services make a pair: for nodes, write lists such as [[node:0], [node:1, node:2]]';
  for (const side of pair) {
    const mistake = namedTargetMistake(side, cluster);
    if (mistake !== undefined) return mistake;
    if (fixedPositions(namedIn(side, cluster)) === undefined)
      return `"${side}" names no group or service: expected ${names.join(', ')}${suggestion(side, names)}`;
  }
  if (!fault.peers!.some((position) => fault.containers!.includes(position))) return undefined;
  const { service } = parseServiceTarget(pair[0]!);
  return `both sides have a member in common: give two names, or two members such as [${service}:0, ${service}:1]`;
}

function networkMistake({ containers, peers, parameters }: FaultPlan, manifest: WithContainers): string | undefined {
  if (containers === undefined || manifest.containers === undefined) return undefined;
  const { members, networks } = manifest.containers;
  const [own, peer] = [containers, peers].map((side) => side && members[side[0]!]!.service);
  const without = [own, peer].find((service) => service !== undefined && networks.get(service)!.length === 0);
  if (without !== undefined)
    return `${without} has a \`network_mode\`, and so no network of its own: name the service whose network it uses, or use \`pause\``;
  const others = members.filter((_, position) => peers?.includes(position) ?? position !== containers[0]);
  const isShared = (network: string) => networks.get(own!)!.includes(network);
  if (parameters.clients || others.some(({ service }) => networks.get(service)!.some(isShared))) return undefined;
  return peer === undefined
    ? `${own} shares no network with another container, so there is nothing between them: use \`pause\` or \`kill\``
    : `${own} and ${peer} share no network, so there is nothing between them: name two services that talk to each other`;
}
