/** What the pods of a copy refer to, and the chart does not have. */

import { GamedayError } from '../../../model/error.ts';
import { type KubernetesObject, named, templateOf } from '../../../model/kubernetes.ts';
import { isOperated, titleOf } from './kinds.ts';

export interface Need {
  readonly kind: string;
  readonly name: string;
  readonly keys: readonly string[];
  readonly by: KubernetesObject;
}

type Reference = { name?: string; key?: string; items?: { key: string }[]; optional?: boolean } | undefined;

/** Every namespace has these. */
const ALWAYS_THERE = ['ConfigMap kube-root-ca.crt', 'ServiceAccount default'];

/** Returns the objects without which the pods of `by` do not start. */
export function needsOf(by: KubernetesObject): Need[] {
  const pod = templateOf(by)?.spec;
  if (pod === undefined) return [];
  const containers = [...(pod.initContainers ?? []), ...pod.containers];
  const variables = containers.flatMap(({ env }) => env ?? []).map(({ valueFrom }) => valueFrom);
  const files = containers.flatMap(({ envFrom }) => envFrom ?? []);
  const volumes = pod.volumes ?? [];
  const projected = volumes.flatMap((volume) => volume.projected?.sources ?? []);
  const references: Record<string, Reference[]> = {
    ServiceAccount: [{ name: pod.serviceAccountName ?? pod.serviceAccount ?? '' }],
    PersistentVolumeClaim: volumes.map(({ persistentVolumeClaim: claim }) => claim && { name: claim.claimName }),
    Secret: [
      ...variables.map((from) => from?.secretKeyRef),
      ...files.map(({ secretRef }) => secretRef),
      ...volumes.map(({ secret }) => secret && { ...secret, name: secret.secretName ?? '' }),
      ...projected.map(({ secret }) => secret),
    ],
    ConfigMap: [
      ...variables.map((from) => from?.configMapKeyRef),
      ...files.map(({ configMapRef }) => configMapRef),
      ...[...volumes, ...projected].map(({ configMap }) => configMap),
    ],
  };
  return Object.entries(references).flatMap(([kind, all]) =>
    all.flatMap((to) => {
      if (!to?.name || to.optional || ALWAYS_THERE.includes(`${kind} ${to.name}`)) return [];
      return { kind, name: to.name, keys: to.key ? [to.key] : (to.items ?? []).map(({ key }) => key), by };
    }),
  );
}

/** An operator is taken to create all that is named after its object. */
export function unmetNeeds(objects: readonly KubernetesObject[]): Need[] {
  const operated = objects.filter(isOperated);
  return objects
    .flatMap(needsOf)
    .filter(({ kind, name }) => !named(objects, kind, name))
    .filter(({ name }) => !operated.some(({ metadata }) => name.includes(metadata.name)));
}

/** Throws USAGE with the lines to add to the manifest, unless there is no need. */
export function refuseUnmet(needs: readonly Need[]): void {
  if (needs.length === 0) return;
  const fields = [...Map.groupBy(needs, ({ kind }) => (kind === 'Secret' ? 'secrets' : 'configMaps'))];
  const lines = fields.map(([field, all]) => {
    const entries = [...Map.groupBy(all, ({ name }) => name)].map(([name, uses]) => {
      const keys = [...new Set(uses.flatMap(({ keys }) => keys))];
      return `'${name}': { ${(keys.length > 0 ? keys : ['KEY']).map((key) => `'${key}': 'TEST_VALUE'`).join(', ')} }`;
    });
    return `  ${field}: { ${entries.join(', ')} },`;
  });
  const what = new Set(needs.map(({ kind, name, by }) => `${titleOf(by)} needs the ${kind} ${name}`));
  throw new GamedayError(
    'USAGE',
    `${[...what].join(', ')}, which the chart does not create. A copy never reads your real ones: put test values under \`kubernetes\` in the manifest\n${lines.join('\n')}`,
  );
}
