/** Turns the objects of a chart into a copy that harms nothing outside its namespace. */

import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';
import type { RoleBinding } from 'kubernetes-types/rbac/v1.d.ts';
import type { KubernetesChart } from '../../../../api/kubernetes.ts';
import { GamedayError } from '../../../model/error.ts';
import { fullKind, type KubernetesObject, type Labels, named, templateOf } from '../../../model/kubernetes.ts';
import { RUN_LABEL } from '../types.ts';
import { claimsOf, makeHarmless, type Removed } from './harmless.ts';
import { isOperated, KEPT_KINDS, titleOf } from './kinds.ts';
import { needsOf, refuseUnmet, unmetNeeds } from './needs.ts';
import { stagesOf, turnOf } from './stages.ts';

export interface CopySettings extends Pick<KubernetesChart, 'secrets' | 'configMaps'> {
  readonly namespace: string;
  readonly homeNamespace: string;
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  /** The kinds of custom resources that are kept, as they are written. */
  readonly operated: readonly string[];
  /** Whether the user has named the namespace, and so may have put Secrets and ConfigMaps into it. */
  readonly isPrepared?: boolean;
}

export interface Copy {
  /** Each stage is created when the Jobs of the one before have finished. */
  readonly stages: KubernetesObject[][];
  /** Whether a stage also waits for the pods before it, as Argo CD's waves do. */
  readonly hasWaves: boolean;
  /** How the copy differs from the chart, in sentences for the user. */
  readonly changes: string[];
}

/** Controllers all over a cluster act on annotations, so only these are kept. */
const KEPT_ANNOTATIONS =
  /^(gameday\/|checksum|kubectl\.kubernetes\.io\/default-|kubernetes\.io\/service-account\.name|service\.kubernetes\.io\/topology-|container\.apparmor\.)|\/(safe-to-evict|do-not-disrupt)$/;
/** The stages do what these ask for, so their loss is no news. */
const INSTALLER_ANNOTATIONS = /^(meta\.)?helm\.sh\/|^argocd\.argoproj\.io\//;
const KEPT_POD_LABELS = /^[^/]+$|^(gameday|app\.kubernetes\.io|helm\.sh)\//;

/** Does not change its argument. Throws USAGE if the pods lack a Secret or ConfigMap, or two objects would collide. */
export function copyOf(objects: readonly KubernetesObject[], settings: CopySettings): Copy {
  const all = structuredClone(objects);
  const supplied = suppliedObjects(settings);
  const own = all.filter(({ kind, metadata }) => !named(supplied, kind, metadata.name));
  const kept = own.filter((object) => isKept(object, all, settings.operated));
  requireDistinct(kept, settings.homeNamespace);
  const leftOut = own.filter((object) => !kept.includes(object));
  const changes = leftOut.length > 0 ? [`left out ${leftOut.map(titleOf).join(', ')}`] : [];
  const hasWaves = /"argocd.argoproj.io\/(hook|sync-wave)"/.test(JSON.stringify(kept.map(({ metadata }) => metadata)));
  const turns = new Map(kept.map((object) => [object, turnOf(object)!]));
  const specs = JSON.stringify(all, (key, value) => (key === 'labels' || key === 'annotations' ? undefined : value));
  for (const object of kept) {
    const removed = new Set<string>();
    if (!isOperated(object)) confine(object, specs, (what) => removed.add(what));
    if (removed.size > 0) changes.push(`${titleOf(object)} runs without ${[...removed].join(', ')}`);
  }
  const added = [...supplied, ...standIns([...kept, ...supplied], settings, changes)];
  const [first = [], ...later] = stagesOf(turns);
  const stages = [[...added, ...first], ...later];
  for (const object of stages.flat()) adopt(object, settings);
  return { stages, hasWaves, changes };
}

/** Moves an object into the run's namespace, and gives the run's label to it and to all that it creates. */
export function adopt(object: KubernetesObject, { namespace, mark }: Pick<CopySettings, 'namespace' | 'mark'>): void {
  const { name, labels = {}, annotations } = object.metadata;
  object.metadata = { name, namespace, labels, ...(annotations && { annotations }) };
  for (const part of partsOf(object))
    part.metadata = { ...part.metadata, labels: { ...part.metadata?.labels, [RUN_LABEL]: mark } };
  for (const subject of (object as RoleBinding).subjects ?? []) subject.namespace = namespace;
}

/** The object, and its templates of other objects. */
function partsOf(object: KubernetesObject): { metadata?: ObjectMeta }[] {
  const job = (object as { spec?: { jobTemplate?: object } }).spec?.jobTemplate;
  return [...new Set([object, job ?? object, templateOf(object) ?? object, ...claimsOf(object)])];
}

