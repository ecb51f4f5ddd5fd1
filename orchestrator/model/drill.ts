/** Whether an alert's annotation `drill` names a test file. It does for the alerts of `gate` and `scale`, which judge no run. */
export function isTestDrill(drill: string): boolean {
  return drill.endsWith('.test.ts');
}
