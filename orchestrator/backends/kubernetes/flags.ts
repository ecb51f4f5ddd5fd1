/** The values of the backend's flags. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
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
