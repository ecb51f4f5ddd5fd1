/** Chooses the Go for a build: the one on the PATH if it is new enough, or else that of conda-forge. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withTimeLimit } from '../basics/time_limit.ts';
import { runClient } from './client.ts';
import { fromConda } from './conda.ts';
import { findOnPath } from './locate.ts';
import { type InstallContext, Unobtainable } from './programs/types.ts';

export interface Go {
  readonly path: string;
  /** Variables that replace the user's. */
  readonly variables: Readonly<Record<string, string>>;
}

export interface GoNeed {
  /** The oldest version that will do, such as `1.26.0`. */
  readonly version: string;
  /** The module to build. In it, a Go from 1.21 on switches to a newer toolchain by itself, if the user's settings allow that. */
  readonly folder?: string;
}

/** Reads the `go` line of the module in `folder`. */
export function needOfModule(folder: string): GoNeed {
  const version = /^go (\S+)/m.exec(readFileSync(join(folder, 'go.mod'), 'utf8'))?.[1];
  if (version === undefined) throw new Error(`${folder}/go.mod does not name a Go version`);
  return { version, folder };
}

/** Returns the Go on the PATH, or the reason why it will not do. */
export async function findGo(
  need: GoNeed,
  { surroundings, signal }: Pick<InstallContext, 'surroundings' | 'signal'>,
): Promise<Go | string> {
  const path = await findOnPath('go', surroundings);
  if (path === undefined) return 'there is no go on the PATH';
  const { code, output, errors } = await runClient(path, ['version'], {
    environment: { ...surroundings.environment, GOWORK: 'off' },
    workingDirectory: need.folder ?? '/',
    signal: withTimeLimit(signal, surroundings.limits.download),
  }).catch((error: Error) => ({ code: null, output: [], errors: [error.message] }));
  signal.throwIfAborted();
  if (code !== 0) return `${path} does not run (${errors.at(-1) ?? 'it gave no reason'})`;
  // A Go that tells no version, such as a development build, is tried.
  const version = /\bgo(\d+(?:\.\d+)+)/.exec(output.join(' '))?.[1];
  if (version === undefined || isEnough(version, need)) return { path, variables: {} };
  return `${path} is Go ${version}, older than ${need.version}`;
}

/** Returns a Go that is new enough. Throws `Unobtainable`. */
export async function chooseGo(need: GoNeed, context: InstallContext): Promise<Go> {
  const installed = await findGo(need, context);
  if (typeof installed !== 'string') return installed;
  const refusal = (cause: string) =>
    new Unobtainable(
      `${installed}, and installing it from conda-forge failed: ${cause}`,
      `install Go ${need.version} or later (https://go.dev/dl)`,
    );
  const onStep: InstallContext['onStep'] = (step, detail) =>
    context.onStep(step, step === 'installing' ? `Go ${detail}` : detail);
  // This package brings no C compiler.
  const install = (version: string) => fromConda({ name: 'go-nocgo', version }, { ...context, onStep });
  // The newest Go stays in the cache, so it may have become too old.
  for (const wanted of ['1', need.version.replace(/^(\d+\.\d+)\.0$/, '$1')]) {
    const { folder, version = '' } = await install(wanted).catch((error: unknown) => {
      throw error instanceof Unobtainable ? refusal(error.message) : error;
    });
    // The user's GOROOT and GOTOOLCHAIN are those of another Go, and this one's default C compiler is conda's.
    const variables = { GOROOT: '', GOTOOLCHAIN: 'local', CC: context.surroundings.environment.CC ?? 'cc' };
    if (isEnough(version, need)) return { path: join(folder, 'go'), variables };
  }
  throw refusal(`its Go is older than ${need.version}`);
}

function isEnough(version: string, need: GoNeed): boolean {
  return version.localeCompare(need.version, 'en', { numeric: true }) >= 0;
}
