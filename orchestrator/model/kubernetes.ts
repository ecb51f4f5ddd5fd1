/** Kubernetes objects, and the questions that several rooms ask about them. */

import type { Container, Pod, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { LabelSelector, ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';

export type Labels = Record<string, string>;

export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta & { name: string };
}

/** An object of a known kind, such as `Named<Pod>`. */
export type Named<T> = T & KubernetesObject;

export interface PodTemplate {
  metadata?: ObjectMeta;
  spec: PodSpec;
}

export function ofKind<T>(objects: readonly KubernetesObject[], kind: string): Named<T>[] {
  return objects.filter((object) => object.kind === kind) as Named<T>[];
}

export function named<T>(objects: readonly KubernetesObject[], kind: string, name: string): Named<T> | undefined {
  return ofKind<T>(objects, kind).find(({ metadata }) => metadata.name === name);
}

/** Returns the kind with its API group, such as `Deployment.apps` or `Service`. */
export function fullKind({ apiVersion, kind }: KubernetesObject): string {
  return apiVersion.includes('/') ? `${kind}.${apiVersion.split('/')[0]}` : kind;
}

/** Returns the part of the object that describes its pods. Changing it changes the object. */
export function templateOf(object: KubernetesObject): PodTemplate | undefined {
  const { spec } = object as { spec?: { template?: PodTemplate; jobTemplate?: { spec?: { template?: PodTemplate } } } };
  const template =
    object.kind === 'Pod' ? (object as unknown as PodTemplate) : (spec?.jobTemplate?.spec ?? spec)?.template;
  return Array.isArray(template?.spec?.containers) ? template : undefined;
}

/** An empty selector selects everything, as in Kubernetes. */
export function selects({ matchLabels, matchExpressions }: LabelSelector, labels?: Labels): boolean {
  const meets = ({ key, operator, values }: NonNullable<typeof matchExpressions>[number]) => {
    const value = labels?.[key];
    if (operator === 'Exists' || operator === 'DoesNotExist') return (value !== undefined) === (operator === 'Exists');
    return (values?.includes(value!) ?? false) === (operator === 'In');
  };
  const hasLabels = Object.entries(matchLabels ?? {}).every(([key, value]) => labels?.[key] === value);
  return hasLabels && (matchExpressions ?? []).every(meets);
}

export function isReady({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}

const SCALES: Readonly<Record<string, number>> = { n: -3, u: -2, m: -1, k: 1, K: 1, M: 2, G: 3, T: 4, P: 5, E: 6 };

/** Reads a quantity such as `250m` or `1.5Gi`. */
export function quantityOf(quantity: string | number): number {
  const [, number = quantity, prefix = '', binary] = /^(.*\d)([a-zA-Z])(i?)$/.exec(String(quantity)) ?? [];
  const power = SCALES[prefix] ?? 0;
  return binary ? Number(number) * 1024 ** power : Number(power === 0 ? number : `${number}e${3 * power}`);
}

export function mainContainer({ metadata, spec: { containers } }: PodTemplate): Container {
  const name = metadata?.annotations?.['kubectl.kubernetes.io/default-container'];
  return containers.find((each) => each.name === name) ?? containers[0]!;
}
