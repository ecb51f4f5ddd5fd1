/**
 * Finds the files that a configuration uses as secrets, whatever their own names say. Only base names are returned,
 * since a path may be that inside a container.
 */
import { basename } from 'node:path';
import { parse } from 'yaml';
import { isSecretName } from '../../basics/secrets/secret_patterns.ts';
import { orUndefined } from '../files/index.ts';

/** A setting, flag or variable that names a file: `password_file: a.txt`, `--token-file a.txt`. */
const FILE_SETTING =
  /(?<![\w.-])([\w.-]{1,80}?)[_.-]?(?:file|path)(?:\\"|["'=:, \t]){1,9}((?:\$\{\w+\}|[\p{L}\w./@$-])+)/giu;

type EnvironmentFile = string | { readonly path: string };

interface ComposeFile {
  readonly secrets?: Record<string, { readonly file?: string } | null>;
  readonly services?: Record<string, { readonly env_file?: EnvironmentFile | EnvironmentFile[] } | null>;
}

export function secretFilesOfSettings(text: string): string[] {
  return [...text.matchAll(FILE_SETTING)]
    .filter(([, name]) => isSecretName(name!) || /^(--env|-*key)$/.test(name!))
    .map(([, , path]) => basename(path!));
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
