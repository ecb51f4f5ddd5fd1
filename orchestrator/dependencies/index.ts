/** Plans a run for each fault on each dependency, and reads its result. */

export { dependenciesResult, rowLine } from './result.ts';
export type { DependencyRow } from './rows.ts';
export { sweepDependencies } from './sweep.ts';
