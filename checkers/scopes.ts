// Forwards to the new place until the importers have followed.
import { CHECKERS } from '../orchestrator/inputs/checkers/list.ts';

export { missingHook } from '../orchestrator/inputs/checkers/list.ts';
export { appliesTo } from './checker.ts';
export const ALL_SCOPES = CHECKERS.map((checker) => ({ ...checker, metricNames: Object.keys(checker.metrics) }));
export type Scope = (typeof ALL_SCOPES)[number];
