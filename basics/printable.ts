/** Makes text from files, nodes and other programs safe to show: it cannot command a terminal or reorder a line. */

/** Matches control characters other than tab and newline, and the characters that embed, override or isolate a direction of writing. */
const CONTROL = /[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/gu;

/** The sequences with which programs decorate a log: colours, erasing to the end of the line, and `tput sgr0`. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they start with ESC
const DECORATION = /\u001b\[[\d;:]*[mK]|\u001b\(B/g;

/** The commands that GitHub Actions takes from a job's output. Other text, such as k6's `::setup::login`, is none. */
const COMMAND =
  '(?:error|warning|notice|debug|(?:end)?group|echo|stop-commands|save-state|(?:add|remove|set|internal)-[a-z-]+)';
/** Matches the colon that begins `::error::` at the start of a line, and the bracket of the older `##[error]` anywhere in it. */
const COMMAND_SIGN = new RegExp(`:(?=:${COMMAND}[ :])(?<=^\\s*:)|(?<=##)\\[(?=${COMMAND}[ \\]])`, 'gim');

/**
 * Writes control characters as `\u001b`. A string in JSON or in double-quoted YAML keeps its value.
 * A Windows line ending becomes a newline.
 */
export function printable(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(CONTROL, escaped);
}

/** Escapes one character of each command to GitHub Actions, as `printable` does, so that it stays text in a job's log. */
export function withoutWorkflowCommands(text: string): string {
  return text.replace(COMMAND_SIGN, escaped);
}

/** Whether a terminal's stream would escape a part of the text. YAML must then have it in double quotes. */
export function isEscapedInOutput(text: string): boolean {
  return withoutWorkflowCommands(printable(text)) !== text;
}

export function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Like `printable`, for a cell or a title: tabs and line breaks become spaces. */
export function printableLine(text: string): string {
  return printable(text).replace(/[\t\n]/g, ' ');
}

/** Removes the colours from another program's output. */
export function withoutColors(log: string): string {
  return log.replace(DECORATION, '');
}
