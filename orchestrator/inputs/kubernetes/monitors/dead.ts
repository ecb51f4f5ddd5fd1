/**
 * Finds the monitors of a chart that scrape nothing. A monitor may be meant for what another chart or an operator makes, so
 * one is only called dead if the chart has what it nearly selects. Pure.
 */

import { distance } from 'fastest-levenshtein';
import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import type { KubernetesChart } from '../../../../api/kubernetes.ts';
import { listText } from '../../../../basics/list_text.ts';
import { type Labels, type Named, selects } from '../../../model/kubernetes.ts';
import { hasBackingName } from '../../compose/roles.ts';
import type { Rendered } from '../render.ts';
import { jobOf, type Monitor, monitorsOf } from './jobs.ts';
import { madeUpCluster } from './made_up.ts';
import { type Discoverable, podsBehind, targetsOf } from './targets.ts';

export interface Mistake {
  /** What is wrong, and after a colon the nearest fix. */
  readonly cause: string;
  /** False if it may have targets at home after all, or if another of its endpoints has some. */
  readonly isDead: boolean;
  /** The monitor as it was probably meant. */
  readonly mended?: Monitor | undefined;
}

export interface Examined {
  readonly monitor: Monitor;
  readonly mistake?: Mistake | undefined;
}

type Chosen = Named<Service> | Named<Pod>;

interface Surroundings extends Discoverable {
  readonly rendered: Rendered;
  /** Whether the chart may be installed in another namespace than the one that was assumed. */
  readonly isNamespaceGuessed: boolean;
  /** The pods that a monitor scrapes. */
  readonly scraped: ReadonlySet<Named<Pod>>;
}

/** The ports of the proxies that service meshes add to a pod. */
const INJECTED_PORT = /envoy|istio|linkerd|dapr/;
const RELEASE_LABEL = /(^|\/)(instance|release)$/;
const NAME_LABEL = /(^|\/)(name|app|k8s-app)$/;
/** Matches the words of a monitor's name that do not say what it watches. */
const MONITOR_WORD = /monitor|metric|prom|scrap|^(service|svc|pods?|[sp]m|app|http)$/;
/** The API groups whose objects are known to make no Service and no pod of another kind. */
const PLAIN_GROUP = /^(v1$|apps\/|batch\/|policy\/|autoscaling\/)|\.k8s\.io\//;

export function examineMonitors(rendered: Rendered, chart: KubernetesChart): Examined[] {
  const cluster = madeUpCluster(rendered);
  const monitors = monitorsOf(rendered);
  const live = monitors.filter((monitor) => hasTargets(monitor, cluster));
  const isStated = rendered.objects.some(({ kind, metadata }) => kind === 'Service' && metadata.namespace);
  const around = {
    ...cluster,
    rendered,
    isNamespaceGuessed: chart.namespace === undefined && (rendered.namespace === rendered.release || !isStated),
    scraped: new Set(targetsOf(live.map(jobOf), cluster).map(({ pod }) => pod)),
  };
  return monitors.map((monitor) => {
    const mistake =
      live.includes(monitor) || isOperated(monitor.selector, rendered) ? undefined : mistakeOf(monitor, around);
    const isPartly = live.some(({ spec }) => spec === monitor.spec);
    return { monitor, mistake: mistake && isPartly ? { cause: mistake.cause, isDead: false } : mistake };
  });
}

function hasTargets(monitor: Monitor, cluster: Discoverable): boolean {
  return targetsOf([jobOf(monitor)], cluster).length > 0;
}

/** Whether the selector names a custom resource of the chart, or has a label of its operator. */
function isOperated({ matchLabels, matchExpressions }: Monitor['selector'], { objects }: Rendered): boolean {
  const keys = [...Object.keys(matchLabels ?? {}), ...(matchExpressions ?? []).map(({ key }) => key)];
  const words = [...keys.map((key) => key.split('/')[0]!), ...Object.values(matchLabels ?? {})].map(String);
  return objects
    .filter(
      ({ apiVersion, kind }) => !PLAIN_GROUP.test(apiVersion) && !/Monitor$|Rule$|Secret$|^Certificate$/.test(kind),
    )
    .some(({ apiVersion, kind, metadata }) => {
      const group = `.${apiVersion.split('/')[0]}`;
      const isOwn = objects.some((other) => other.kind === 'Service' && other.metadata.name === metadata.name);
      return words.some(
        (word) => group.endsWith(`.${word}`) || word === kind.toLowerCase() || (word === metadata.name && !isOwn),
      );
    });
}

