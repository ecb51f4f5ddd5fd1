/** The system as a scenario may use it on Kubernetes. The pods say how a node starts. */

import type { NodeGroup, SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { chartDependencies } from '../../inputs/kubernetes/dependencies.ts';
import { entryOf } from '../../inputs/kubernetes/entry.ts';
import { jobsOfChart } from '../../inputs/kubernetes/monitors/plan.ts';
import type { Rendered } from '../../inputs/kubernetes/render.ts';
import { type Workload, workloadsOf } from '../../inputs/kubernetes/workloads.ts';
import { type Containers, serviceTarget, type WithContainers } from '../../model/containers.ts';
import type { WithDependencies } from '../../model/dependencies.ts';
import { GamedayError } from '../../model/error.ts';
import { groupsOf, NODE_GROUP } from '../../model/groups.ts';

/** A manifest whose pods are those of a team's chart, as many as the chart says. */
export type WithChart = WithContainers & WithDependencies & { readonly chart?: Rendered };

/** A pod may have to wait for its image, its volume and its probes. */
const READY_SECONDS = 120;

/** For pods that a scenario sizes. Only their number limits a system that hosts many nodes in a process. */
export function inPods({ elsewhere: _, programs: __, compose: ___, ...manifest }: SystemManifest): SystemManifest {
  const start = () => {
    throw new Error(`the manifest of ${manifest.name} has no \`start\``);
  };
  const nodes = manifest.hosting ? { ...manifest.nodes, max: Number.POSITIVE_INFINITY } : manifest.nodes;
  return { start, ...manifest, nodes };
}

/** @throws USAGE if the chart does not show which pods are the nodes */
export function inChart(written: SystemManifest, chart: Rendered): WithChart {
  const { start: _, sidecars: __, ...manifest } = inPods(written);
  const workloads = workloadsOf(chart.objects, manifest.kubernetes!.operated).filter(({ replicas }) => replicas > 0);
  const all = groupsOf(manifest).sort((a, b) => Number(b.takesLoad) - Number(a.takesLoad));
  const ofGroup = new Map(all.map(({ name }) => [name, workloadsOfGroup(name, manifest, chart, workloads)]));
  const sized = ({ name, ...group }: (typeof all)[number]): [string, NodeGroup] => {
    const count = podsIn(ofGroup.get(name)!);
    return [name, { ...group, sidecars: undefined, nodes: { default: count, min: count, max: count } }];
  };
  const tested = all.flatMap(({ name, takesLoad }) => (takesLoad ? ofGroup.get(name)! : []));
  return {
    ...manifest,
    ...(manifest.groups && { groups: Object.fromEntries(groupsOf(manifest).map(sized)) }),
    containers: containersOf([...new Set([...[...ofGroup.values()].flat(), ...workloads])], podsIn(tested)),
    dependencies: (completed) => ({
      ...chartDependencies(
        chart.objects,
        workloads,
        tested.map(({ name }) => name),
      ),
      targetOf: (name) => serviceTarget(name, completed),
    }),
    chart,
    // Monitors say where the metrics are.
    ...(jobsOfChart(chart, manifest.kubernetes!).length > 0 && { metrics: manifest.metrics ?? { path: '/metrics' } }),
    readyWithinSeconds: manifest.readyWithinSeconds ?? READY_SECONDS,
  };
}

function podsIn(workloads: readonly Workload[]): number {
  return workloads.reduce((sum, { replicas }) => sum + replicas, 0);
}

/** A group's workload has the group's name, or has it after the release's. */
function workloadsOfGroup(group: string, manifest: SystemManifest, chart: Rendered, workloads: readonly Workload[]) {
  const choices = `The chart has ${workloads.length > 0 ? listText(workloads.map(({ name }) => name)) : 'no pods'}`;
  const settings = manifest.kubernetes!;
  const names = group === NODE_GROUP ? (settings.tested ?? entryOf(chart, settings)?.tested ?? []) : [group];
  if (names.length === 0)
    throw new GamedayError(
      'USAGE',
      `no Service leads to the pods of the chart: name the workloads under test in \`kubernetes.tested\`. ${choices}`,
    );
  return names.map((name) => {
    const found = [name, `${chart.release}-${name}`].flatMap((each) => workloads.filter(({ name }) => name === each));
    if (found.length > 0) return found[0]!;
    const what = group === NODE_GROUP ? `\`kubernetes.tested\` names ${name}` : `the manifest has the group ${name}`;
    throw new GamedayError('USAGE', `${what}, but no workload of that name has pods. ${choices}`);
  });
}

function containersOf(workloads: readonly Workload[], nodes: number): Containers {
  const members = workloads.flatMap(({ name, replicas }) =>
    Array.from({ length: replicas }, (_, replica) => ({ service: name, replica })),
  );
  const networks = new Map(workloads.map(({ name }) => [name, ['pods']]));
  return { members, nodes, refusals: new Map(), networks };
}
