/**
 * Finds the files that a Compose file uses as secrets, whatever their own names say. Only base names are returned,
 * since a path may be that inside a container.
 */
import { basename } from 'node:path';
import { parse } from 'yaml';
import { orUndefined } from '../files/or_undefined.ts';

type EnvironmentFile = string | { readonly path: string };

interface ComposeFile {
  readonly secrets?: Record<string, { readonly file?: string } | null>;
  readonly services?: Record<string, { readonly env_file?: EnvironmentFile | EnvironmentFile[] } | null>;
}

export function secretFilesOfCompose(text: string): string[] {
  const compose = orUndefined(() => parse(text, { merge: true, logLevel: 'silent' }) as ComposeFile | null);
  const secrets = Object.values(compose?.secrets ?? {}).map((secret) => secret?.file);
  const variables = Object.values(compose?.services ?? {})
    .flatMap((service) => service?.env_file ?? [])
    .map((file) => (typeof file === 'string' ? file : file?.path));
  // A variable in a path stands for its default.
  return [...secrets, ...variables]
    .filter((path) => typeof path === 'string')
    .map((path) => basename(path.replace(/\$\{\w+:?-(.*?)\}/g, '$1')));
}
