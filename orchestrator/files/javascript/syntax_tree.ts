/** Parses JavaScript and TypeScript, and reads values from the nodes of the tree. */

import { createRequire } from 'node:module';
import type { ParserPlugin } from '@babel/parser';
import type { Node, Program } from '@babel/types';

/** The fields of a node that hold types, which do not run. */
const TYPE_FIELDS = new Set([
  'typeAnnotation',
  'typeParameters',
  'typeArguments',
  'superTypeArguments',
  'returnType',
  'implements',
]);
const CONVERSIONS = ['Number', 'String', 'parseInt', 'parseFloat'];

/** Loads the parser on first use. Throws a SyntaxError with `loc`, but leaves lesser mistakes to the program that runs the code. */
export function parseProgram(source: string, isTypeScript: boolean): Program {
  const { parse }: typeof import('@babel/parser') = createRequire(import.meta.url)('@babel/parser');
  const plugins: ParserPlugin[] = ['decorators', 'decoratorAutoAccessors'];
  if (isTypeScript) plugins.push('typescript');
  // `import()` is then a call, as `require()` is.
  const options = { errorRecovery: true, attachComment: false, createImportExpressions: false };
  return parse(source, { sourceType: 'module', plugins, ...options }).program;
}

/** Calls `visit` for each node that is no type, in the order of the source. It skips the children where `visit` returns false. */
export function walk(node: Node, visit: (node: Node, parent?: Node) => boolean, parent?: Node): void {
  if (isType(node) || !visit(node, parent)) return;
  for (const [field, value] of Object.entries(node)) {
    if (typeof value !== 'object' || TYPE_FIELDS.has(field)) continue;
    for (const child of Array.isArray(value) ? value : [value]) if (child?.type) walk(child, visit, node);
  }
}

function isType(node: Node): boolean {
  if (node.type === 'TSInterfaceDeclaration' || node.type === 'TSTypeAliasDeclaration') return true;
  if (node.type === 'ExportNamedDeclaration' && node.specifiers.length > 0 && node.specifiers.every(isType))
    return true;
  return ('importKind' in node && node.importKind === 'type') || ('exportKind' in node && node.exportKind === 'type');
}

/** Returns the name of a variable or of a key, or the last name of `a.b` and `a['b']`. */
export function nameOf(node: Node): string | undefined {
  if (node.type === 'Identifier') return node.name;
  if (node.type === 'StringLiteral') return node.value;
  if (node.type !== 'MemberExpression' && node.type !== 'OptionalMemberExpression') return undefined;
  return node.computed && node.property.type !== 'StringLiteral' ? undefined : nameOf(node.property);
}

/** Returns the expressions whose value this one may have: `a`, `b` and `c` for `Number(a) || b.trim() || (c as string)`. */
export function originsOf(node: Node): Node[] {
  if (node.type === 'LogicalExpression') return [...originsOf(node.left), ...originsOf(node.right)];
  if (node.type === 'TSAsExpression' || node.type === 'TSNonNullExpression' || node.type === 'TSSatisfiesExpression')
    return originsOf(node.expression);
  if (node.type !== 'CallExpression' && node.type !== 'OptionalCallExpression') return [node];
  const { callee } = node;
  if (CONVERSIONS.includes(nameOf(callee) ?? '')) return node.arguments.slice(0, 1).flatMap(originsOf);
  return 'property' in callee && 'object' in callee ? originsOf(callee.object) : [node];
}

/** Returns the text of a string, a template or a sum of strings. A part that is computed appears as `${name}`, or as `${}`. */
export function textOf(node: Node): string | undefined {
  const hole = (part: Node) => `\${${nameOf(originsOf(part)[0] ?? part) ?? ''}}`;
  if (node.type === 'StringLiteral') return node.value;
  if (node.type === 'TemplateLiteral') {
    const parts = node.expressions.map((part) => textOf(part) ?? hole(part));
    return node.quasis.map(({ value }, index) => (value.cooked ?? value.raw) + (parts[index] ?? '')).join('');
  }
  if (!isSum(node)) return undefined;
  const [left, right] = [textOf(node.left), textOf(node.right)];
  return (left ?? right) === undefined ? undefined : (left ?? hole(node.left)) + (right ?? hole(node.right));
}

export function isSum(node: Node | undefined): node is Node & { type: 'BinaryExpression' } {
  return node?.type === 'BinaryExpression' && node.operator === '+';
}
