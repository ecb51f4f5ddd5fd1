/** `gameday drill`: shows that alerts fire under their faults, stay silent in a healthy run, and have runbooks that are true. */
export { type DrillResults, Drills, type ExpectedRun } from './drills.ts';
export { lastDrill } from './ledger.ts';
export type { DrillOutcome } from './outcome.ts';
export { oneLine, stepSentence } from './runbook/result.ts';
