/** Learns the secrets in the objects of a run: Secrets, ConfigMaps, and the variables and commands of containers. */

import type { KubernetesChart } from '../../../api/kubernetes.ts';
import { knownSecrets } from '../../../basics/secrets/mask.ts';
import { learnFileText } from '../../../basics/secrets/secret_files.ts';
import { mayBeSecret } from '../../../basics/secrets/secret_patterns.ts';

interface WithData {
  readonly kind: string;
  readonly metadata: { readonly name?: string };
  /** In a Secret, the values are Base64. */
  readonly data?: Readonly<Record<string, string>>;
  readonly stringData?: Readonly<Record<string, string>>;
}

export function learnObjects(objects: readonly WithData[]): void {
  knownSecrets().keepReadable(objects.map(({ metadata }) => metadata.name));
  for (const object of objects) knownSecrets().learnData(object);
  for (const { data, stringData } of objects.filter(({ kind }) => kind === 'Secret')) {
    for (const [name, text] of Object.entries(stringData ?? {})) learnFileText(name, String(text), true);
    for (const [name, encoded] of Object.entries(data ?? {}))
      learnFileText(name, Buffer.from(String(encoded), 'base64').toString(), true);
  }
}

/** Returns the values for Helm that have the name of a secret. One such as `existingSecret` only names a Secret. */
export function secretValues(set: KubernetesChart['set']): (readonly [key: string, value: string])[] {
  const isSecret = (name: string) => knownSecrets().isSecretSetting(name) && !name.startsWith('existing');
  return Object.entries(set ?? {})
    .map(([key, value]) => [key, String(value)] as const)
    .filter(([key, value]) => isSecret(key.split('.').at(-1)!) && mayBeSecret(value) && !/^(true|false)$/.test(value));
}
