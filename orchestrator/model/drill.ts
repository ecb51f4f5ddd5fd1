/**
 * The home of the store with planted defects, relative to Gameday's root. The drills of the alerts about messages,
 * transactions and leaders run on it.
 */
export const LINES_HOME = 'services/lines';

/** Whether an alert's annotation `drill` names a test file. It does for the alerts of `gate` and `scale`, which judge no run. */
export function isTestDrill(drill: string): boolean {
  return drill.endsWith('.test.ts');
}