function mistakeOf(monitor: Monitor, around: Surroundings): Mistake | undefined {
  const all: readonly Chosen[] = monitor.kind === 'PodMonitor' ? around.pods : around.services;
  const isInReach = ({ metadata }: Chosen) => monitor.namespaces?.includes(metadata.namespace!) ?? true;
  const labelled = all.filter(({ metadata }) => selects(monitor.selector, metadata.labels));
  const chosen = labelled.filter(isInReach);
  if (labelled.length === 0) return wrongLabels(monitor, all.filter(isInReach), around);
  if (chosen.length === 0) return wrongNamespace(monitor, labelled[0]!, around);
  const filled = chosen.filter((each) => podsOf(each, around).length > 0);
  return filled.length === 0 ? emptyService(chosen[0] as Named<Service>, around) : wrongPort(monitor, filled, around);
}

function wrongLabels(monitor: Monitor, candidates: readonly Chosen[], around: Surroundings): Mistake | undefined {
  const { selector } = monitor;
  const meantFor = ({ metadata }: Chosen) => ({ ...monitor, selector: { matchLabels: metadata.labels } });
  const isMeant = (each: Chosen) => {
    const pods = podsOf(each, around).filter((pod) => !around.scraped.has(pod));
    const hasPort = hasTargets(meantFor(each), { pods, services: [each as Named<Service>] });
    return hasPort || pods.some(({ metadata }) => selects(selector, metadata.labels));
  };
  const possible = candidates.filter(isMeant);
  const related = possible.filter((each) => isRelated(selector, each, around));
  const nearest = nearestTo(selector.matchLabels, related.length > 0 ? related : possible);
  if (nearest === undefined) return undefined;
  const expressions = selector.matchExpressions?.map(
    ({ key, operator, values }) => `${key} ${operator} ${values ?? ''}`,
  );
  const wanted = [...pairs(selector.matchLabels), ...(expressions ?? [])].join(', ').trim();
  const noun = nearest.kind === 'Pod' ? 'pod' : 'Service';
  const cause = `it selects ${wanted}, which no ${noun} has. ${adviceFor(nearest, selector.matchLabels)}`;
  const isDead = related.length > 0 || (around.scraped.size === 0 && isNamedAfter(monitor, nearest, around.rendered));
  return isDead ? { cause, isDead, mended: meantFor(nearest) } : { cause, isDead };
}

/**
 * Whether the monitor is for this object, assuming that it is named after what it watches. It is if its name has no word that the
 * object and the release lack, or if it selects a misspelling. It is not if it selects another release or a well-known server.
 */
function isNamedAfter({ name, selector }: Monitor, { metadata }: Chosen, { release, namespace }: Rendered): boolean {
  const wanted = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => [key, String(value)] as const);
  const own = [metadata.generateName ?? metadata.name, ...Object.values(metadata.labels ?? {})].map(String);
  const [, selected = ''] = wanted.find(([key]) => NAME_LABEL.test(key)) ?? wanted[0] ?? [];
  if (wanted.some(([key, value]) => RELEASE_LABEL.test(key) && value !== release)) return false;
  if (hasBackingName(selected) && !own.some(hasBackingName)) return false;
  const words = [release, namespace, ...own].join('-').split(/[-.]/);
  const isOwnName = name.split(/[-.]/).every((word) => words.includes(word) || MONITOR_WORD.test(word));
  return isOwnName || own.some((value) => distance(selected, value) <= selected.length / 3);
}

/** Whether more than the name of a port says that the selector is meant for the object. */
function isRelated(selector: Monitor['selector'], chosen: Chosen, around: Surroundings): boolean {
  const isSimilar = ([key, value]: [string, string]) => {
    const [wanted, own] = [String(value), String(chosen.metadata.labels?.[key] ?? '')];
    if (wanted === '' || own === '' || key.endsWith('managed-by')) return false;
    return RELEASE_LABEL.test(key) ? own === wanted : own.includes(wanted) || wanted.includes(own);
  };
  const selectsPods = podsOf(chosen, around).some(({ metadata }) => selects(selector, metadata.labels));
  const wanted = Object.entries(selector.matchLabels ?? {});
  // Two applications may share a label such as `tier`, so that counts only if the selector names no application.
  const names = wanted.filter(([key]) => NAME_LABEL.test(key));
  const telling = names.length > 0 ? [...names, ...wanted.filter(([key]) => RELEASE_LABEL.test(key))] : wanted;
  return selectsPods || telling.some(isSimilar);
}

