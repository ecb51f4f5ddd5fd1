/**
 * The limits of YAML files that users give, and a parser that keeps to them. They are far above what people write, and low enough that a
 * file within them is read in seconds and in less than 2 GB. `docs/guides/inputs.md` states them.
 */

import {
  type Alias,
  Composer,
  CST,
  type Document,
  type DocumentOptions,
  isAlias,
  isCollection,
  isNode,
  isPair,
  isScalar,
  Lexer,
  LineCounter,
  type Node,
  type ParseOptions,
  Parser,
  type SchemaOptions,
} from 'yaml';
import { GamedayError } from '../model/error.ts';

export interface YamlLimits {
  /** Of the file. */
  readonly bytes: number;
  /** Names, scalars, lists and mappings, each alias counted as what it stands for. */
  readonly values: number;
  /** Of one list. */
  readonly entries: number;
}

const MIB = 2 ** 20;

export const YAML_LIMITS = {
  /** Scenarios and price files. */
  scenario: { bytes: MIB, values: 50_000, entries: 2000 },
  /** Rule files and configurations of Alertmanager. */
  rules: { bytes: 4 * MIB, values: 400_000, entries: 100_000 },
  /** The rules in a run directory. They are longer than their source, or were accepted by an earlier version. */
  stored: { bytes: Number.POSITIVE_INFINITY, values: Number.POSITIVE_INFINITY, entries: Number.POSITIVE_INFINITY },
} as const satisfies Record<string, YamlLimits>;

/** Lists and mappings inside each other. */
const LEVELS_MAX = 64;
/** Of one mapping: the parser compares each name with all before it. */
const FIELDS_MAX = 5000;
/** Aliases may make the texts of a file so many times as long as the file may be. */
const GROWTH_MAX = 2;
const DOCUMENTS_MAX = 10_000;
/** Punctuation costs memory, too. A file as people write it has at most one mark for each value. */
const MARKS_PER_VALUE = 1.5;
const NO_MARKS = new Set<string | null>([
  'scalar',
  'single-quoted-scalar',
  'double-quoted-scalar',
  'space',
  'newline',
  'comment',
  null,
]);

export interface ParsedYaml {
  readonly documents: readonly Document.Parsed[];
  readonly lines: LineCounter;
  /** What each alias stands for. The parser's own `resolve` walks the whole document for each. */
  readonly aliases: ReadonlyMap<Alias, Node>;
}

/** Mistakes of syntax are in the documents' `errors`. @throws INPUT_TOO_LARGE */
export function parseYaml(
  text: string,
  limits: YamlLimits,
  options: ParseOptions & DocumentOptions & SchemaOptions,
): ParsedYaml {
  const lines = new LineCounter();
  const refuse: Refuse = (offset, message) => {
    throw new GamedayError('INPUT_TOO_LARGE', message, { line: Math.max(lines.linePos(offset).line, 1) });
  };
  const documents = [...new Composer(options).compose(tokensOf(text, lines, limits, refuse))];
  const expansion = new Expansion(limits, refuse);
  for (const document of documents) expansion.add(document);
  return { documents, lines, aliases: expansion.aliases };
}

type Refuse = (offset: number, message: string) => never;

const TOO_DEEP = `lists and mappings are nested more than ${LEVELS_MAX} levels deep, which is the limit`;

function tooMany({ values }: YamlLimits): string {
  return `the file has more than ${values} values, which is the limit: split it`;
}

