import { join } from 'node:path';
import { type Distribution, isOptional, placeOf, type ReleasedDistribution, type ToolName } from './catalogue.ts';
import type { Environment, Site } from './distribution.ts';
import { cacheDirectory } from './places.ts';

/** The machine's environment and platform. They are injected, so that tests can simulate another machine. */
export interface Surroundings {
  readonly environment: Environment;
  /** `process.platform`-`process.arch`, the key of a distribution's archives. */
  readonly platform: string;
  /** The time limits of a download, in milliseconds. */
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
    limits: { response: 10_000, stall: 20_000, download: 15 * 60_000, build: 60 * 60_000 },
  };
}

export function cachedPath(distribution: Distribution, tool: ToolName, surroundings: Surroundings): string {
  return join(
    cacheDirectory(surroundings.environment),
    distribution.name,
    distribution.version,
    placeOf(distribution, tool),
  );
}

const GITHUB: Site = { url: 'https://github.com', mirrorVariable: 'GAMEDAY_MIRROR' };

export function siteOf(distribution: Distribution): Site {
  return ('release' in distribution && distribution.release?.site) || GITHUB;
}

/** Whether the distribution is left out because this is a CI job, in which nobody would look at it. */
export function isSkippedInCi(distribution: Distribution, { environment }: Surroundings): boolean {
  return isOptional(distribution) && isCi(environment);
}

export function isCi({ CI = '' }: Environment): boolean {
  return !['', '0', 'false'].includes(CI);
}

/** URL of a file of the release, from the mirror of its site when one is set. */
export function releaseUrl(distribution: ReleasedDistribution, file: string, surroundings: Surroundings): string {
  const { url, mirrorVariable } = siteOf(distribution);
  const base = surroundings.environment[mirrorVariable] || url;
  return [base.replace(/\/+$/, ''), distribution.release.path, file].filter(Boolean).join('/');
}
