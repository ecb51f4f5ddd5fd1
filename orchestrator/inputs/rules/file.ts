/**
 * Reads a rule file as Prometheus does (`model/rulefmt`): strictly, and with scalars as they are written. It also reads
 * the PrometheusRule resources of the Kubernetes operator, and documents after the first.
 */

import { Document, isNode, visit } from 'yaml';
import { escaped, isEscapedInOutput } from '../../../basics/printable.ts';
import { type ParsedYaml, parseYaml, YAML_LIMITS } from '../../files/yaml_limits.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { type GamedayError, hasCode, problemsError } from '../../model/error.ts';
import type { Problem } from '../../model/problems.ts';
import { syntaxProblems } from '../scenario/yaml_text.ts';
import { type RuleContent, ruleDocuments } from './documents.ts';
import { exceededLimit } from './expression.ts';
import { isEmpty, type Shape, YamlFields } from './yaml_fields.ts';

type Texts = Readonly<Record<string, string>>;

export interface FileRule {
  readonly record?: string;
  readonly alert?: string;
  readonly expr: string;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels?: Texts;
  readonly annotations?: Texts;
}

export interface FileGroup {
  readonly name: string;
  readonly interval?: string;
  readonly query_offset?: string;
  readonly limit?: number;
  readonly labels?: Texts;
  readonly rules: readonly FileRule[];
}

/** A group as it is written in the file. */
interface WrittenGroup extends FileGroup {
  /** A field for Thanos, which the Prometheus operator accepts and Prometheus does not. */
  readonly partial_response_strategy?: string;
}

/** A rule file's name, as messages show it, and its text. */
export interface RuleSource {
  readonly name: string;
  readonly text: string;
  /** The path of the file on disk. */
  readonly path?: string;
  /** The error that kept the text from being read completely. */
  readonly unread?: GamedayError;
  /** Whether this is the copy in a run directory, to which no size limit applies. */
  readonly isStored?: boolean;
}

export interface RuleFile extends Pick<RuleSource, 'name' | 'path'> {
  readonly groups: readonly FileGroup[];
  /** Whether the file holds Kubernetes resources, which Prometheus itself does not read. */
  readonly areResources: boolean;
  /** The names of the groups from which `partial_response_strategy` was removed. */
  readonly withStrategy: readonly string[];
  /** Errors for what Prometheus would refuse, and warnings for what it would ignore. `groups` has the valid rules. */
  readonly problems: readonly Problem[];
  /** Returns the position at which a rule begins. */
  at(rule: FileRule): Pick<Problem, 'file' | 'line' | 'column'>;
}

export function readRuleFile(source: RuleSource): RuleFile {
  try {
    return readWithinLimits(source);
  } catch (error) {
    if (!hasCode(error, 'INPUT_TOO_LARGE')) throw error;
    return readWithinLimits({ ...source, text: '', unread: error });
  }
}

function readWithinLimits({ name: file, text: saved, path, unread, isStored }: RuleSource): RuleFile {
  // Convert the line endings of classic Mac OS.
  const text = saved.replace(/\r(?!\n)/g, '\n');
  const limits = isStored ? YAML_LIMITS.stored : YAML_LIMITS.rules;
  const { documents: all, lines, aliases } = parseYaml(text, limits, { schema: 'failsafe' });
  // The run's Prometheus read only the first document.
  const documents = isStored ? all.slice(0, 1) : all;
  const problems: Problem[] = [];
  const at = (offset: number) => {
    const { line, col } = lines.linePos(offset);
    return { file, line: Math.max(line, 1), column: Math.max(col, 1) };
  };
  const report = (offset: number, message: string, severity: Problem['severity'] = 'error'): void => {
    problems.push({ severity, ...at(offset), message });
  };
  if (unread !== undefined)
    problems.push({ severity: 'error', file, line: unread.details.line!, column: 1, message: unread.message });
  for (const { offset, message } of documents.flatMap((document) => syntaxProblems(document, text)))
    report(offset, message);
  const { contents, areResources, warnings } = ruleDocuments(documents, text);
  for (const { offset, message } of warnings) report(offset, message, 'warning');
  const places = new Map<FileRule, number>();
  const read = contents.map((content) => new GroupReader(content, aliases, report, places).read());
  if (read.flat().length === 0 && problems.length === 0)
    report(0, `the file has no rules${areResources ? ': its resources are not PrometheusRules' : ''}`, 'warning');
  // A duplicate name within one document has already been reported.
  const groups = read.length > 1 ? withDistinctNames(read.flat()) : read.flat();
  return {
    name: file,
    path,
    groups: groups.map(({ partial_response_strategy: _, ...group }) => group),
    areResources,
    withStrategy: groups.filter((group) => group.partial_response_strategy !== undefined).map(({ name }) => name),
    problems,
    at: (rule) => at(places.get(rule) ?? 0),
  };
}

/** Returns the warnings of the files, about parts that Gameday or Prometheus does not read. */
export function warningsOf(files: readonly RuleFile[]): Problem[] {
  return files.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'warning'));
}

/** Throws RULES_INVALID if any of the files has an error. */
export function refuseMistakes(files: readonly RuleFile[]): void {
  const mistakes = files.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'error'));
  if (mistakes.length > 0) throw problemsError('RULES_INVALID', mistakes);
}