/** The parser's own loop, with a look at what it holds after each token: later stages recurse, and would overflow the stack. */
function* tokensOf(text: string, lines: LineCounter, limits: YamlLimits, refuse: Refuse): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  let marks = 0;
  let documents = 0;
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    const type = CST.tokenType(lexeme);
    if (!NO_MARKS.has(type)) marks += 1;
    if (type === 'doc-start' || type === 'doc-end') documents += 1;
    if (marks > limits.values * MARKS_PER_VALUE) refuse(parser.offset, tooMany(limits));
    if (documents > DOCUMENTS_MAX)
      refuse(parser.offset, `the file has more than ${DOCUMENTS_MAX} documents, which is the limit`);
    // The stack also holds the document and a scalar.
    if (parser.stack.length > LEVELS_MAX + 2) refuse(parser.offset, TOO_DEEP);
    const open = parser.stack.findLast(CST.isCollection);
    if (open === undefined) continue;
    // The last item may be an empty one that the parser has opened.
    const items = open.items.length - 1;
    if (isMapping(open) && items > FIELDS_MAX)
      refuse(open.offset, `a mapping has more than ${FIELDS_MAX} fields, which is the limit`);
    if (items > limits.entries)
      refuse(open.offset, `a list has more than ${limits.entries} entries, which is the limit`);
  }
  yield* parser.end();
}

function isMapping(token: CST.Token): boolean {
  return token.type === 'block-map' || (token.type === 'flow-collection' && token.start.source === '{');
}

interface Extent {
  readonly values: number;
  readonly characters: number;
  readonly levels: number;
}

/** Measures documents as they are with each alias written out, without writing any out. */
class Expansion {
  readonly aliases = new Map<Alias, Node>();
  readonly #limits: YamlLimits;
  readonly #refuse: Refuse;
  readonly #anchors = new Map<string, Node>();
  /** Of the nodes with an anchor, once they have ended. */
  readonly #extents = new Map<Node, Extent>();
  #values = 0;
  #characters = 0;

  constructor(limits: YamlLimits, refuse: Refuse) {
    this.#limits = limits;
    this.#refuse = refuse;
  }

  add({ contents }: Document): void {
    this.#anchors.clear();
    this.#visit(contents, 0);
  }

  /** @param above the levels around it @returns the levels in it */
  #visit(node: unknown, above: number): number {
    if (isPair(node)) return Math.max(this.#visit(node.key, above), this.#visit(node.value, above));
    if (isAlias(node)) return this.#follow(node, above);
    if (!isNode(node)) return 0;
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
    const before = { values: this.#values, characters: this.#characters };
    const characters = isScalar(node) ? (node.source?.length ?? 0) : 0;
    let levels = isCollection(node) ? 1 : 0;
    this.#count(node, { values: 1, characters, levels }, above);
    for (const item of isCollection(node) ? node.items : [])
      levels = Math.max(levels, 1 + this.#visit(item, above + 1));
    if (node.anchor !== undefined) {
      const values = this.#values - before.values;
      this.#extents.set(node, { values, characters: this.#characters - before.characters, levels });
    }
    return levels;
  }

  /** An alias without an anchor is for the reader of the document to report. */
  #follow(alias: Alias, above: number): number {
    const node = this.#anchors.get(alias.source);
    if (node === undefined) return 0;
    const extent = this.#extents.get(node);
    if (extent === undefined)
      this.#refuse(alias.range?.[0] ?? 0, `*${alias.source} is inside what it stands for, so it never ends`);
    this.aliases.set(alias, node);
    this.#count(alias, extent, above);
    return extent.levels;
  }

  #count(node: Node, { values, characters, levels }: Extent, above: number): void {
    this.#values += values;
    this.#characters += characters;
    const offset = node.range?.[0] ?? 0;
    const expanded = this.aliases.size > 0 ? 'with its aliases written out, ' : '';
    const bytesMax = this.#limits.bytes * GROWTH_MAX;
    if (above + levels > LEVELS_MAX) this.#refuse(offset, expanded + TOO_DEEP);
    if (this.#values > this.#limits.values) this.#refuse(offset, expanded + tooMany(this.#limits));
    if (this.#characters > bytesMax)
      this.#refuse(offset, `${expanded}the file is larger than ${sizeText(bytesMax)}, which is the limit: split it`);
  }
}

export function sizeText(bytes: number): string {
  return `${bytes / MIB} MiB`;
}
