/** The directory of a home's runbooks, unless its manifest names another. */
export const RUNBOOKS = 'docs/runbooks';

/**
 * Returns a runbook for the given systems. Systems share the runbook of an alert; a section such as `## System kv`
 * applies to that system only and is removed for the others.
 * @param leftOut the headings of further sections to remove
 */
export function runbookFor(markdown: string, systems: readonly string[], leftOut: readonly string[] = []): string {
  const isKept = (section: string) => {
    const [, heading = '', system] = /^## ((?:System (\S+))?.*)/.exec(section) ?? [];
    return system === undefined ? !leftOut.includes(heading.trim()) : systems.includes(system);
  };
  return markdown
    .split(/^(?=## )/m)
    .filter(isKept)
    .join('');
}
