/**
 * Sorts log lines into patterns. A pattern is a line with its numbers, ids and addresses masked. Similar patterns form
 * a family, as in Drain (He et al., 2017). A family counts as one pattern only once it has many members: `became
 * leader` and `became follower` stay apart, and lines that differ in a user's name do not.
 */

const SERIOUS =
  /(?:\b(?:err|fatal|ftl|panic(?:ked)?|emerg|crit(?:ical)?|severe|warn(?:ing)?|wrn|fail(?:ed|ure|s)?|cannot|could not|unable|refused|denied|timed out|exceeded|exhausted|deadlock|oom|killed|out of memory|no space)|error|exception)\b|\[alert\]|^[EWF]\d{4} /i;
/** A field that says that there was no error: `failed=0`, `error=""`. */
const NO_ERROR = /\b(?:err|error|failed)"?(?:=(?=\s|$)|[=:] ?(?:0|null|nil|false|<nil>|"")(?=[\s,}]|$))/gi;
const LOSS = /\b(?:drop|discard|los[est]|skip|ignor|evict)/i;
/** An HTTP status of failure, where access logs have it. It is the only number that belongs to a pattern. */
const STATUS =
  /(?:HTTP\/[\d.]+"? |status(?:_?code)?["=: ]{1,3}|\b(?:GET|POST|PUT|PATCH|DELETE) \S+ (?:-> )?|\| )([45]\d\d)(?![\w.]| ?[mµ]?s\b)/i;
export const WORD = /[+-]?[\p{L}\d_][\p{L}\d_.-]*/gu;
const MASK = '#';

/** Only the beginning of a line counts. */
const LENGTH_MAX = 400;
const VARIANTS_MAX = 8;
/** The share of its words that a pattern has in common with the first of its family. */
const SIMILARITY_MIN = 0.5;
/** Bounds the time and the memory that random text takes. */
const FAMILIES_MAX = 300;
const REMEMBERED_MAX = 100_000;

/** Whether the line reports an error or a warning. */
export function isSerious(line: string): boolean {
  return SERIOUS.test(line.replace(NO_ERROR, '')) || (STATUS.exec(line)?.[1]?.startsWith('5') ?? false);
}

/** Whether the line belongs to an access log: it has a request, and the status of the answer. */
export function isAccessLine(line: string): boolean {
  return /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE) +"?\/\S*.*\b[1-5]\d\d\b/.test(line);
}

/** Whether the line speaks of what its writer has stored. A path or the name of a setting does not. */
export function isAboutData(line: string): boolean {
  return /(?<!\S)(?:data|entries|keys|records|messages|snapshot|checkpoint|journal|wal)(?![\w/=-]| dir)/i.test(line);
}

/** Whether the line is serious, or says that something is thrown away. */
export function isAlarming(line: string): boolean {
  return isSerious(line) || LOSS.test(line);
}

interface Family {
  readonly words: readonly string[];
  readonly ids: number[];
  isMerged: boolean;
}

export class LogPatterns {
  readonly #ids = new Map<string, number>();
  /** The families whose lines have the same number of words, status and severity. */
  readonly #shapes = new Map<string, Family[]>();
  /** The family of each id. */
  readonly #families: Family[] = [];

  /** Returns an id of the line's pattern. Later lines may show that several ids mean the same: see `resolve`. */
  add(line: string): number {
    const start = line.slice(0, LENGTH_MAX);
    const words = maskedWords(start);
    const status = STATUS.exec(start)?.[1] ?? '';
    const key = `${status} ${words.join(' ')}`;
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    const id = this.#join(this.#findFamily(`${words.length} ${status} ${isAlarming(start)}`, words));
    if (this.#ids.size < REMEMBERED_MAX || !this.#families[id]!.isMerged) this.#ids.set(key, id);
    return id;
  }

  /** Returns the id that stands for all ids of the same pattern. */
  resolve(id: number): number {
    const { isMerged, ids } = this.#families[id]!;
    return isMerged ? ids[0]! : id;
  }

  #findFamily(shape: string, words: readonly string[]): Family {
    const families = this.#shapes.get(shape) ?? [];
    this.#shapes.set(shape, families);
    if (families.length === FAMILIES_MAX) return families.at(-1)!;
    const similar = families.find((family) => similarity(family.words, words) >= SIMILARITY_MIN);
    if (similar !== undefined) return similar;
    families.push({ words, ids: [], isMerged: false });
    return families.at(-1)!;
  }

  #join(family: Family): number {
    family.isMerged ||= family.ids.length === VARIANTS_MAX;
    if (family.isMerged) return family.ids[0]!;
    family.ids.push(this.#families.length);
    return this.#families.push(family) - 1;
  }
}

/** Whether the word has a digit, may be a hexadecimal number, or stands for a secret. */
export function isMasked(word: string): boolean {
  return /\d|^[a-f]{6,}$|REDACTED|^X{4,}$/.test(word);
}

/** Several masked words in a row become one, so the length of a list does not matter. */
function maskedWords(line: string): string[] {
  const words: string[] = [];
  for (const word of line.match(WORD) ?? []) {
    if (!isMasked(word)) words.push(word);
    else if (words.at(-1) !== MASK) words.push(MASK);
  }
  return words;
}

function similarity(a: readonly string[], b: readonly string[]): number {
  let same = 0;
  let different = 0;
  for (const [place, word] of a.entries()) {
    if (word !== b[place]) different += 1;
    else if (word !== MASK) same += 1;
  }
  return same / (same + different || 1);
}
