/** Embeds runbooks in the report, with the pages to which they link, since its reader may not have the repository at hand. */
import { readFileSync, statSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { Lexer, type Tokens } from 'marked';
import { decoded, isPage, type RelativeLink, withLinkTargets } from '../inputs/pages.ts';
import { PROJECT_ROOT } from '../inputs/project.ts';
import type { RunRecord } from '../model/record.ts';
import { runbookFor } from '../model/runbook_text.ts';
import { EMBEDDED } from '../print/page/runbook.ts';

const EMBEDDED_BYTES_MAX = 100_000;

type ReportedSystem = Pick<RunRecord, 'system' | 'home'>;

/**
 * Reads every `<Alert>.md` of a folder, by the name of the alert. A missing folder has none.
 * @param wanted the alerts whose runbooks are read, if not all
 */
export async function loadRunbooks(
  directory: string,
  system: ReportedSystem,
  wanted?: ReadonlySet<string>,
): Promise<Map<string, string>> {
  const files = await readdir(directory).catch(() => []);
  const runbooks = files
    .filter((file) => file.endsWith('.md'))
    .sort()
    .map((file) => path.basename(file, '.md'))
    .filter((alert) => wanted?.has(alert) ?? true)
    .map(async (alert) => [alert, await loadRunbook(path.join(directory, `${alert}.md`), system)] as const);
  return new Map(await Promise.all(runbooks));
}

/**
 * Reads a runbook as it is shown for the system. A relative link to a Markdown page becomes a `data:` URL with that
 * page.
 */
export async function loadRunbook(file: string, system: ReportedSystem): Promise<string> {
  const text = reportedPart(await readFile(file, 'utf8'), system);
  return text.includes('.md') ? withLinkTargets(text, (link) => embedded(link, path.dirname(file), system)) : text;
}

/** Leaves out the section "Drill": the reader of a report already has the alert. */
function reportedPart(runbook: string, { system }: ReportedSystem): string {
  return runbookFor(runbook, [system], ['Drill']);
}

function embedded(link: RelativeLink, directory: string, system: ReportedSystem): string {
  const file = path.join(directory, link.path);
  const folders = { root: PROJECT_ROOT, home: system.home ?? PROJECT_ROOT };
  if (!isPage(file, folders) || statSync(file).size > EMBEDDED_BYTES_MAX) return `<${link.href}>`;
  const text = readFileSync(file, 'utf8');
  const page = path.dirname(file) === directory ? reportedPart(text, system) : text;
  return EMBEDDED + Buffer.from(findSection(page, decoded(link.fragment.slice(1)))).toString('base64');
}

/** Returns the section whose heading has the anchor, or the whole page if there is none. */
function findSection(page: string, anchor: string): string {
  // Only blocks matter here, and most of the time of `marked.lexer` goes to what is inside them.
  const tokens = new Lexer().blockTokens(page.replaceAll(/\r\n?/g, '\n'));
  const start = tokens.findIndex((token) => token.type === 'heading' && headingAnchor(token.text) === anchor);
  if (start < 0) return page;
  const { depth } = tokens[start] as Tokens.Heading;
  const end = tokens.findIndex((token, place) => place > start && token.type === 'heading' && token.depth <= depth);
  return tokens
    .slice(start, end < 0 ? undefined : end)
    .map(({ raw }) => raw)
    .join('');
}

/** The anchor that GitHub gives to a heading. */
function headingAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(/\s/g, '-');
}
