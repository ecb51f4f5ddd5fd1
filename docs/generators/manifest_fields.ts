/**
 * Lists the fields of a manifest. The validator's schema gives their names and their order. The compiler gives their types
 * and doc comments, so these are the ones that an editor shows for `System`.
 */
import { join } from 'node:path';
// This is the compiler that the schema generator runs. The project's own compiler has no stable API.
import { ts } from 'ts-json-schema-generator';
import type { Schema } from '../../basics/schema/builders.ts';
import { MANIFEST_SHAPE } from '../../orchestrator/inputs/manifest/schema.ts';

export interface Field {
  /** Such as `metrics.path`. */
  readonly path: string;
  /** Markdown. */
  readonly type: string;
  readonly isRequired: boolean;
  /** The doc comment without its tags, or '' if there is none. */
  readonly comment: string;
  /** The text of the tag `@defaultValue`. `@default` would be copied into the JSON Schema of runs. */
  readonly default: string | undefined;
  /** The text of the tag `@see`: a page, as a path from the project's root. */
  readonly see: string | undefined;
}

/** A union of more strings than this is shown as `string`. */
const CHOICES_MAX = 3;

/** Returns each field, followed by the fields inside it. This takes a second or two. */
export function manifestFields(): Field[] {
  const entry = join(import.meta.dirname, '../../api/system.ts');
  const program = ts.createProgram([entry], {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.es2022.d.ts'],
    types: [],
  });
  const checker = program.getTypeChecker();
  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)!)!);
  const system = checker.getAliasedSymbol(exported.find(({ name }) => name === 'System')!);
  return fieldsOf(checker, checker.getDeclaredTypeOfSymbol(system), MANIFEST_SHAPE, '');
}

function fieldsOf(checker: ts.TypeChecker, owner: ts.Type, schema: Schema, prefix: string): Field[] {
  return Object.entries(shapeOf(schema)).flatMap(([name, inner]) => {
    const symbol = propertyOf(checker, owner, name);
    if (symbol === undefined) throw new Error(`the type System has no field ${prefix}${name}`);
    const type = checker.getTypeOfSymbol(symbol);
    const tag = (wanted: string) => {
      const found = symbol.getJsDocTags(checker).find((each) => each.name === wanted);
      return found && ts.displayPartsToString(found.text).trim();
    };
    const inside = fieldsOf(checker, type, inner, `${prefix}${name}.`);
    // An object whose fields have no comments is described by its type, as in `{ default, min, max }`.
    const isInline = inside.length > 0 && inside.every(({ comment }) => comment === '');
    const names = Object.entries(shapeOf(inner)).map(([key, each]) => (each.isOptional ? `${key}?` : key));
    const field = {
      path: `${prefix}${name}`,
      type: typeText(checker, type, isInline ? `\`{ ${names.join(', ')} }\`` : 'object'),
      isRequired: !inner.isOptional,
      comment: ts.displayPartsToString(symbol.getDocumentationComment(checker)),
      default: tag('defaultValue'),
      // Without its backticks, the compiler would take the start of the path for a symbol.
      see: tag('see')?.replaceAll('`', ''),
    };
    return isInline ? [field] : [field, ...inside];
  });
}

/** Returns the fields of an object, also if it is optional, an alternative or an item of a list. */
function shapeOf(schema: Schema): Readonly<Record<string, Schema>> {
  const inner = schema.else ?? schema.items;
  return inner === undefined ? (schema.properties ?? {}) : shapeOf(inner);
}

/** Finds a field in the same places as `shapeOf`. */
function propertyOf(checker: ts.TypeChecker, owner: ts.Type, name: string): ts.Symbol | undefined {
  return alternativesOf(owner)
    .filter(({ flags }) => flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))
    .map((type) =>
      checker.isArrayType(type) ? propertyOf(checker, type.getNumberIndexType()!, name) : type.getProperty(name),
    )
    .find((symbol) => symbol !== undefined);
}

function alternativesOf(type: ts.Type): ts.Type[] {
  return (type.isUnion() ? type.types : [type]).filter(({ flags }) => !(flags & ts.TypeFlags.Undefined));
}

/** @param objectText the text for an object with named fields */
function typeText(checker: ts.TypeChecker, type: ts.Type, objectText: string): string {
  const alternatives = alternativesOf(type);
  if (alternatives.length > CHOICES_MAX && alternatives.every((each) => each.isStringLiteral())) return 'string';
  const texts = alternatives.map((each) => {
    if (each.isLiteral()) return `\`${each.value}\``;
    if (each.flags & ts.TypeFlags.BooleanLike) return 'boolean';
    if (each.flags & (ts.TypeFlags.String | ts.TypeFlags.Number)) return checker.typeToString(each);
    if (checker.isArrayType(each))
      return objectText === 'object' ? 'list' : `list of ${typeText(checker, each.getNumberIndexType()!, objectText)}`;
    const [call] = each.getCallSignatures();
    if (call !== undefined) return functionText(call);
    const [named] = each.getStringIndexType()?.getCallSignatures() ?? [];
    return named === undefined ? objectText : `${functionText(named)} by name`;
  });
  return [...new Set(texts)].join(' or ');
}

function functionText(call: ts.Signature): string {
  const isAsync = call.getReturnType().getSymbol()?.name === 'Promise';
  return `\`${isAsync ? 'async ' : ''}function(${call.parameters.map(({ name }) => name).join(', ')})\``;
}
