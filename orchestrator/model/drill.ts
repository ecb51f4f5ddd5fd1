/** The home of the store on which the alerts about messages, transactions and leaders are drilled, from Gameday's root. */
export const LINES_HOME = 'services/lines';

/** Whether an alert's annotation `drill` names a test file. It does for the alerts of `gate` and `scale`, which judge no run. */
export function isTestDrill(drill: string): boolean {
  return drill.endsWith('.test.ts');
}
