/**
 * Finds the commands and queries of a runbook. Only a code block whose author marked it with `drill` is run: other blocks
 * may be meant for production. docs/reference/alerts.md describes the format.
 */
import { marked, type Tokens } from 'marked';
import { parseExpectations, type ValueExpectation } from './expectations.ts';

export interface Command {
  readonly text: string;
  /** Lines that its output must have. */
  readonly shows: readonly string[];
}

export interface Query {
  readonly text: string;
  /** The list is empty if any result will do. */
  readonly shows: readonly ValueExpectation[];
}

export interface Steps {
  readonly commands: Command[];
  readonly queries: Query[];
  /** The commands and queries of the blocks without the mark. */
  readonly unmarked: string[];
  /** Lines of marked blocks that cannot be run as they are written. */
  readonly mistakes: { readonly text: string; readonly reason: string }[];
}

const MARK = 'drill';
const SHELLS = new Set(['bash', 'sh', 'shell', 'zsh']);
const SESSIONS = new Set(['console', 'shell-session']);
const PROMPT = '$ ';
const SHOWS = /\s+# the drill shows (.*)$/;
/** Matches a comment that is meant as an expectation. If it were mistyped and ignored, it would check nothing. */
const LIKE_SHOWS = /#\s*(the\s+)?drill\s+show/i;
/** Matches an attribute of a block, such as `title="Ask the node"` or `{1,3}`. */
const ATTRIBUTE = /\S+=("[^"]*"|'[^']*'|\S*)|"[^"]*"|\{[^}]*\}/g;
const FENCE = /^\s*(```|~~~)/m;

export function parseSteps(markdown: string): Steps {
  const steps: Steps = { commands: [], queries: [], unmarked: [], mistakes: [] };
  for (const { lang = '', text, raw } of codeBlocks(markdown)) {
    const [language = '', mark] = lang.replaceAll(ATTRIBUTE, '').trim().split(/\s+/);
    // Without its closing fence, a block takes in what follows it, which may be meant for production.
    const isOpen = FENCE.test(text) || !FENCE.test(raw.trimEnd().split('\n').at(-1)!);
    if (mark !== MARK) steps.unmarked.push(...unmarkedIn(language, text));
    else if (isOpen) steps.mistakes.push({ text: lang, reason: 'the block has no closing fence' });
    else if (language === 'console') addCommands(steps, text);
    else if (language === 'promql') addQueries(steps, text);
    else steps.mistakes.push({ text: lang, reason: 'only `console drill` and `promql drill` can be run' });
  }
  return steps;
}

function codeBlocks(markdown: string): Tokens.Code[] {
  const blocks: Tokens.Code[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'code') blocks.push(token as Tokens.Code);
  });
  return blocks;
}

function unmarkedIn(language: string, block: string): string[] {
  if (SESSIONS.has(language))
    return logicalLines(block).flatMap((line) => (line.startsWith(PROMPT) ? line.slice(PROMPT.length) : []));
  const isCode = SHELLS.has(language) || language === 'promql';
  return isCode ? logicalLines(block).filter((line) => !line.startsWith('#')) : [];
}

/** Returns the lines that are not empty. A command that ends with `\` or `|` includes the next line. */
function logicalLines(block: string): string[] {
  const lines: string[] = [];
  for (const line of block.split('\n')) {
    const last = lines.at(-1) ?? '';
    const goesOn = last.endsWith('\\') || (last.startsWith(PROMPT) && last.endsWith('|'));
    if (goesOn) lines[lines.length - 1] = `${last}\n${line.trimEnd()}`;
    else if (line.trim() !== '') lines.push(line.trim());
  }
  return lines;
}

function addCommands(steps: Steps, block: string): void {
  let shows: string[] | undefined;
  for (const line of logicalLines(block)) {
    if (line.startsWith(PROMPT)) {
      shows = [];
      steps.commands.push({ text: line.slice(PROMPT.length), shows });
    } else if (shows !== undefined) shows.push(line);
    else steps.mistakes.push({ text: line, reason: `a command must begin with \`${PROMPT}\`` });
  }
}

function addQueries(steps: Steps, block: string): void {
  for (const line of logicalLines(block)) {
    if (line.startsWith('#') && !LIKE_SHOWS.test(line)) continue;
    const comment = SHOWS.exec(line)?.[1];
    const withoutComment = LIKE_SHOWS.test(line) ? undefined : [];
    const shows = comment === undefined ? withoutComment : parseExpectations(comment);
    if (shows !== undefined) steps.queries.push({ text: line.replace(SHOWS, ''), shows });
    else
      steps.mistakes.push({
        text: line,
        reason: 'after the query and `# the drill shows`, expected a value such as `1`, `only > 0` or `{node="2"} 0`',
      });
  }
}
