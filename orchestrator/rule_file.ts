/**
 * A rule file as Prometheus reads it (`model/rulefmt`): strictly, and texts as they are written. The PrometheusRule resources of its
 * Kubernetes operator are read, too.
 */
import { Document, isMap, isNode, isSeq, LineCounter, parseAllDocuments, visit } from 'yaml';
import { parseDuration } from './duration.ts';
import { formatProblem, type Problem } from './problems.ts';
import type { EncodingError } from './read_text.ts';
import { syntaxProblems } from './scenario/yaml_text.ts';
import { VerdictError } from './verdict/errors.ts';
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

/** A rule file's name, as messages show it, and its text. */
export interface RuleSource {
  readonly name: string;
  readonly text: string;
  /** Where it is on the disk. */
  readonly path?: string;
  /** Why not all of the text could be read. */
  readonly encoding?: EncodingError;
}

export interface RuleFile extends Pick<RuleSource, 'name' | 'path'> {
  readonly groups: readonly FileGroup[];
  /** Whether it has resources of Kubernetes, which Prometheus itself does not read. */
  readonly areResources: boolean;
  /** Errors are what Prometheus refuses; `groups` has the rest. Warnings are about what it does not read. */
  readonly problems: readonly Problem[];
  /** Where a rule begins. */
  at(rule: FileRule): Pick<Problem, 'file' | 'line' | 'column'>;
}

/** What Prometheus refuses in rule files, all of it. */
export class RuleFileError extends VerdictError {
  readonly problems: readonly Problem[];
  constructor(problems: readonly Problem[]) {
    super('RULES_INVALID', problems.map(formatProblem).join('\n'));
    this.problems = problems;
  }
}

export function readRuleFile({ name: file, text: saved, path, encoding }: RuleSource): RuleFile {
  // The line ends of an old Mac.
  const text = saved.replace(/\r(?!\n)/g, '\n');
  const lines = new LineCounter();
  const problems: Problem[] = [];
  const at = (offset: number) => {
    const { line, col } = lines.linePos(offset);
    return { file, line: Math.max(line, 1), column: Math.max(col, 1) };
  };
  const report = (offset: number, message: string, severity: Problem['severity'] = 'error'): void => {
    problems.push({ severity, ...at(offset), message });
  };
  if (encoding !== undefined)
    problems.push({ severity: 'error', file, line: encoding.line, column: 1, message: encoding.message });
  const places = new Map<FileRule, number>();
  const documents: readonly Document.Parsed[] = parseAllDocuments(text, { schema: 'failsafe', lineCounter: lines });
  // Before the first there may be one with comments only.
  const content = documents.find(({ contents }) => isMap(contents))?.contents;
  const areResources = isMap(content) && content.has('kind');
  if (!areResources && documents.length > 1)
    report(documents[1]!.range[0], 'Prometheus reads only the first document of a file', 'warning');
  const groups = (areResources ? documents : documents.slice(0, 1)).flatMap((document) => {
    for (const { offset, message } of syntaxProblems(document, text)) report(offset, message);
    return document.errors.length > 0 ? [] : new GroupReader(document, areResources, report, places).read();
  });
  if (groups.length === 0 && problems.length === 0)
    report(0, `the file has no rules${areResources ? ': its resources are no PrometheusRules' : ''}`, 'warning');
  return {
    name: file,
    path,
    groups: areResources ? withDistinctNames(groups) : groups,
    areResources,
    problems,
    at: (rule) => at(places.get(rule) ?? 0),
  };
}

/** @throws RuleFileError */
export function refuseMistakes(files: readonly RuleFile[]): void {
  const mistakes = files.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'error'));
  if (mistakes.length > 0) throw new RuleFileError(mistakes);
}

/** Groups of several files as those of one, where each needs a name of its own: `disk`, `disk (2)`. */
export function withDistinctNames<Group extends { readonly name: string }>(groups: readonly Group[]): Group[] {
  const taken = new Set<string>();
  return groups.map((group) => {
    let { name } = group;
    for (let count = 2; taken.has(name); count += 1) name = `${group.name} (${count})`;
    taken.add(name);
    return { ...group, name };
  });
}

