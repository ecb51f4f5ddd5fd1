/** Says what JavaScript or TypeScript code holds, without running it. Comments and types count for nothing. */

import { readFileSync } from 'node:fs';
import type { CallExpression, Node, ObjectPattern } from '@babel/types';
import { isSum, nameOf, originsOf, parseProgram, textOf, walk } from './syntax_tree.ts';

/** Lines and columns count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

export interface Import extends Place {
  readonly path: string;
  /** Whether it is `require()` or `import()`, which may never be reached. */
  readonly isCall: boolean;
  /** The names that it binds. */
  readonly names: readonly string[];
}

/** A read of an environment variable. */
export interface Variable {
  readonly name: string;
  /** `env` stands for `process.env`, and for all else of that name. */
  readonly from: '__ENV' | 'env';
  /** The text or number after `||`, `??`, the colon of a condition, or the `=` of a pattern. */
  readonly fallback: string | undefined;
  /** The name under which the code keeps the value. */
  readonly alias: string | undefined;
}

/** Each list is in the order of the source. */
export interface Code {
  readonly imports: Import[];
  /** The name is `*` for `export * from`. */
  readonly exports: { readonly file: string; readonly name: string; readonly mayBeFunction: boolean }[];
  readonly variables: Variable[];
  /** The calls and tagged templates, by the last name of the function. `text` is the first argument. */
  readonly calls: { readonly name: string; readonly isMethod: boolean; readonly text: string | undefined }[];
  /** The strings, but for the paths of imports. `'http://' + host` is one text, `http://${host}`. */
  readonly texts: string[];
  /** The names of variables and properties, and the strings that could be one. */
  readonly names: string[];
  /** The words of the names, numbers, strings and regular expressions, in one list for each line. */
  readonly lines: string[][];
  /** The comparisons of a name with a number, such as `status < 500`. */
  readonly comparisons: string[];
  /** A file with one of these adds nothing to the other lists. */
  readonly syntaxErrors: (Place & { readonly message: string })[];
  /** The files that are nested too deeply to be read to their end, as generated code can be. */
  readonly unread: string[];
}

const VALUES = ['ObjectExpression', 'ArrayExpression', 'ClassDeclaration', 'ClassExpression'];
const FUNCTIONS = ['ArrowFunctionExpression', 'FunctionExpression'];

/** Returns the code of several files as one. */
export function joinCode(parts: readonly Code[]): Code {
  return {
    imports: parts.flatMap(({ imports }) => imports),
    exports: parts.flatMap(({ exports }) => exports),
    variables: parts.flatMap(({ variables }) => variables),
    calls: parts.flatMap(({ calls }) => calls),
    texts: parts.flatMap(({ texts }) => texts),
    names: parts.flatMap(({ names }) => names),
    lines: parts.flatMap(({ lines }) => lines),
    comparisons: parts.flatMap(({ comparisons }) => comparisons),
    syntaxErrors: parts.flatMap(({ syntaxErrors }) => syntaxErrors),
    unread: parts.flatMap(({ unread }) => unread),
  };
}

export function isTypeScript(file: string): boolean {
  return /\.[cm]?ts$/.test(file);
}

/** A command asks for the same files many times, and a search does so for each trial. */
const parsed = new Map<string, { readonly source: string; readonly code: Code }>();

/** Reads one file. A JSON file holds no code. */
export function readCode(file: string): Code {
  const source = file.endsWith('.json') ? '' : readFileSync(file, 'utf8');
  if (parsed.get(file)?.source !== source) parsed.set(file, { source, code: parseCode(source, file) });
  return parsed.get(file)!.code;
}

/** @param file its ending says whether the source is TypeScript */
function parseCode(source: string, file: string): Code {
  const reader = new Reader(file);
  try {
    walk(parseProgram(source, isTypeScript(file)), (node, parent) => reader.visit(node, parent));
  } catch (error) {
    if (isStackOverflow(error)) return { ...reader.code, unread: [file] };
    const { loc, message } = error as Error & { readonly loc?: Omit<Place, 'file'> };
    if (loc === undefined) throw error;
    const place = { file, line: loc.line, column: loc.column + 1 };
    reader.code.syntaxErrors.push({ ...place, message: message.replace(/\.? \(\d+:\d+\)$/, '') });
  }
  return reader.code;
}

function isStackOverflow(error: unknown): boolean {
  return (error as Error).name === 'RangeError';
}

class Reader {
  readonly code = joinCode([]);
  readonly #file: string;
  /** The walk meets these around a read of a variable, and so before it. */
  readonly #fallbacks = new Map<Node, string>();
  readonly #aliases = new Map<Node, string | undefined>();
  #line = 0;

  constructor(file: string) {
    this.#file = file;
  }

