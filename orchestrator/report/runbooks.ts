/** Embeds runbooks in the report, with the pages to which they link, since its reader may not have the repository at hand. */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { Lexer, Marked, type Tokens } from 'marked';
import { escapeMarkup, type Markup, trusted } from '../../basics/markup.ts';
import { printable, withoutColors } from '../../basics/printable.ts';
import { decoded, isPage, isRelative, type RelativeLink, withLinkTargets } from '../inputs/pages.ts';
import { PROJECT_ROOT } from '../inputs/project.ts';
import type { RunRecord } from '../model/record.ts';
import { runbookFor } from '../model/runbook_text.ts';

/** The prefix of a `data:` link that contains its page. */
const EMBEDDED = 'data:text/markdown;base64,';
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

/**
 * Renders a runbook for the report. The pages that its links hold follow it, folded. Other relative links become text,
 * since they would break when the report is moved.
 */
export function renderRunbook(markdown: string): Markup {
  const pages = new Map<string, string>();
  const targetOf = (href: string, title: string) => {
    if (!href.startsWith(EMBEDDED)) return undefined;
    const id = `page-${createHash('sha256').update(markdown).update(href).digest('hex').slice(0, 12)}`;
    const page = Buffer.from(href.slice(EMBEDDED.length), 'base64').toString();
    const body = rendered(page);
    pages.set(id, `<details><summary>${title}</summary><div id="${id}">${body}</div></details>`);
    return `#${id}`;
  };
  // Drop the first heading: the page already shows the alert's name.
  const body = rendered(markdown.replace(/^\s*# .*\r?\n/, ''), targetOf);
  return trusted([body, ...pages.values()].join(''));
}

/**
 * Renders Markdown as HTML. Embedded HTML stays text, and images are left out.
 * @param targetOf where a link leads that is no web link; undefined makes it text. `title` is HTML.
 */
function rendered(markdown: string, targetOf?: (href: string, title: string) => string | undefined): string {
  const parser = new Marked({
    async: false,
    // HTML is not even recognised: after a tag such as <kbd>, marked would copy the text that follows unescaped.
    tokenizer: { html: () => undefined, tag: () => undefined },
    renderer: {
      image: ({ text }) => escapeMarkup(text),
      heading({ tokens, depth }) {
        // The report's own headings end at level 3.
        const level = Math.min(6, depth + 3);
        return `<h${level}>${this.parser.parseInline(tokens)}</h${level}>`;
      },
      link({ href, tokens }) {
        const title = this.parser.parseInline(tokens);
        if (/^https?:\/\//.test(href)) return `<a href="${escapeMarkup(href)}" rel="noreferrer">${title}</a>`;
        const target = targetOf?.(href, title);
        if (target !== undefined) return `<a href="${escapeMarkup(target)}">${title}</a>`;
        return isRelative(href) ? `${title} (<code>${escapeMarkup(href)}</code>)` : title;
      },
    },
  });
  return parser.parse(printable(withoutColors(markdown))) as string;
}