/** Kubernetes reads YAML 1.1, where `yes` without quotes is no text. */
export function rulesYaml(content: object): string {
  const document = new Document(content, { compat: 'yaml-1.1', aliasDuplicateObjects: false });
  visit(document, {
    Scalar: (_, scalar) => {
      if (NEEDS_ESCAPES.test(String(scalar.value))) scalar.type = 'QUOTE_DOUBLE';
    },
  });
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return document.toString({ lineWidth: 0 }).replace(ODD_CHARACTERS, escaped);
}

/** To other readers of YAML these end a line, or are not allowed. */
const ODD_CHARACTERS = /[\x7f-\x9f\u2028\u2029\ufffe\uffff]/g;
/** Nor is a text that begins with a tab, unless it is in quotes. */
const NEEDS_ESCAPES = new RegExp(`^\\s*\\t|${ODD_CHARACTERS.source}`);

type Report = (offset: number, message: string, severity?: Problem['severity']) => void;

/** The fields of one document. */
class GroupReader {
  readonly #document: Document.Parsed;
  readonly #fields: YamlFields;
  readonly #isResource: boolean;
  readonly #places: Map<FileRule, number>;

  constructor(document: Document.Parsed, isResource: boolean, report: Report, places: Map<FileRule, number>) {
    this.#document = document;
    this.#isResource = isResource;
    this.#fields = new YamlFields(document, report);
    this.#places = places;
  }

  read(): readonly FileGroup[] {
    const { contents } = this.#document;
    return this.#isResource ? this.#groupsOfResource(contents) : this.#groupsOf(contents, 'the file');
  }

  /** Of another one than a PrometheusRule, nothing. */
  #groupsOfResource(content: unknown): readonly FileGroup[] {
    if (!isMap(content)) return [];
    const items = content.get('items');
    if (isSeq(items)) return items.items.flatMap((item) => this.#groupsOfResource(item));
    return content.get('kind') === 'PrometheusRule' ? this.#groupsOf(content.get('spec'), '`spec`') : [];
  }

  #groupsOf(content: unknown, what: string): readonly FileGroup[] {
    if (!isNode(content) || isEmpty(content)) return [];
    const names = new Set<string>();
    const group: Shape<FileGroup> = (node, place) => {
      const found = this.#group(node, place);
      if (found !== undefined && names.has(found.name))
        this.#fields.mistake(node, `the file has two groups "${found.name}": give each its own name`);
      names.add(found?.name ?? '');
      return found;
    };
    const read = this.#fields.object<{ groups: readonly FileGroup[] }>(content, what, {
      groups: this.#fields.list(group, 'a group'),
    });
    return read?.groups ?? [];
  }

  readonly #group: Shape<FileGroup> = (node, what) => {
    const { text, texts } = this.#fields;
    // Prometheus does not know it, and its operator does, for Thanos.
    const ignored = this.#isResource ? ['partial_response_strategy'] : [];
    const shapes = {
      ...{ name: text, interval: this.#duration, query_offset: this.#duration, limit: this.#whole, labels: texts },
      rules: this.#fields.list(this.#rule, 'a rule'),
    };
    const { mistakes: before } = this.#fields;
    const found = this.#fields.object<FileGroup>(node, what, shapes, ignored);
    if (found === undefined) return undefined;
    if (!found.name)
      return this.#fields.mistakes === before ? this.#fields.mistake(node, `${what} has no \`name\``) : undefined;
    return { ...found, name: found.name, rules: found.rules ?? [] };
  };

  readonly #rule: Shape<FileRule> = (node, what) => {
    const { text, texts, mistakes: before } = this.#fields;
    const found = this.#fields.object<FileRule>(node, what, {
      ...{ record: text, alert: text, expr: text },
      ...{ for: this.#duration, keep_firing_for: this.#duration, labels: texts, annotations: texts },
    });
    const { alert, record, expr } = found ?? {};
    // One that is misspelt has been reported.
    const isWhole = this.#fields.mistakes === before;
    if (!alert === !record)
      return isWhole ? this.#fields.mistake(node, `${what} needs exactly one of \`alert\` and \`record\``) : undefined;
    if (!expr) return isWhole ? this.#fields.mistake(node, `${alert ?? record} has no \`expr\``) : undefined;
    const rule = { ...found, expr };
    this.#places.set(rule, node.range?.[0] ?? 0);
    return rule;
  };

  readonly #duration: Shape<string> = (node, what) => {
    const text = this.#fields.text(node, what);
    // A number without a unit is for PromQL.
    if (text !== undefined && text !== '0' && (parseDuration(text) === null || /\d$/.test(text)))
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
