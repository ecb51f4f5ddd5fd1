/**
 * `node benchmarks/capacity/measure.ts [FOLDER…]`: runs `gameday run --capacity` on services whose limits are known, and prints what it
 * has found beside the truth. Each takes about three minutes.
 */
import { execSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import type { Capacity } from '../../orchestrator/model/capacity.ts';

interface Known {
  readonly requestsPerSecond: number | null;
  readonly cause: string;
  readonly prepare: readonly string[];
}

const SERVICES = join(import.meta.dirname, 'services');
const named = process.argv.slice(2);
const all = readdirSync(SERVICES).filter((name) => existsSync(join(SERVICES, name, 'limit.json')));

for (const name of named.length > 0 ? named : all) {
  const cwd = join(SERVICES, name);
  const known = JSON.parse(readFileSync(join(cwd, 'limit.json'), 'utf8')) as Known;
  for (const command of known.prepare) execSync(command, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
  const startedAt = performance.now();
  const words = [join(PROJECT_ROOT, 'bin/gameday.mjs'), 'run', '--capacity', '--json'];
  const { stdout, status } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 });
  const { capacity } = JSON.parse(stdout) as { capacity?: Capacity };
  const found =
    capacity && `${capacity.isAtLeast ? 'at least ' : ''}${capacity.requestsPerSecond}/s: ${capacity.limit.text}`;
  console.log(`${name}: exit code ${status} after ${Math.round((performance.now() - startedAt) / 1000)} s`);
  console.log(`  known  ${known.requestsPerSecond ?? '?'}/s: ${known.cause}`);
  console.log(`  found  ${found ?? 'nothing'}`);
}
