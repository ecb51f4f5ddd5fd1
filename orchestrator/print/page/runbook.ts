/** Renders a runbook, which is Markdown that a user wrote. */
import { createHash } from 'node:crypto';
import { Marked } from 'marked';
import { escapeMarkup, type Markup, trusted } from '../../../basics/markup.ts';
import { printable, withoutColors } from '../../../basics/printable.ts';
import { isRelative } from '../../../basics/relative_link.ts';

/** The prefix of a `data:` link that contains its page. */
export const EMBEDDED = 'data:text/markdown;base64,';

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
