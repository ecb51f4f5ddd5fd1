/** Says which targets a run has whose manifest names a chart: the pods on Kubernetes, and elsewhere members that stand for pods. */

import type { KubernetesChart } from '../../../api/kubernetes.ts';
import type { SystemManifest } from '../../../api/system.ts';
import { rulesOfChart } from '../../inputs/kubernetes/monitoring_files.ts';
import type { ScrapeJob } from '../../inputs/kubernetes/monitors/jobs.ts';
import { madeUpCluster, podsOfMembers } from '../../inputs/kubernetes/monitors/made_up.ts';
import { jobsOfChart, mainTarget } from '../../inputs/kubernetes/monitors/plan.ts';
import { addressOf, targetsOf } from '../../inputs/kubernetes/monitors/targets.ts';
import type { Rendered } from '../../inputs/kubernetes/render.ts';
import { isApplication } from '../../inputs/kubernetes/roles.ts';
import type { FileRule } from '../../inputs/rules/file.ts';
import type { ScrapedPods, TargetGroup } from '../../members/scraping.ts';
import type { Cluster } from '../../members/types.ts';
import type { KubernetesObject, Labels } from '../../model/kubernetes.ts';
import { askedBy } from './chart_labels.ts';
import { memberTarget } from './scrape.ts';

export interface ChartTarget {
  /** Absent if no monitor has it, and it is scraped as the manifest says. */
  readonly job?: ScrapeJob;
  /** The labels include `__address__`. */
  readonly labels: Labels;
  readonly position?: number | undefined;
  /** Whether it stands for its member. */
  readonly isMain: boolean;
}

export interface ChartTargets {
  readonly jobs: readonly ScrapeJob[];
  now(): readonly ChartTarget[];
}

const USUAL_PATH = '/metrics';

/** Returns each member's pod, with the targets that the chart gives it. */
function membersAsPods({ all, nodes }: Cluster, rendered: Rendered, chart: KubernetesChart) {
  const nameOf = ({ member }: Cluster['all'][number]) => member.container?.service ?? member.group;
  const jobs = jobsOfChart(rendered, chart);
  const { services } = madeUpCluster(rendered);
  const pods = podsOfMembers(rendered, chart, all.map(nameOf), nodes.map(nameOf));
  return { jobs, members: pods.map((pod) => pod && { pod, targets: targetsOf(jobs, { services, pods: [pod] }) }) };
}

/** Returns the labels that each member's target has in the team's cluster. */
export function labelsInChart(cluster: Cluster, manifest: SystemManifest, rendered: Rendered): Labels[] {
  return membersAsPods(cluster, rendered, manifest.kubernetes!).members.map((member) => {
    const main = member && mainTarget(member.targets, manifest.metrics?.path);
    return main?.labels ?? labelsOfPod(member?.pod);
  });
}

/** A member has one page of metrics, which stands for one port of its pod. */
export function targetsOfMembers(
  cluster: Cluster,
  manifest: SystemManifest,
  rendered: Rendered,
  rules: readonly FileRule[],
): ChartTargets {
  const { jobs, members } = membersAsPods(cluster, rendered, manifest.kubernetes!);
  // A rule of the chart must find its job in the chart, as it must in the cluster.
  const ofChart = rulesOfChart(rendered).map(({ expr }) => expr);
  const [isAsked, isAskedOutside] = [askedBy(rules), askedBy(rules.filter(({ expr }) => !ofChart.includes(expr)))];
  const targets = cluster.all.flatMap(({ index: position }): ChartTarget[] => {
    const plain = plainTarget(cluster, position, manifest);
    if (plain === undefined) return [];
    const { pod, targets = [] } = members[position] ?? {};
    const main = mainTarget(targets, plain.__metrics_path__);
    if (main === undefined) return [{ labels: { ...plain, ...labelsOfPod(pod) }, position, isMain: true }];
    const own = targets.filter(({ labels }) => labels.__address__ === main.labels.__address__);
    const keepsPaths = [USUAL_PATH, main.labels.__metrics_path__].includes(plain.__metrics_path__);
    return own.map(({ job, labels }) => {
      const { __address__, __scheme__ = 'http', instance } = plain;
      const request = Object.entries(plain).filter(([name]) => /^__(param_|metrics_path)/.test(name) && !keepsPaths);
      const place = { __address__, __scheme__, ...(labels.instance === labels.__address__ && { instance }) } as Labels;
      const keepsJob = plain.job && isAskedOutside('job', plain.job) && !isAsked('job', labels.job ?? '');
      return {
        job,
        labels: { ...labels, ...Object.fromEntries(request), ...place, ...(keepsJob && { job: plain.job! }) },
        position,
        isMain: labels === main.labels,
      };
    });
  });
  return { jobs, now: () => targets };
}

/** The targets follow the pods. Which nodes no monitor has is decided at the start, since a pod that terminates has none. */
export function targetsOfPods(cluster: Cluster, manifest: SystemManifest, pods: ScrapedPods): ChartTargets {
  const jobs = jobsOfChart(pods.rendered, pods.chart);
  let unmonitored: number[] | undefined;
  const find = (): ChartTarget[] => {
    const present = pods.now();
    // Relabelling can lead anywhere, and a run asks nothing outside its copy.
    const found = targetsOf(jobs, present).filter(({ labels, pod }) =>
      `${labels.__address__}:`.startsWith(`${addressOf(pod)}:`),
    );
    const byPosition = Map.groupBy(found, ({ pod }) => pods.positionOf(pod));
    // A node in front of a monitored application may pass on that one's page, whose series would then count twice.
    const nodes = found.some(({ pod }) => isApplication(pod)) ? [] : cluster.nodes;
    unmonitored ??= nodes.map(({ index }) => index).filter((index) => !byPosition.has(index));
    const ofMonitors = [...byPosition].flatMap(([position, own]) => {
      const main = mainTarget(own, manifest.metrics?.path);
      return own.map((each) => ({ job: each.job, labels: each.labels, position, isMain: each === main }));
    });
    const added = present.pods.flatMap((pod) => {
      const position = pods.positionOf(pod) ?? -1;
      const plain = unmonitored!.includes(position) && pod.status?.podIP && plainTarget(cluster, position, manifest);
      if (!plain) return [];
      const address = addressOf(pod, Number(/:(\d+)$/.exec(plain.__address__!)?.[1] ?? 80));
      return {
        labels: { ...plain, ...labelsOfPod(pod), __address__: address, instance: address },
        position,
        isMain: true,
      };
    });
    return [...ofMonitors, ...added];
  };
  let last: { readonly revision: number; readonly targets: ChartTarget[] } | undefined;
  const now = () => {
    if (last?.revision !== pods.revision) last = { revision: pods.revision, targets: find() };
    return last.targets;
  };
  return { jobs, now };
}

/** Every Prometheus in a cluster gives a pod's series these labels. */
function labelsOfPod(pod: KubernetesObject | undefined): Labels {
  return pod === undefined ? {} : { namespace: pod.metadata.namespace!, pod: pod.metadata.name };
}

/** Returns the labels with which a run without a chart scrapes the member, apart from its number. */
function plainTarget({ all, scrapeTargets }: Cluster, position: number, manifest: SystemManifest): Labels | undefined {
  const member = all[position]!;
  const group: TargetGroup | undefined = scrapeTargets
    ? scrapeTargets.find(({ labels }) => labels.node === String(position))
    : (member.url && memberTarget(member, manifest)) || undefined;
  if (group === undefined) return undefined;
  const { node, __scrape_interval__, __scrape_timeout__, ...labels } = group.labels;
  return { ...labels, __address__: group.targets[0]! };
}
