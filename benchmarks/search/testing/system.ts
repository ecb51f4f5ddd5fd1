/** The store of the drills, with so little to vary that the first trial of a search shows a lost write. */
import type { System } from '../../../api/system.ts';
import lines from '../../../orchestrator/testing/lines/system.ts';

export default { ...lines, search: { workloads: ['set'], faults: ['kill'] } } satisfies System;
