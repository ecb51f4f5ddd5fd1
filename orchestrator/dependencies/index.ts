/** Plans a run for each fault on each dependency, and reads its result. */
export type { DependencyRow } from './rows.ts';
export { type SweepHost, sweepDependencies } from './sweep.ts';
