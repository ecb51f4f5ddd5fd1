/** The flags of the backend, and their values. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import type { Host } from '../../run/index.ts';

export interface KubernetesFlags {
  readonly context?: string;
  readonly namespace?: string;
  readonly image?: string;
  readonly overlay?: string;
  /** Milliseconds. */
  readonly startTimeout?: number;
  readonly allowUnsealed?: boolean;
}

export function imageOf({ image }: KubernetesFlags, { environment }: Host): string | undefined {
  return image || environment.GAMEDAY_IMAGE || undefined;
}

/** The absolute path if `--overlay` names a folder here, otherwise the name. */
export function overlayName({ overlay }: KubernetesFlags, { workingDirectory }: Host): string | undefined {
  if (overlay === undefined) return undefined;
  const folder = resolve(workingDirectory, overlay);
  return existsSync(folder) ? folder : overlay;
}

export function imageOption(): Option {
  return new Option(
    '--image <image>',
    'Image of deploy/Dockerfile, which only the four systems need (default: $GAMEDAY_IMAGE)',
  );
}

export function namespaceOption(description: string): Option {
  return new Option('--namespace <name>', description).argParser((text) => {
    if (/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(text)) return text;
    throw new InvalidArgumentError('Expected at most 63 lower-case letters, digits and dashes.');
  });
}
