/** Checks the words that name a service of a Compose project: the targets of faults, and `may_exit`. */

import { suggestion } from '../../../basics/suggestion.ts';
import {
  containersNamed,
  isReservedTarget,
  parseServiceTarget,
  SERVICE_PREFIX,
  serviceTarget,
  type WithContainers,
} from '../../model/containers.ts';
import { groupNames, groupsOf, membersOf, sizeOfScenario } from '../../model/groups.ts';
import type { Problem } from '../../model/problems.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import type { CheckInput } from './check_input.ts';

/** Lists the services that a fault can strike, as a scenario names them. */
export function serviceTargets(manifest: WithContainers): string[] {
  const { members = [], refusals } = manifest.containers ?? {};
  const names = new Set(members.map(({ service }) => service).filter((service) => !refusals?.has(service)));
  return [...names].map((name) => serviceTarget(name, manifest));
}

/** Says why a target that names a service cannot be struck. Undefined if it can, or if it names no service. */
export function serviceMistake(target: string, manifest: WithContainers): string | undefined {
  if (manifest.containers === undefined || isReservedTarget(target, manifest)) return undefined;
  const { service, replica = 0 } = parseServiceTarget(target);
  const refusal = manifest.containers.refusals.get(service);
  if (refusal !== undefined) return `a fault cannot strike ${service}, since ${refusal}`;
  const count = manifest.containers.members.filter((member) => member.service === service).length;
  if (count === 0 || replica < count) return undefined;
  const known =
    count === 1 ? `one container, ${service}:0` : `${count} containers, ${service}:0 to ${service}:${count - 1}`;
  return `${target} does not exist: ${service} has ${known}`;
}

/** Warns of a target that looks like the name of a service, and means something else. */
export function shadowedService({ target }: FaultPlan, manifest: WithContainers): string | undefined {
  if (!isReservedTarget(target, manifest)) return undefined;
  const { service, replica } = parseServiceTarget(target);
  const members = manifest.containers?.members ?? [];
  const isService = members.some((member) => member.service === service) && service !== manifest.backing?.name;
  const node = replica === undefined ? undefined : members[replica];
  if (!isService || (node?.service === service && node.replica === replica)) return undefined;
  return `"${target}" has its usual meaning here: for the service of that name, write ${SERVICE_PREFIX}${target}`;
}

/** Checks that each word of `may_exit` names something that the run starts. */
export function* allowedExits({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const { containers }: WithContainers = manifest;
  const services = containers?.members.map(({ service }) => service) ?? [];
  const sidecars = groupsOf(manifest).flatMap((group) => Object.keys(group.sidecars ?? {}));
  const names = [...new Set([...services, ...groupNames(manifest), ...sidecars])];
  const members = membersOf(manifest, sizeOfScenario(scenario));
  const known = [
    'node',
    ...names,
    ...members.flatMap(({ name, group, index }) => [name.replace(' ', ':'), `${group.name}:${index}`]),
  ];
  for (const [index, word] of (scenario.mayExit ?? []).entries()) {
    if (known.includes(word) || containersNamed(word, manifest) !== undefined) continue;
    const expected = [...names, 'node:N'].join(', ');
    yield at.problem(['may_exit', index], `a run starts no "${word}": expected ${expected}${suggestion(word, names)}`);
  }
}