  /** Returns whether the node's children have to be visited, too. */
  visit(node: Node, parent: Node | undefined): boolean {
    if (this.#readImport(node)) return false;
    this.#readExport(node);
    this.#readVariable(node);
    this.#readWords(node, parent);
    if (node.type === 'CallExpression') this.#addCall(node.callee, node.arguments[0]);
    if (node.type === 'TaggedTemplateExpression') this.#addCall(node.tag, node.quasi);
    if (node.type === 'BinaryExpression' && node.right.type === 'NumericLiteral')
      this.code.comparisons.push(`${nameOf(node.left) ?? ''} ${node.operator} ${node.right.value}`);
    return true;
  }

  /** Returns whether the node is an import. */
  #readImport(node: Node): boolean {
    if (node.type === 'CallExpression') return this.#readImportCall(node);
    if (!('source' in node) || node.source?.type !== 'StringLiteral') return false;
    const names = node.type === 'ImportDeclaration' ? node.specifiers.map(({ local }) => local.name) : [];
    this.code.imports.push({ ...this.#placeOf(node.source), path: node.source.value, isCall: false, names });
    this.#readExport(node);
    return true;
  }

  #readImportCall({ callee, arguments: [argument] }: CallExpression): boolean {
    const isImport = callee.type === 'Import' || (callee.type === 'Identifier' && callee.name === 'require');
    const path = isImport && argument ? textOf(argument) : undefined;
    if (path === undefined || path.includes('${')) return false;
    this.code.imports.push({ ...this.#placeOf(argument!), path, isCall: true, names: [] });
    this.#addCall(callee, argument);
    return true;
  }

  #readExport(node: Node): void {
    const add = (name: string | undefined, mayBeFunction: boolean) =>
      name && this.code.exports.push({ file: this.#file, name, mayBeFunction });
    if (node.type === 'ExportAllDeclaration') add('*', true);
    if (node.type === 'ExportDefaultDeclaration') add('default', !VALUES.includes(node.declaration.type));
    if (node.type === 'AssignmentExpression' && 'object' in node.left && nameOf(node.left.object) === 'exports')
      add(nameOf(node.left), !VALUES.includes(node.right.type));
    if (node.type !== 'ExportNamedDeclaration') return;
    const { specifiers, declaration } = node;
    for (const { exported } of specifiers) add(nameOf(exported), true);
    if (declaration?.type === 'FunctionDeclaration') add(declaration.id?.name, true);
    if (declaration?.type === 'VariableDeclaration')
      for (const { id, init } of declaration.declarations) add(nameOf(id), FUNCTIONS.includes(init?.type ?? ''));
  }

  #readVariable(node: Node): void {
    if (node.type === 'LogicalExpression' && node.operator !== '&&') this.#noteFallback(node.left, node.right);
    if (node.type === 'ConditionalExpression') this.#noteFallback(node.consequent, node.alternate);
    if (node.type === 'VariableDeclarator' && node.init) this.#noteAssignment(node.id, node.init);
    if (node.type === 'AssignmentExpression' || node.type === 'AssignmentPattern')
      this.#noteAssignment(node.left, node.right);
    if (node.type === 'MemberExpression' || node.type === 'OptionalMemberExpression')
      this.#addVariable(node.object, nameOf(node), this.#fallbacks.get(node), this.#aliases.get(node));
  }

  #noteFallback(value: Node, otherwise: Node): void {
    const fallback = constantOf(otherwise);
    if (fallback) for (const origin of originsOf(value)) this.#fallbacks.set(origin, fallback);
  }

  #noteAssignment(target: Node, value: Node): void {
    if (target.type === 'ObjectPattern') this.#readPattern(target, value);
    else for (const origin of originsOf(value)) this.#aliases.set(origin, nameOf(target));
  }

  #readPattern({ properties }: ObjectPattern, object: Node): void {
    for (const property of properties) {
      if (property.type !== 'ObjectProperty' || property.computed) continue;
      const { key, value } = property;
      if (value.type !== 'AssignmentPattern') this.#addVariable(object, nameOf(key), undefined, nameOf(value));
      else this.#addVariable(object, nameOf(key), constantOf(value.right), nameOf(value.left));
    }
  }

  #addVariable(object: Node, name: string | undefined, fallback: string | undefined, alias: string | undefined): void {
    const from = object.type.startsWith('TS') ? nameOf(originsOf(object)[0] ?? object) : nameOf(object);
    if (name !== undefined && (from === '__ENV' || from === 'env'))
      this.code.variables.push({ name, from, fallback, alias });
  }

  #readWords(node: Node, parent: Node | undefined): void {
    const { texts, names, lines } = this.code;
    const isPart = isSum(parent) || parent?.type === 'TemplateLiteral';
    const text = isPart ? undefined : textOf(node);
    if (text !== undefined) texts.push(text);
    if (node.type === 'Identifier') names.push(node.name);
    if (node.type === 'StringLiteral' && /^\w+$/.test(node.value)) names.push(node.value);
    const words = writtenIn(node)?.match(/\w+/g);
    if (!words) return;
    if (node.loc!.start.line !== this.#line) lines.push([]);
    this.#line = node.loc!.start.line;
    for (const word of words) lines.at(-1)!.push(word);
  }

  #addCall(callee: Node, argument: Node | undefined): void {
    const name = nameOf(callee);
    if (name) this.code.calls.push({ name, isMethod: 'object' in callee, text: argument && textOf(argument) });
  }

  /** Returns the place of a string's first character. */
  #placeOf({ loc }: Node): Place {
    return { file: this.#file, line: loc!.start.line, column: loc!.start.column + 2 };
  }
}

function writtenIn(node: Node): string | undefined {
  if (node.type === 'TemplateElement') return node.value.raw;
  if (node.type === 'RegExpLiteral') return node.pattern;
  if (node.type === 'NumericLiteral' || node.type === 'StringLiteral') return String(node.value);
  return node.type === 'Identifier' ? node.name : undefined;
}

function constantOf(node: Node): string | undefined {
  return node.type === 'NumericLiteral' ? String(node.value) : textOf(node);
}
