/** Parses hand-written YAML, and describes its syntax errors in plain words. */
import { type Document, isScalar, type LineCounter, type YAMLError } from 'yaml';
import { readText } from '../../files/read_text.ts';
import { type ParsedYaml, parseYaml, YAML_LIMITS } from '../../files/yaml_limits.ts';

export interface SyntaxProblem {
  readonly offset: number;
  readonly message: string;
  /** Whether the rest of the file can still be read. */
  readonly isHarmless: boolean;
}

export interface YamlText {
  readonly document: Document.Parsed | undefined;
  readonly lines: LineCounter;
  readonly aliases: ParsedYaml['aliases'];
  readonly problems: readonly SyntaxProblem[];
}

/** Turns off the alias limit of `toJS`, since `parseYamlText` has already limited their expansion. */
export const ALL_ALIASES = { maxAliasCount: -1 } as const;

/** Returns the text of a scenario or a price file. Throws what `readText` throws. */
export function readYamlText(path: string): string {
  return readText(path, YAML_LIMITS.scenario.bytes);
}

/**
 * Parses the text. Offsets refer to the text as it was given.
 * @throws INPUT_TOO_LARGE
 */
export function parseYamlText(text: string): YamlText {
  const plain = normalized(text);
  const { documents, lines, aliases } = parseYaml(plain, YAML_LIMITS.scenario, { uniqueKeys: true, merge: true });
  const isEmpty = ({ contents, errors }: Document.Parsed) =>
    errors.length === 0 && (contents === null || (isScalar(contents) && contents.value === null));
  const [document, second] = documents.filter((each) => !isEmpty(each));
  const problems = document === undefined ? [] : syntaxProblems(document, plain);
  if (second !== undefined)
    problems.push({
      offset: second.range[0],
      message: 'a second document begins here: put each scenario in its own file',
      isHarmless: true,
    });
  return { document, lines, aliases, problems };
}

/** Normalizes pasted text: unusual spaces and line ends, tabs as indentation, and Markdown fences, which become comments. */
function normalized(text: string): string {
  const plain = text
    .replace(/\r(?!\n)/g, '\n')
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g, ' ')
    .replace(/^`(?=``)/gm, '#');
  const level = /^ +(?=\S)/m.exec(plain)?.[0] ?? ' ';
  return plain.replace(/^[ \t]*\t/gm, (indentation) => indentation.replaceAll('\t', level));
}

const MESSAGES: Readonly<Partial<Record<YAMLError['code'], string>>> = {
  BLOCK_AS_IMPLICIT_KEY: 'there is a second colon in this line: put text with a colon into quotes',
  MULTILINE_IMPLICIT_KEY: 'expected `name: value`, with a space after the colon',
};

/** Returns the harmless syntax errors, and the first serious one. Later errors are usually its consequences. */
export function syntaxProblems({ errors }: Document.Parsed, text: string): SyntaxProblem[] {
  const isHarmless = ({ code }: YAMLError) => code === 'DUPLICATE_KEY';
  const first = errors.find((error) => !isHarmless(error));
  return errors
    .filter((error) => isHarmless(error) || error === first)
    .map((error) => ({ offset: error.pos[0], message: syntaxMessage(error, text), isHarmless: isHarmless(error) }));
}

/** Describes a syntax error in one sentence. */
function syntaxMessage({ code, message, pos: [offset] }: YAMLError, text: string): string {
  if (code === 'DUPLICATE_KEY') return 'this field appears twice: remove one of them';
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1).split('\n', 1)[0]!;
  if (/^ *\t/.test(line)) return 'this line is indented with a tab: use spaces';
  if (line.includes('\u00a0')) return 'this line has a no-break space: replace it with a normal space';
  if (/^\s*\{\{/.test(line)) return 'this line is a template: render it first, for example with `helm template`';
  if (/: +(?:\{[^}]*\}|\[[^\]]*\]|"[^"]*"|'[^']*') *[^ #,}\]]/.test(line))
    return 'this text continues after its closing brace or quote: put all of it in quotes';
  const known = message.startsWith('Implicit') ? MESSAGES.MULTILINE_IMPLICIT_KEY : MESSAGES[code];
  return known ?? message.split(/ at line \d+|\n/)[0]!;
}
