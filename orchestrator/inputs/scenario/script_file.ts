import { join } from 'node:path';
import type { LoadPlan } from '../../model/scenario.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** The absolute path of a load's k6 script. That of a workload comes with Gameday. */
export function scriptFile(home: string, load: Pick<LoadPlan, 'script' | 'scriptPath' | 'workload'>): string {
  return join(load.workload === undefined ? home : ROOT, load.scriptPath ?? join('loadtests', load.script));
}