/** Says how the nearest object differs from a selector. */
function adviceFor(nearest: Chosen, wanted: Labels | undefined): string {
  const labels = nearest.metadata.labels ?? {};
  const differing = Object.keys(wanted ?? {}).filter((key) => labels[key] !== wanted![key]);
  const own = differing.filter((key) => key in labels).map((key) => `${key}=${labels[key]}`);
  const fix =
    own.length > 0 ? `has ${own.join(', ')}: select that` : `lacks ${listText(differing) || 'that'}: add the label`;
  return `${nameOf(nearest, 'The')} ${fix}`;
}

function wrongNamespace(monitor: Monitor, meant: Chosen, around: Surroundings): Mistake {
  const { namespace } = meant.metadata;
  const looks = `it looks in the namespace ${listText(monitor.namespaces!)}, and ${nameOf(meant)} is in ${namespace}`;
  const orElse = around.isNamespaceGuessed ? ', or name your namespace in `kubernetes.namespace`' : '';
  const cause = `${looks}: add that to its \`namespaceSelector\`${orElse}`;
  return { cause, isDead: !around.isNamespaceGuessed, mended: { ...monitor, namespaces: [namespace!] } };
}

/** A Service without a selector gets its addresses from elsewhere. */
function emptyService(service: Named<Service>, { pods, rendered }: Surroundings): Mistake | undefined {
  const wanted = service.spec?.selector ?? {};
  const nearest = nearestTo(
    wanted,
    pods.filter(({ metadata }) => metadata.namespace === service.metadata.namespace),
  );
  const labels = nearest?.metadata.labels ?? {};
  const shared = Object.keys(wanted).filter((key) => key in labels);
  if (shared.length === 0 || isOperated({ matchLabels: wanted }, rendered)) return undefined;
  const cause = `${nameOf(service)} selects ${pairs(wanted).join(', ')}, which no pod has. ${adviceFor(nearest!, wanted)}`;
  // A pod may get a label while it runs, such as that of its role.
  return { cause, isDead: shared.some((key) => labels[key] !== wanted[key]) };
}

function wrongPort(monitor: Monitor, chosen: readonly Chosen[], around: Surroundings): Mistake | undefined {
  const { port, portNumber, targetPort, relabelings, ...rest } = monitor.endpoint;
  const wanted = String(port || portNumber || targetPort);
  const isDropped = hasTargets({ ...monitor, endpoint: { ...rest, port, portNumber, targetPort } }, around);
  if (isDropped || INJECTED_PORT.test(wanted) || !(port || portNumber || targetPort)) return undefined;
  const [first] = chosen as Named<Service>[];
  const [pod] = podsOf(first!, around);
  const ofContainers = pod!.spec!.containers.flatMap(({ ports }) => ports ?? []);
  const ofService = port && first!.kind === 'Service' ? (first!.spec!.ports ?? []) : undefined;
  const unresolved = ofService?.find(({ name }) => name === wanted)?.targetPort;
  const names = ((unresolved === undefined && ofService) || ofContainers).flatMap(({ name }) => name ?? []);
  const fix = names.length === 0 ? 'give the port that name' : `use ${names.join(' or ')}`;
  if (unresolved !== undefined)
    return {
      cause: `${nameOf(first!)} leads to the port ${unresolved}, which ${nameOf(pod!)} lacks: ${fix}`,
      isDead: true,
    };
  const meant = names.find((name) => /metric|prom/.test(name)) ?? names[0];
  const mended = meant === undefined ? undefined : { ...monitor, endpoint: { ...rest, relabelings, port: meant } };
  const owner = nameOf(ofService ? first! : pod!);
  return { cause: `${owner} has no port ${port ? 'named ' : ''}${wanted}: ${fix}`, isDead: true, mended };
}

function podsOf(chosen: Chosen, { pods }: Discoverable): Named<Pod>[] {
  return chosen.kind === 'Pod' ? [chosen as Named<Pod>] : podsBehind(chosen as Named<Service>, pods);
}

function nearestTo<T extends Chosen>(wanted: Labels | undefined, candidates: readonly T[]): T | undefined {
  const shared = ({ metadata }: T) => pairs(metadata.labels).filter((pair) => pairs(wanted).includes(pair)).length;
  return candidates.toSorted((a, b) => shared(b) - shared(a))[0];
}

function pairs(labels: Labels | undefined): string[] {
  return Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);
}

function nameOf({ kind, metadata }: Chosen, article = 'the'): string {
  return kind === 'Pod' ? `${article} pod of ${metadata.generateName}` : `${article} Service ${metadata.name}`;
}
