/** Reduces Gameday's own `report.html` to what a reader sees, with a line for each block and each row of a table. */

/** These hold the charts, the compressed logs, and the queries of the dashboards, which have tests of their own. */
const UNREAD = /<(script|style|svg|template)\b.*?<\/\1>|<details class="aside"><summary>Query<.*?<\/details>/gs;
/** A runbook is a page of the manual, and its wording does not depend on the run. It folds the pages that it links to. */
const RUNBOOK = /<details class="runbook">(<details\b.*?<\/details>|.)*?<\/details>/gs;
const BLOCK = /<\/?(title|h\d|p|div|section|header|footer|nav|li|dt|tr|summary|caption|figcaption|pre|br)\b[^>]*>/g;
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', '#39': "'", amp: '&' };

export function pageText(html: string): string {
  const lines = html
    .replace(UNREAD, '')
    .replace(RUNBOOK, '[runbook]')
    .replace(/\s+/g, ' ')
    .replace(/<h(\d)\b[^>]*>/g, (_, level) => `\n${'#'.repeat(Number(level))} `)
    .replace(/<\/(td|th|dt)> ?<(td|th|dd)\b[^>]*>/g, ' | ')
    .replace(BLOCK, '\n')
    .replace(/<\/?(code|a|b|em|strong|mark|wbr)\b[^>]*>/g, '')
    .replace(/<[^>]+>/g, ' ')
    .replace(/&(lt|gt|quot|#39|amp);/g, (_, name) => ENTITIES[name]!)
    .split('\n')
    .map((line) => line.replace(/ +/g, ' ').trim());
  return `${lines.filter((line) => line !== '').join('\n')}\n`;
}
