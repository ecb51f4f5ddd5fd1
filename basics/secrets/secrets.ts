/**
 * Learns the secrets of a run, and masks them. A mask is as long as its secret, because the times of log lines are
 * stored by byte offset. It is also a valid password, so a server and a client that shared one still do.
 */
import { findSecrets, isSecretName, looksRandom, mayBeSecret, type TextKind } from './secret_patterns.ts';
import { ValueSearch } from './value_search.ts';

/** The form of `plan.secret`, as in `orchestrator/model/secret.ts`. */
const CLUSTER_SECRET = /gdsecret[0-9a-f]{32}/g;
/** A shorter value would match by chance. */
const SEARCHED_LENGTH_MIN = 6;
const COMMON_WORDS = 'password secret default example postgres required string leader gameday';

export class Secrets {
  /** The names of the secrets that were masked. */
  readonly masked = new Set<string>();
  /** Those of them whose value is too common to be searched for. They are masked only beside their names. */
  readonly common = new Set<string>();
  /** The name of each secret, by its value in each encoding. */
  readonly known = new Map<string, string>();
  readonly #words: ReadonlySet<string>;
  readonly #search = new ValueSearch();

  /** @param publicText has names that must stay readable even if one is also a password, such as the system's */
  constructor(publicText = '') {
    this.#words = new Set(`${COMMON_WORDS} ${publicText}`.toLowerCase().split(/\W+/));
  }

  add(name: string, value: string): void {
    if (!mayBeSecret(value) || this.#isCommon(value) || value.search(CLUSTER_SECRET) >= 0) return;
    const bytes = Buffer.from(value);
    const forms = [
      value,
      // Logs are masked as Latin-1, in which a character is a byte.
      bytes.toString('latin1'),
      bytes.toString('base64').replace(/=+$/, ''),
      encodeURIComponent(bytes.toString()),
      value.replace(/%([0-7][0-9a-f])/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16))),
      JSON.stringify(value).slice(1, -1),
      ...value
        .split('\n')
        .map((line) => line.trim())
        .filter(looksRandom),
    ];
    for (const form of forms.filter((each) => !this.known.has(each))) {
      this.known.set(form, name);
      this.#search.add(form);
    }
  }

  learnText(text: string, kind: TextKind = 'text'): void {
    for (const { name, value } of findSecrets(text, kind)) this.add(name, value);
  }

  /** @param isPrivate whether any value that looks generated is a secret, as in `.env` */
  learnVariables(variables: Readonly<Record<string, string | undefined>>, isPrivate = false): void {
    for (const [name, value = ''] of Object.entries(variables)) {
      if (isSecretName(name) || (isPrivate && looksRandom(value))) this.add(name, value);
      this.learnText(value);
    }
  }

  /** Masks the secrets that were learnt, and whatever else looks like one. */
  mask(text: string, kind: TextKind = 'text'): string {
    const rest = this.maskKnown(text);
    const parts: string[] = [];
    let end = 0;
    const found = [...findSecrets(rest, kind)].sort((a, b) => a.at - b.at || b.value.length - a.value.length);
    for (const { name, value, at } of found) {
      if (at + value.length <= end) continue;
      parts.push(rest.slice(end, at), this.#hide(name, value).slice(Math.max(0, end - at)));
      end = at + value.length;
    }
    return parts.join('') + rest.slice(end);
  }

  /** Masks only the secrets that were learnt. */
  maskKnown(text: string): string {
    const rest = text.replace(CLUSTER_SECRET, maskOf);
    const parts: string[] = [];
    let end = 0;
    for (const { value, at } of this.#search.find(rest)) {
      if (at < end || isPartOfWord(value, rest, at)) continue;
      parts.push(rest.slice(end, at), this.#hide(this.known.get(value)!, value));
      end = at + value.length;
    }
    return parts.join('') + rest.slice(end);
  }

  /** Returns the learnt values that a text contains. */
  knownIn(text: string): string[] {
    return this.#search.find(text).map(({ value }) => value);
  }

  /** Masks each string of a value that JSON can hold, and the keys of its objects. */
  maskData<Data>(data: Data, name = ''): Data {
    if (typeof data === 'string') {
      const isSecret = isSecretName(name) && mayBeSecret(data) && data.search(CLUSTER_SECRET) < 0;
      return (isSecret ? this.#hide(name, data) : this.mask(data)) as Data;
    }
    if (Array.isArray(data)) return data.map((item, index) => this.maskData(item, flagBefore(data, index))) as Data;
    if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return data;
    // A key that is a plain word is a field, on which the readers of the data rely.
    const entries = Object.entries(data).map(([key, value]) => [
      /^[a-z_]+$/i.test(key) ? key : this.mask(key),
      this.maskData(value, key),
    ]);
    return Object.fromEntries(entries);
  }

  #hide(name: string, value: string): string {
    this.masked.add(name);
    if (this.#isCommon(value)) this.common.add(name);
    return maskOf(value);
  }

  #isCommon(value: string): boolean {
    return value.length < SEARCHED_LENGTH_MIN || this.#words.has(value.toLowerCase());
  }
}

/** Returns the flag of which a word of a command line is the value, or an empty text. */
export function flagBefore(words: readonly unknown[], index: number): string {
  const isFlag = (word: unknown): word is string => typeof word === 'string' && /^-[\w.-]+$/.test(word);
  const before = words[index - 1];
  return isFlag(before) && !String(words[index]).startsWith('--') ? before : '';
}

function maskOf(value: string): string {
  // A number stays a number, so that JSON stays valid.
  if (/^\d+$/.test(value)) return '9'.repeat(value.length);
  return value.replace(/(?<=^[ \t]*)\S.*/gm, ({ length }) => (length < 8 ? '' : 'REDACTED').padEnd(length, 'X'));
}

/** A plain word or number matches only as a whole. */
function isPartOfWord(value: string, text: string, at: number): boolean {
  return /^([a-z]{1,11}|\d+)$/i.test(value) && /\w/.test(text.charAt(at - 1) + text.charAt(at + value.length));
}
