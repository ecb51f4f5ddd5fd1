/** The files that the container of a service sees, as far as the project shows them. */

import { readdirSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { unescaped } from './dollars.ts';
import type { ComposeProject, Service } from './project.ts';
import { dockerfileOf } from './services.ts';

const FILE_BYTES_MAX = 256 * 1024;

/** A file or folder in the container, with its path on this machine or its text. */
export interface Mounted {
  readonly target: string;
  readonly source?: string | undefined;
  readonly text?: string | undefined;
  /** The key of a config or a secret. */
  readonly key?: string;
}

export type Grants = Pick<ComposeProject, 'configs' | 'secrets'>;

/** Returns the service's secrets or configs, which Compose gives it as files. */
export function grantsOf(project: Grants, service: Service, kind: keyof Grants): Mounted[] {
  return (service[kind] ?? []).flatMap(({ source: key, target = key }) => {
    const found = project[kind]?.[key];
    if (!found) return [];
    const { file, content, environment = '' } = found;
    const text = content === undefined ? process.env[environment] : unescaped(content);
    const path = posix.resolve(kind === 'secrets' ? '/run/secrets' : '/', target);
    return [{ key, target: path, source: file && unescaped(file), text }];
  });
}

export function mountedIn({ volumes = [] }: Service): Mounted[] {
  const binds = volumes.filter(({ type }) => type === 'bind');
  return binds.map(({ source, target }) => ({ source: unescaped(source!), target: posix.resolve(unescaped(target)) }));
}

/** Returns what the last stage of the service's Dockerfile copies into the image from the context, the last first. */
export function copiedInto(service: Service): Mounted[] {
  const lines = dockerfileOf(service)
    .split(/^\s*FROM\s/im)
    .at(-1)!;
  const copied: Mounted[] = [];
  let folder = '/';
  for (const [, step, rest] of lines.matchAll(/^\s*(WORKDIR|COPY|ADD)\s+(?!.*--from)(.*)/gim)) {
    const words = rest!.split(/[\s",[\]]+/).filter((word) => word !== '' && !word.startsWith('--'));
    const to = posix.resolve(folder, words.pop() ?? '');
    if (/WORKDIR/i.test(step!)) folder = to;
    for (const from of words) {
      const source = join(service.build!.context!, from);
      const isIntoFolder = /[/.]["\]\s]*$/.test(rest!) && orUndefined(() => statSync(source).isFile());
      copied.unshift({ source, target: isIntoFolder ? posix.join(to, posix.basename(from)) : to });
    }
  }
  return copied;
}

/** Returns the file that the container has at a path. The innermost mount decides. */
export function fileAt(all: readonly Mounted[], path: string): Mounted | undefined {
  const covering = all.filter(({ target }) => !posix.relative(target, path).startsWith('..'));
  const [mount] = covering.toSorted((a, b) => b.target.length - a.target.length);
  return (
    mount && { ...mount, target: path, source: mount.source && join(mount.source, posix.relative(mount.target, path)) }
  );
}

/** Lists the paths in the container of a mounted file, or of what lies directly in a mounted folder. */
export function pathsIn({ source = '', target }: Mounted): string[] {
  return orUndefined(() => readdirSync(source).map((name) => posix.join(target, name))) ?? [target];
}

/** Returns undefined for a file that is missing, or too large to be a configuration. */
export function textOf({ source, text }: Partial<Mounted> = {}): string | undefined {
  if (source === undefined) return text;
  const entry = orUndefined(() => statSync(source));
  return entry?.isFile() && entry.size <= FILE_BYTES_MAX ? textOrEmpty(source) : undefined;
}
