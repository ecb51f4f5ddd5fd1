/** Judges a stored run by its alert rules. */
export { judgeFiring, reportsLastingDamage } from './expectation.ts';
export { judgeRun } from './judge.ts';
export { judgedExpression, materialise } from './materialise.ts';
export { inOrder } from './order.ts';
export { canFail } from './thresholds.ts';
