/** Adapts the pages of the repository to the package, which has neither sources nor tests. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { marked } from 'marked';
import { relativeLinksOf } from '../../orchestrator/inputs/pages.ts';

/** `gameday init` writes them into a user's folder, with other links. */
export const TEMPLATES = 'orchestrator/init/templates';

export const CLONE_NOTE =
  "> Commands on this page that run Gameday's npm scripts or benchmarks, or name a file of its repository, need a clone of Gameday.";

const CLONE_COMMAND =
  /\bnpm (?:test|run (?:node|check|test:))|\bgameday bench\b|\bnpx (?:bombarder|\w+_node|graph_relay)\b|\s(?:\.\/)?(?:bin|ci|deploy|dev|docs|examples|tests)\/|docker-compose\.scale-test/m;

/** Whether the page shows a command that only a clone can run. */
function needsClone(markdown: string): boolean {
  let isFound = false;
  marked.walkTokens(marked.lexer(markdown), (token) => {
    const isShell = token.type === 'code' && /^(?:bash|sh|console)\b/.test(token.lang ?? '');
    if (isShell || token.type === 'codespan') isFound ||= CLONE_COMMAND.test(token.text);
  });
  return isFound;
}

/** Rewrites the pages below `folder` in place. */
export function adaptManual(folder: string): void {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  for (const path of paths.filter((each) => each.endsWith('.md') && !each.startsWith(TEMPLATES))) {
    const file = join(folder, path);
    const text = withoutDeadLinks(readFileSync(file, 'utf8'), dirname(file));
    writeFileSync(file, needsClone(text) ? text.replace(/^# .*\n/m, `$&\n${CLONE_NOTE}\n`) : text);
  }
}

/** Of a link to a file that the package lacks, the text is left. */
function withoutDeadLinks(markdown: string, folder: string): string {
  const dead = relativeLinksOf(markdown).filter(({ path }) => !existsSync(join(folder, path)));
  return markdown.replaceAll(/\[([^[\]]*)\]\(([^\s)]+)\)/g, (link, text: string, href: string) =>
    dead.some((each) => each.href === href) ? text : link,
  );
}
