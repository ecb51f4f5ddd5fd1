/** `gameday drill`: shows that alerts fire under their faults, stay silent in a healthy run, and have runbooks that are true. */
export { type DrillResults, Drills, type ExpectedRun, lastDrill } from './drills.ts';
export type { DrillOutcome } from './outcome.ts';
export { oneLine, stepSentence } from './runbook/result.ts';
