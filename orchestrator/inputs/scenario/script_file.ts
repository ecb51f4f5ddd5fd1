import { join } from 'node:path';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import type { LoadPlan } from '../../model/scenario.ts';

/** Returns the absolute path of a load's k6 script. That of a workload comes with Gameday. */
export function scriptFile(home: string, load: Pick<LoadPlan, 'script' | 'scriptPath' | 'workload'>): string {
  return join(load.workload === undefined ? home : PROJECT_ROOT, load.scriptPath ?? join('loadtests', load.script));
}
