/** The order in which Helm and Argo CD install a chart. */

import { fullKind, type KubernetesObject, templateOf } from '../../../model/kubernetes.ts';
import { KEPT_KINDS } from './kinds.ts';

const PHASES = [['pre-install', 'PreSync'], ['Sync'], ['post-install', 'PostSync']];

export interface Turn {
  /** An index into `PHASES`. */
  readonly phase: number;
  readonly weight: number;
  /** Helm runs the hooks of one weight one after another, by name. Empty for all that is created together. */
  readonly name: string;
}

/** Returns undefined for a hook that an installation does not run, such as a test. */
export function turnOf(object: KubernetesObject): Turn | undefined {
  const notes = object.metadata.annotations ?? {};
  const [helm, argo] = [notes['helm.sh/hook'], notes['argocd.argoproj.io/hook']];
  const hooks = (helm || argo ? `${helm},${argo}` : 'Sync').split(',').map((hook) => hook.trim());
  const phase = PHASES.findIndex((names) => names.some((name) => hooks.includes(name)));
  const weight = Number((helm && notes['helm.sh/hook-weight']) ?? notes['argocd.argoproj.io/sync-wave']) || 0;
  return phase === -1 ? undefined : { phase, weight, name: helm && templateOf(object) ? object.metadata.name : '' };
}

export function stagesOf(turns: ReadonlyMap<KubernetesObject, Turn>): KubernetesObject[][] {
  // An operator's objects come last.
  const rank = (object: KubernetesObject) => KEPT_KINDS.indexOf(fullKind(object)) + 1 || KEPT_KINDS.length + 1;
  const sorted = [...turns].sort(
    ([first, a], [second, b]) =>
      a.phase - b.phase || a.weight - b.weight || a.name.localeCompare(b.name, 'en') || rank(first) - rank(second),
  );
  const stages = Map.groupBy(sorted, ([, turn]) => JSON.stringify(turn));
  return [...stages.values()].map((stage) => stage.map(([object]) => object));
}
