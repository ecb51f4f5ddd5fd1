/**
 * A runbook is for every system that has the alert. What holds for one of them only stands in a section `## System kv`, which the others do
 * without.
 * @param leftOut headings of more sections to leave out
 */
export function runbookFor(markdown: string, systems: readonly string[], leftOut: readonly string[] = []): string {
  const isMeant = (section: string) => {
    const [, heading = '', system] = /^## ((?:System (\S+))?.*)/.exec(section) ?? [];
    return system === undefined ? !leftOut.includes(heading.trim()) : systems.includes(system);
  };
  return markdown
    .split(/^(?=## )/m)
    .filter(isMeant)
    .join('');
}
