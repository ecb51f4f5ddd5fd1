/** The files that the container of a service sees, as far as the project shows them. */

import { readdirSync, statSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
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

/** Returns what the service's Dockerfile copies into the image from the context, the last first. */
export function copiedInto(service: Service): Mounted[] {
  const steps = [...dockerfileOf(service).matchAll(/^\s*(?:COPY|ADD)\s+(?:--ch\S+\s+)*([^-\s]\S*)\s+(\/\S*)\s*$/gim)];
  return steps.reverse().map(([, from, to]) => {
    const source = resolve(service.build!.context!, from!);
    const isIntoFolder = to!.endsWith('/') && orUndefined(() => statSync(source).isFile());
    return { source, target: posix.resolve(to!, isIntoFolder ? posix.basename(from!) : '') };
  });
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
