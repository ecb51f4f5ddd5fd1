/** The faults of a scenario as a Workflow of Chaos Mesh. Its times count from when it is created. */

import { Prng } from '../../../../basics/prng.ts';
import { linksOf } from '../../../faults/network/links.ts';
import { divide, sidesOf, targetsOf } from '../../../faults/target.ts';
import type { LoadedScenario } from '../../../inputs/scenario/load.ts';
import { waitsForCall } from '../../../model/crash_points.ts';
import { GamedayError } from '../../../model/error.ts';
import { picksOf } from '../../../model/group_picks.ts';
import { membersOf } from '../../../model/groups.ts';
import { initialFaultRecords, injectionName } from '../../../model/record.ts';
import type { FaultPlan } from '../../../model/scenario.ts';
import { podsOf, sizeOf } from '../layout.ts';
import { ROLE_LABEL } from '../types.ts';
import { CHAOS_MESH, isNetworkChaos, networkChaos, selection } from './network_chaos.ts';
import type { TestRunOptions } from './test_run.ts';

/** The workflow targets the same pods as a run with this `seed`. */
export type WorkflowOptions = Pick<TestRunOptions, 'name' | 'namespace' | 'seed'>;

/** The error for a fault that a Workflow cannot express. */
function notExportable({ name }: FaultPlan, reason: string): GamedayError {
  return new GamedayError('USAGE', `the fault "${name}" cannot be exported: ${reason}`, {
    hint: '`gameday run --backend kubernetes` injects more',
  });
}

/** Throws USAGE for a fault that a Workflow cannot express. */
export async function workflow(loaded: LoadedScenario, options: WorkflowOptions): Promise<object> {
  const templates: object[] = [];
  const children: string[] = [];
  for (const plan of loaded.scenario.faults) {
    for (const [place, injection] of initialFaultRecords(plan).entries()) {
      const name = injectionName(injection);
      const chaos = await chaosOf(loaded, plan, options.namespace, new Prng(options.seed).fork('faults').fork(name));
      const parts = chaos.map((each, part) => ({
        name: `${name}-part-${part}`,
        deadline: `${plan.healAfterMs}ms`,
        ...each,
      }));
      children.push(name);
      templates.push(
        { name, templateType: 'Serial', children: [`${name}-wait`, `${name}-parts`] },
        {
          name: `${name}-wait`,
          templateType: 'Suspend',
          deadline: `${plan.atMs + place * (plan.repeat?.everyMs ?? 0)}ms`,
        },
        { name: `${name}-parts`, templateType: 'Parallel', children: parts.map((each) => each.name) },
        ...parts,
      );
    }
  }
  return {
    apiVersion: `${CHAOS_MESH}/v1alpha1`,
    kind: 'Workflow',
    metadata: { name: options.name, namespace: options.namespace, labels: { [ROLE_LABEL]: 'faults' } },
    spec: {
      entry: 'all-faults',
      templates: [{ name: 'all-faults', templateType: 'Parallel', children }, ...templates],
    },
  };
}

async function chaosOf(
  { scenario, manifest }: LoadedScenario,
  plan: FaultPlan,
  namespace: string,
  random: Prng,
): Promise<object[]> {
  const { kind, parameters } = plan;
  if (kind !== 'kill' && kind !== 'restart' && !isNetworkChaos(kind))
    throw notExportable(plan, `Chaos Mesh has no fault like ${kind}`);
  if (plan.after !== undefined)
    throw notExportable(plan, 'a Workflow cannot tell when another fault is in force: use `at`');
  if (waitsForCall(plan)) throw notExportable(plan, 'Chaos Mesh cannot wait for a system call');
  if (plan.calmMs !== undefined) throw notExportable(plan, 'a Workflow cannot wait for a recovery: leave `calm` out');
  if (plan.when !== undefined) throw notExportable(plan, 'a Workflow cannot wait for an event: leave `when` out');
  if (picksOf(plan.groups).length > 0)
    throw notExportable(plan, 'its groups are known only during a run: name the nodes');
  if (parameters.clients) throw notExportable(plan, 'the pods of the clients are not known: leave `clients` out');
  if (plan.isPermanent) throw notExportable(plan, 'nothing would undo it: give `heal_after` a duration');
  const pods = podsOf(manifest, sizeOf(scenario), '');
  const everybody = membersOf(manifest, sizeOf(scenario)).map(({ group }, index) => ({
    pod: pods[index]!.pod,
    index,
    service: group.takesLoad ? undefined : group.name,
    state: 'running' as const,
    hasRole: (role: string) =>
      Promise.reject(notExportable(plan, `which node is the ${role} is known only during a run`)),
  }));
  const all = everybody.map(({ pod }) => pod);
  const chosen = plan.groups ? everybody : await targetsOf(plan, everybody, random);
  const groups = plan.groups ? divide(plan.groups, all.length, random) : sidesOf(plan, chosen, everybody);
  const targets = chosen.map(({ pod }) => pod);
  // `pod-kill` would let the pod come back at once.
  if (!isNetworkChaos(kind))
    return [{ templateType: 'PodChaos', podChaos: { action: 'pod-failure', ...selection(namespace, targets) } }];
  const links = linksOf(kind, { nodes: chosen, groups, peers: plan.peers, parameters }, all.length);
  return networkChaos({ kind, parameters, links }, namespace, (member) => all[member]).map((spec) => ({
    templateType: 'NetworkChaos',
    networkChaos: spec,
  }));
}
