/** Checks the partitions and latencies that name services: each side must exist, and a network must lead from one to the other. */

import { suggestion } from '../../../basics/suggestion.ts';
import { containersNamed, parseServiceTarget, type WithContainers } from '../../model/containers.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import type { Problem } from '../../model/problems.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import type { CheckInput } from './check_input.ts';
import { serviceMistake, serviceTargets } from './check_services.ts';
import { pairOf } from './resolve.ts';

export function* serviceLinks({ scenario, source, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of scenario.faults.entries()) {
    if (!FAULTS[fault.kind].takesGroups) continue;
    const pair = pairOf(source.faults![index]![fault.kind]!);
    const mistake = (pair && pairMistake(pair, fault, manifest)) ?? networkMistake(fault, manifest);
    if (mistake !== undefined) yield at.problem(['faults', index, fault.kind], mistake);
  }
}

function pairMistake(pair: readonly string[], fault: FaultPlan, manifest: WithContainers): string | undefined {
  if (manifest.containers === undefined)
    return 'only the services of a Compose project make a pair: for nodes, write groups such as [[node:0], [node:1, node:2]]';
  const services = serviceTargets(manifest);
  for (const side of pair) {
    const mistake = serviceMistake(side, manifest);
    if (mistake !== undefined) return mistake;
    if (containersNamed(side, manifest) === undefined)
      return `"${side}" names no service: expected ${services.join(', ')}${suggestion(side, services)}`;
  }
  if (!fault.peers!.some((position) => fault.containers!.includes(position))) return undefined;
  const { service } = parseServiceTarget(pair[0]!);
  return `both sides have a container in common: name two services, or two replicas such as [${service}:0, ${service}:1]`;
}

function networkMistake({ containers, peers }: FaultPlan, manifest: WithContainers): string | undefined {
  if (containers === undefined || manifest.containers === undefined) return undefined;
  const { members, networks } = manifest.containers;
  const [own, peer] = [containers, peers].map((side) => side && members[side[0]!]!.service);
  const without = [own, peer].find((service) => service !== undefined && networks.get(service)!.length === 0);
  if (without !== undefined)
    return `${without} has a \`network_mode\`, and so no network of its own: name the service whose network it uses, or use \`pause\``;
  const others = members.filter((_, position) => peers?.includes(position) ?? !containers.includes(position));
  const isShared = (network: string) => networks.get(own!)!.includes(network);
  if (others.some(({ service }) => networks.get(service)!.some(isShared))) return undefined;
  return peer === undefined
    ? `${own} shares no network with another container, so there is nothing between them: use \`pause\` or \`kill\``
    : `${own} and ${peer} share no network, so there is nothing between them: name two services that talk to each other`;
}
