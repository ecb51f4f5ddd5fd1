/**
 * The limits on users' YAML files, and a parser that enforces them. They are far above the size of real files, and low
 * enough that a file is read in seconds and in less than 2 GB. `docs/reference/inputs.md` lists them.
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
  /** The size of the file. */
  readonly bytes: number;
  /** The number of keys, scalars, lists and mappings, with aliases expanded. */
  readonly values: number;
  /** The number of entries in one list. */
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

/** The deepest nesting of lists and mappings. */
const LEVELS_MAX = 64;
/** The most fields in one mapping. The parser compares each key with all earlier ones. */
const FIELDS_MAX = 5000;
/** With aliases expanded, the strings of a file may total this multiple of its size limit. */
const GROWTH_MAX = 2;
const DOCUMENTS_MAX = 10_000;
/** Punctuation tokens cost memory too. A normal file has at most one for each value. */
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
  /** The target of each alias. The parser's own `resolve` walks the whole document every time. */
  readonly aliases: ReadonlyMap<Alias, Node>;
}

/** Parses YAML within the limits. Syntax errors are in the documents' `errors`. Throws INPUT_TOO_LARGE. */
export function parseYaml(
  text: string,
  limits: YamlLimits,
  options: ParseOptions & DocumentOptions & SchemaOptions,
): ParsedYaml {
  const lines = new LineCounter();
  const refuse: Refuse = (offset, message) => {
    throw new GamedayError('INPUT_TOO_LARGE', message, { line: Math.max(lines.linePos(offset).line, 1) });
  };
  const documents = [...new Composer(options).compose(tokensWithinLimits(text, lines, limits, refuse))];
  const expansion = new Expansion(limits, refuse);
  for (const document of documents) expansion.add(document);
  return { documents, lines, aliases: expansion.aliases };
}

type Refuse = (offset: number, message: string) => never;

const TOO_DEEP = `lists and mappings are nested more than ${LEVELS_MAX} levels deep, which is the limit`;

function tooMany({ values }: YamlLimits): string {
  return `the file has more than ${values} values, which is the limit: split it`;
}

/**
 * Runs the parser token by token and checks the limits after each, since later stages recurse and would overflow the
 * stack.
 */
function* tokensWithinLimits(
  text: string,
  lines: LineCounter,
  limits: YamlLimits,
  refuse: Refuse,
): Generator<CST.Token> {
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

/** Measures the size of documents with their aliases expanded, without expanding them. */
class Expansion {
  readonly aliases = new Map<Alias, Node>();
  readonly #limits: YamlLimits;
  readonly #refuse: Refuse;
  readonly #anchors = new Map<string, Node>();
  /** The size of each anchored node that has been visited completely. */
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

  /** Counts a node and returns its depth. `above` is the number of levels around it. */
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

  /** Counts an alias as its target. An alias without an anchor is left for the document's reader to report. */
  #follow(alias: Alias, above: number): number {
    const node = this.#anchors.get(alias.source);
    if (node === undefined) return 0;
    const extent = this.#extents.get(node);
    if (extent === undefined)
      this.#refuse(alias.range?.[0] ?? 0, `*${alias.source} refers to a value that contains it, so it expands forever`);
    this.aliases.set(alias, node);
    this.#count(alias, extent, above);
    return extent.levels;
  }

  #count(node: Node, { values, characters, levels }: Extent, above: number): void {
    this.#values += values;
    this.#characters += characters;
    const offset = node.range?.[0] ?? 0;
    const expanded = this.aliases.size > 0 ? 'with its aliases expanded, ' : '';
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
