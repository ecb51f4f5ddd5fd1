/** What `gameday history check` uses. It has an entry of its own, so that it starts without loading the other checkers. */
export { canonicalEdn, checkJepsen, type JepsenOptions } from './check.ts';
export type { Judgement } from './judge.ts';
export { CHOICES, DEFAULTS } from './settings.ts';
