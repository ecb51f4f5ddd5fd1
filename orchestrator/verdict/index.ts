/** Judges a stored run by its alert rules. */

export { compareFindings, findingsSoFar } from './conclusion.ts';
export { findDeadEnd } from './dead_ends/find.ts';
export { isFailureWord, OUTCOME } from './dead_ends/outcomes.ts';
export { Probe } from './dead_ends/probe.ts';
export { whyNoSeries, withoutMatcher } from './dead_ends/selector.ts';
export { lookAfterFault, readWatched } from './differences/find.ts';
export { outlookOf, SECONDS_TO_TELL } from './differences/growth.ts';
export { isQueue, showsWork } from './differences/series.ts';
export { judgeFiring, reportsLastingDamage } from './expectation.ts';
export { judgeRun } from './judge.ts';
export { readSampledThresholds } from './k6_output.ts';
export { canPage, type Tried } from './lengthen/lengthened.ts';
export { judgedExpression, materialise } from './materialise.ts';
export { withFindings } from './older_verdict.ts';
export { type Rehearsal, rehearse, type TryOut } from './rehearsal.ts';
export { mapRules } from './rule_reader.ts';
export type { JudgedRun } from './stored_run.ts';
export { canFail } from './thresholds.ts';
