/**
 * Reads a YAML document into known fields, as Prometheus does: a scalar is a string as written (`1.10`, `yes`), `<<`
 * merges, an empty value is absent, and an unknown field is an error.
 */
import { isAlias, isMap, isNode, isScalar, isSeq, type Node } from 'yaml';
import { nearest, suggestion } from '../../../basics/suggestion.ts';
import type { ParsedYaml } from '../../files/yaml_limits.ts';

/** Reads one value; undefined if it is invalid. `what` is its name in messages. */
export type Shape<T> = (node: Node, what: string) => T | undefined;
export type Shapes<T> = { readonly [Field in keyof T]-?: Shape<NonNullable<T[Field]>> };
type Texts = Readonly<Record<string, string>>;

interface Pair {
  readonly key: Node;
  /** Undefined if the value is empty. */
  readonly value: Node | undefined;
}

/** Returns whether the node is YAML's null, in any spelling. */
export function isEmpty(node: Node): boolean {
  const isPlain = isScalar(node) && node.type === 'PLAIN' && node.tag === undefined;
  return isPlain && /^(?:~|null|Null|NULL|)$/.test(String(node.value));
}

export class YamlFields {
  /** The number of errors reported so far. */
  mistakes = 0;
  readonly #aliases: ParsedYaml['aliases'];
  readonly #report: (offset: number, message: string) => void;

  /** @param aliases the aliases of a file parsed with the schema `failsafe`, in which every scalar is a string */
  constructor(aliases: ParsedYaml['aliases'], report: (offset: number, message: string) => void) {
    this.#aliases = aliases;
    this.#report = report;
  }

  mistake(node: Node, message: string): undefined {
    this.mistakes += 1;
    this.#report(node.range?.[0] ?? 0, message);
  }

  /** Reads a mapping, and returns the fields that are present and valid. */
  object<T>(node: Node, what: string, shapes: Shapes<T>): Partial<T> | undefined {
    const pairs = this.#pairs(node, what);
    if (pairs === undefined) return undefined;
    const names = Object.keys(shapes);
    for (const [name, pair] of [...pairs]) {
      if (names.includes(name)) continue;
      const { key } = pair;
      // Treat a misspelt field as the intended one, to avoid follow-up errors.
      const meant = nearest(name, names);
      if (meant !== undefined && !pairs.has(meant)) pairs.set(meant, pair);
      this.mistake(
        key,
        `unknown field "${name}" in ${what}${suggestion(name, names) || `: expected ${names.join(', ')}`}`,
      );
    }
    const read = (Object.entries(shapes) as [string, Shape<unknown>][]).flatMap(([name, shape]) => {
      const value = pairs.get(name)?.value;
      const found = value && shape(value, `\`${name}\``);
      return found === undefined ? [] : [[name, found] as const];
    });
    return Object.fromEntries(read) as Partial<T>;
  }

  readonly text: Shape<string> = (node, what) =>
    isScalar(node) ? String(node.value) : this.mistake(node, `${what} is not a string: put it in quotes`);

  readonly texts: Shape<Texts> = (node, what) => {
    const read = [...(this.#pairs(node, what) ?? [])].map(([name, { value }]) => [
      name,
      (value && this.text(value, `\`${name}\``)) ?? '',
    ]);
    return Object.fromEntries(read) as Texts;
  };

  /** @param name the name of an entry in messages, with its article: `a rule` */
  list<T>(item: Shape<T>, name: string): Shape<readonly T[]> {
    return (node, what) => {
      if (!isSeq(node)) return this.mistake(node, `${what} is not a list: begin each entry with a dash`);
      return node.items.flatMap((entry) => {
        const found = this.#resolved(entry);
        return (found && item(found, name)) ?? [];
      });
    };
  }

  /**
   * Returns the fields of a mapping by name. Its own fields override merged ones, and earlier merged mappings override
   * later ones.
   */
  #pairs(node: Node, what: string): Map<string, Pair> | undefined {
    if (!isMap(node)) return this.mistake(node, `${what} has no fields: write them as \`name: value\``);
    const pairs = new Map<string, Pair>();
    const merged: Node[] = [];
    for (const { key, value } of node.items) {
      const name = this.#resolved(key);
      const found = this.#resolved(value);
      if (!isScalar(name))
        this.mistake(node, `${what} has a key that is not a string: quote values that begin with a brace`);
      else if (name.value !== '<<' || name.type !== 'PLAIN') pairs.set(String(name.value), { key: name, value: found });
      else if (isSeq(found)) merged.push(...found.items.flatMap((item) => this.#resolved(item) ?? []));
      else if (found) merged.push(found);
    }
    for (const base of merged)
      for (const [name, pair] of this.#pairs(base, `what \`<<\` merges`) ?? [])
        if (!pairs.has(name)) pairs.set(name, pair);
    return pairs;
  }

  /** Resolves an alias; undefined for an empty value. */
  #resolved(value: unknown): Node | undefined {
    const node = isAlias(value) ? this.#aliases.get(value) : value;
    if (isAlias(value) && node === undefined) return this.mistake(value, `there is no anchor &${value.source}`);
    return isNode(node) && !isEmpty(node) ? node : undefined;
  }
}
