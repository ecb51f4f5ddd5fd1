import { join } from 'node:path';
import { cacheDirectory } from './cache.mjs';
import type { Distribution, ReleasedDistribution, ToolName } from './catalogue.ts';

/** The machine's environment, platform and Node. They are injected, so that tests can simulate another machine. */
export interface Surroundings {
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** `process.platform`-`process.arch`, the key of a distribution's archives. */
  readonly platform: string;
  /** The Node that runs this program. */
  readonly node: { readonly path: string; readonly version: string };
  /** Milliseconds. */
  readonly limits: Limits;
}

export interface Limits {
  /** From the request to the response's headers: name look-up, connect, TLS, redirects. */
  readonly response: number;
  /** Longest silence in the middle of a download. */
  readonly stall: number;
  readonly download: number;
  readonly build: number;
}

export function thisMachine(): Surroundings {
  return {
    environment: process.env,
    platform: `${process.platform}-${process.arch}`,
    node: { path: process.execPath, version: process.versions.node },
    limits: { response: 10_000, stall: 20_000, download: 15 * 60_000, build: 60 * 60_000 },
  };
}

export function cachedPath(
  distribution: Distribution,
  tool: ToolName,
  surroundings: Surroundings,
  version = distribution.version,
): string {
  const { folder = tool } = distribution.tools[tool] ?? {};
  return join(cacheDirectory(surroundings.environment), distribution.name, version, folder);
}

/** URL of a file of the release, from `GAMEDAY_MIRROR` when that is set. */
export function releaseUrl(distribution: ReleasedDistribution, file: string, surroundings: Surroundings): string {
  const base = surroundings.environment.GAMEDAY_MIRROR || 'https://github.com';
  return `${base.replace(/\/+$/, '')}/${distribution.release.path}/${file}`;
}