/** Numbers duplicate group names, so that the groups fit into one file: `disk`, `disk (2)`. */
export function withDistinctNames<Group extends { readonly name: string }>(groups: readonly Group[]): Group[] {
  const taken = new Set<string>();
  const counts = new Map<string, number>();
  return groups.map((group) => {
    let { name } = group;
    let count = counts.get(name) ?? 1;
    while (taken.has(name)) {
      count += 1;
      name = `${group.name} (${count})`;
    }
    counts.set(group.name, count);
    taken.add(name);
    return { ...group, name };
  });
}

/** Writes rules as YAML 1.1, which Kubernetes reads and in which an unquoted `yes` is not a string. */
export function rulesYaml(content: object): string {
  const document = new Document(content, { compat: 'yaml-1.1', aliasDuplicateObjects: false });
  visit(document, {
    Scalar: (_, scalar) => {
      const text = String(scalar.value);
      if (NEEDS_ESCAPES.test(text) || isEscapedInOutput(text)) scalar.type = 'QUOTE_DOUBLE';
    },
  });
  return document.toString({ lineWidth: 0 }).replace(ODD_CHARACTERS, escaped);
}

/** Writes rules as JSON, for input that only a program reads. Every YAML parser accepts JSON. */
export function rulesJson(content: object): string {
  return JSON.stringify(content).replace(ODD_CHARACTERS, escaped).replaceAll('\ufeff', escaped);
}

/** Characters that other YAML parsers treat as line breaks or reject. */
const ODD_CHARACTERS = /[\x7f-\x9f\u2028\u2029\ufffe\uffff]/g;
/** Matches strings that need double quotes: those with such characters, and those that begin with a tab. */
const NEEDS_ESCAPES = new RegExp(`^\\s*\\t|${ODD_CHARACTERS.source}`);

type Report = (offset: number, message: string, severity?: Problem['severity']) => void;

/** Reads the groups of one document or resource. */
class GroupReader {
  readonly #content: RuleContent;
  readonly #fields: YamlFields;
  readonly #places: Map<FileRule, number>;

  constructor(content: RuleContent, aliases: ParsedYaml['aliases'], report: Report, places: Map<FileRule, number>) {
    this.#content = content;
    this.#fields = new YamlFields(aliases, report);
    this.#places = places;
  }

  read(): readonly WrittenGroup[] {
    const { node: content, isResource } = this.#content;
    const what = isResource ? '`spec`' : 'the file';
    if (!isNode(content) || isEmpty(content)) return [];
    const names = new Set<string>();
    const group: Shape<WrittenGroup> = (node, place) => {
      const found = this.#group(node, place);
      if (found !== undefined && names.has(found.name))
        this.#fields.mistake(node, `the file has two groups "${found.name}": give each its own name`);
      names.add(found?.name ?? '');
      return found;
    };
    const read = this.#fields.object<{ groups: readonly WrittenGroup[] }>(content, what, {
      groups: this.#fields.list(group, 'a group'),
    });
    return read?.groups ?? [];
  }

  readonly #group: Shape<WrittenGroup> = (node, what) => {
    const { text, texts } = this.#fields;
    const shapes = {
      name: text,
      interval: this.#duration,
      query_offset: this.#duration,
      limit: this.#whole,
      labels: texts,
      rules: this.#fields.list(this.#rule, 'a rule'),
      ...(this.#content.isResource && { partial_response_strategy: text }),
    };
    const { mistakes: before } = this.#fields;
    const found = this.#fields.object<FileGroup>(node, what, shapes);
    if (found === undefined) return undefined;
    if (!found.name)
      return this.#fields.mistakes === before ? this.#fields.mistake(node, `${what} has no \`name\``) : undefined;
    return { ...found, name: found.name, rules: found.rules ?? [] };
  };

  readonly #rule: Shape<FileRule> = (node, what) => {
    const { text, texts, mistakes: before } = this.#fields;
    const found = this.#fields.object<FileRule>(node, what, {
      record: text,
      alert: text,
      expr: text,
      for: this.#duration,
      keep_firing_for: this.#duration,
      labels: texts,
      annotations: texts,
    });
    const { alert, record, expr } = found ?? {};
    // Do not report a field as missing if it was already reported as misspelt.
    const isWhole = this.#fields.mistakes === before;
    if (!alert === !record)
      return isWhole ? this.#fields.mistake(node, `${what} needs exactly one of \`alert\` and \`record\``) : undefined;
    if (!expr) return isWhole ? this.#fields.mistake(node, `${alert ?? record} has no \`expr\``) : undefined;
    const tooLarge = exceededLimit(expr);
    if (tooLarge !== null) return this.#fields.mistake(node, `${alert ?? record}: ${tooLarge}`);
    const rule = { ...found, expr };
    this.#places.set(rule, node.range?.[0] ?? 0);
    return rule;
  };

  readonly #duration: Shape<string> = (node, what) => {
    const text = this.#fields.text(node, what);
    // A number without a unit is a duration only in PromQL.
    if (text !== undefined && text !== '0' && (parsePrometheusDuration(text) === null || /\d$/.test(text)))
      this.#fields.mistake(node, `${what} is \`${text}\`: expected a duration like 30s or 1m30s`);
    return text;
  };

  readonly #whole: Shape<number> = (node, what) => {
    const text = this.#fields.text(node, what) ?? '';
    const number = Number(text.replaceAll('_', '') || Number.NaN);
    return Number.isNaN(number)
      ? this.#fields.mistake(node, `${what} is \`${text}\`: expected a whole number`)
      : Math.trunc(number);
  };
}