function isKept(object: KubernetesObject, all: readonly KubernetesObject[], operated: readonly string[]): boolean {
  const { kind, metadata } = object;
  if (![...KEPT_KINDS, ...operated].includes(fullKind(object)) || turnOf(object) === undefined) return false;
  if (kind === 'Service') return (object as Service).spec?.type !== 'ExternalName';
  if (metadata.labels?.grafana_dashboard !== undefined)
    return all.flatMap(needsOf).some((need) => need.kind === kind && need.name === metadata.name);
  if (kind !== 'RoleBinding') return true;
  const { roleRef } = object as RoleBinding;
  return roleRef.kind === 'Role' ? named(all, 'Role', roleRef.name) !== undefined : roleRef.name === 'view';
}

function requireDistinct(objects: readonly KubernetesObject[], home: string): void {
  for (const [title, same] of Map.groupBy(objects, titleOf)) {
    const namespaces = new Set(same.map(({ metadata }) => metadata.namespace || home));
    if (namespaces.size > 1)
      throw new GamedayError(
        'USAGE',
        `the ${title} is in the namespaces ${[...namespaces].join(' and ')}, but a copy has only one: set \`kubernetes.path\` to the files of one environment`,
      );
  }
}

/** @param specs the text of the whole chart, without labels and annotations */
function confine(object: KubernetesObject, specs: string, removed: Removed): void {
  makeHarmless(object, removed);
  const pod = templateOf(object);
  const only = (all: Labels | undefined, keeps: (key: string) => boolean) =>
    Object.fromEntries(Object.entries(all ?? {}).filter(([key]) => keeps(key)));
  for (const part of partsOf(object)) {
    const { metadata } = part;
    if (!metadata) continue;
    // Monitors, Grafana and Argo CD find objects by their labels in all namespaces. Only those of pods are needed.
    metadata.labels = only(metadata.labels, (key) => {
      if (part !== pod) return key.startsWith('gameday/');
      const isNeeded = KEPT_POD_LABELS.test(key) || specs.includes(`"${key}"`) || specs.includes(`labels['${key}']`);
      if (!isNeeded) removed(`the label ${key}`);
      return isNeeded;
    });
    if (!metadata.annotations) continue;
    metadata.annotations = only(metadata.annotations, (key) => {
      const isNeeded = KEPT_ANNOTATIONS.test(key) || specs.includes(`annotations['${key}']`);
      if (!isNeeded && !INSTALLER_ANNOTATIONS.test(key)) removed(`the annotations ${key.replace(/\/.*/, '/*')}`);
      return isNeeded;
    });
  }
  // The run has to see that a Job has finished.
  if (object.kind === 'Job') delete (object as Job).spec?.ttlSecondsAfterFinished;
  if (object.kind !== 'RoleBinding') return;
  const binding = object as RoleBinding;
  for (const { kind, name } of binding.subjects ?? []) if (kind !== 'ServiceAccount') removed(`the ${kind} ${name}`);
  binding.subjects = (binding.subjects ?? []).filter(({ kind }) => kind === 'ServiceAccount');
}

function suppliedObjects({ secrets = {}, configMaps = {} }: CopySettings): KubernetesObject[] {
  const typeOf = (data: object) => ('.dockerconfigjson' in data ? 'kubernetes.io/dockerconfigjson' : 'Opaque');
  return [
    ...Object.entries(secrets).map(([name, data]) =>
      core('Secret', name, { type: typeOf(data), stringData: { ...data } }),
    ),
    ...Object.entries(configMaps).map(([name, data]) => core('ConfigMap', name, { data: { ...data } })),
  ];
}

/** Returns empty claims and ServiceAccounts in place of those that exist only at home. */
function standIns(objects: KubernetesObject[], settings: CopySettings, changes: string[]) {
  const needs = unmetNeeds(objects);
  const isClaim = (kind: string) => kind === 'PersistentVolumeClaim';
  const made = needs.filter(({ kind }) => isClaim(kind) || (kind === 'ServiceAccount' && !settings.isPrepared));
  const pulls = objects.flatMap((object) => templateOf(object)?.spec.imagePullSecrets ?? []).map(({ name }) => name!);
  if (!settings.isPrepared) {
    refuseUnmet(needs.filter((need) => !made.includes(need)));
    for (const name of new Set(pulls.filter((name) => name && !named(objects, 'Secret', name))))
      changes.push(`images are pulled without the Secret ${name}: if they need it, add it to \`kubernetes.secrets\``);
  }
  return [...new Map(made.map((need) => [`${need.kind} ${need.name}`, need]))].map(([title, { kind, name }]) => {
    changes.push(`an empty ${title} stands in for yours`);
    const spec = { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } };
    return core(kind, name, isClaim(kind) ? { spec } : {});
  });
}

function core(kind: string, name: string, fields: object): KubernetesObject {
  return { apiVersion: 'v1', kind, metadata: { name }, ...fields };
}
