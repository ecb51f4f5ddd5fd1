/** Remembers in the tool cache how each k6 did in the self-test. */
import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import { lockCache } from '../cache.ts';
import type { Environment } from '../distribution.ts';
import { cacheDirectory } from '../places.ts';

const FOLDER = 'k6/self-tests';
/** The modules of this folder that decide what the self-test tries. */
const SOURCES = ['interface', 'self_test', 'self_test_script'];
const FAILURE_KEPT_MS = 24 * 3_600_000;

interface Result {
  readonly path: string;
  /** Epoch milliseconds. */
  readonly at: number;
  /** Why the self-test failed; absent after a pass. */
  readonly flaw?: string | undefined;
}

/**
 * Returns why this k6 fails the self-test, or undefined if it passes. If the cache cannot be written, each call runs the test
 * again.
 */
export async function flawOfK6(
  { path, version }: { readonly path: string; readonly version: string },
  environment: Environment,
  signal: AbortSignal,
): Promise<string | undefined> {
  const file = join(cacheDirectory(environment), FOLDER, `${encodeURIComponent(version)}-${fingerprint(path)}.json`);
  const known = remembered(file, environment);
  if (known) return known.flaw;
  await using _ = await lockCache({ name: FOLDER, version }, environment, signal, () => {}).catch(() => undefined);
  const meanwhile = remembered(file, environment);
  if (meanwhile) return meanwhile.flaw;
  const { selfTest } = await import('./self_test.ts');
  const result: Result = { path, at: Date.now(), flaw: await selfTest(path, environment, signal) };
  await writeFile(file, JSON.stringify(result)).catch(() => undefined);
  return result.flaw;
}

/** A failure may be the machine's fault. So it is forgotten after a while, and at once if the user asks for this k6. */
function remembered(file: string, { GAMEDAY_K6 }: Environment): Result | undefined {
  const result = jsonOrUndefined<Result>(file);
  return result?.flaw === undefined || (!GAMEDAY_K6 && Date.now() - result.at < FAILURE_KEPT_MS) ? result : undefined;
}

/**
 * Returns a hash that differs between two builds of one version, such as a confined package and a release, and between versions of
 * the self-test.
 */
function fingerprint(path: string): string {
  const { size, mtimeMs } = statSync(path);
  const sources = SOURCES.map((name) =>
    readFileSync(join(import.meta.dirname, name + extname(import.meta.filename)), 'utf8'),
  );
  const facts = JSON.stringify([realpathSync(path), size, mtimeMs, sources]);
  return createHash('sha256').update(facts).digest('hex').slice(0, 12);
}
