/** Learns secrets, and finds them in a text. `mask.ts` hides what it finds. */
import {
  type Address,
  addressesIn,
  looksGenerated,
  privatePathOf,
  secretsOf,
  settingsOfConnection,
} from './addresses.ts';
import { encodingsOf } from './encodings.ts';
import {
  type FoundSecret,
  findSecrets,
  isLiteral,
  isSecretName,
  looksRandom,
  mayBeSecret,
  type Pattern,
  patternsOfSetting,
  type TextKind,
} from './secret_patterns.ts';
import { PREFIX_LENGTH, ValueSearch } from './value_search.ts';

/** The form of `plan.secret`. It is recognised without having been learnt. */
export const CLUSTER_SECRET = /gdsecret[0-9a-f]{32}/g;
/** A shorter value would match by chance. */
const SEARCHED_LENGTH_MIN = 6;
/** Usual placeholders, and the words of Gameday's own results. */
const COMMON_WORDS = `password secret default example required optional string enabled disabled localhost 127.0.0.1
  postgresql database server client cluster service system primary replica master leader follower development production
  gameday prometheus grafana docker compose processes kubernetes elsewhere simulator testing passed failed failure
  inconclusive expected skipped silent pending firing unknown timeout warning critical starting loading settling
  stopping judging running stopped restart partition recovery safety register requests latency history report`;
/** A server's name is often its default password. It is also in the names of its packages and files. */
const SERVER_NAME = /^(cassandra|clickhouse|couchdb|elastic|influxdb|keycloak|mariadb|mongodb|rabbitmq|valkey)$/;
/** Gameday's own fields, flags and labels have these names, which a manifest may also declare as secret. */
const OWN_NAMES = ['code', 'id', 'key', 'name', 'seed', 'value'];
/** The value of such a variable is a name, which logs and metrics show everywhere. */
const NAMING_VARIABLE = /(^|_|PG)(USER(NAME)?|DB|DATABASE|DB_?NAME|HOST(NAME)?)$/;
/** The value of such a variable may look generated, and is no secret. */
const PLAIN_VARIABLE =
  /(^|_)(SHA|COMMIT|REF|BRANCH|VERSION|TAG|IMAGE|NAME|REGION|ZONE|DIR|PATH|FILE|TOPIC|QUEUE|BUCKET)$/;
/** In a file, these settings are addresses that a program calls. Other addresses are links or data, whose paths have ids and commits. */
const CALLED = /(hook\w*|dsn|endpoint|(?<!(runbook|dashboard)_?)ur[il])s?\W{1,9}[\w+]+\W+$/i;
/** An address without a scheme, as Go's MySQL driver takes it. */
const BARE_ADDRESS = /^[\w.-]*:[^\s/]\S*@[\w.-]+(\(|:\d+\b|\/)|^[\w-]+\.[\w.:/-]+\?\w+=/;
const DEPTH_MAX = 12;
/** The name of a path that may be a key or a route. It is masked only in logs, so that reports keep their routes. Stored runs have it. */
const PRIVATE_PATH = 'a path in a URL';
/** A URL's path follows a host, or begins a word. */
const BEFORE_PATH = /(?:(?:\/\\*\/|%2F%2F)[^/\s]*|\.[a-z]+(?::\d+)?|(?<![\w/.-]))$/i;

export class Secrets {
  /** The names of the secrets that were masked. */
  readonly masked = new Set<string>();
  /** Those of them whose value is too common to be searched for. They are masked only beside their names. */
  readonly common = new Set<string>();
  /** The name of each secret, by its value in each encoding. */
  readonly known = new Map<string, string>();
  /** The names of further secret settings, which a manifest has declared. */
  readonly settings = new Set<string>();
  /** The names and paths that stay readable even if one is also a password. */
  readonly readable = new Set<string>();
  /** All learnt values, also those that are not searched for. */
  readonly #values = new Set<string>();
  readonly #search = new ValueSearch();
  readonly #searches = [this.#search];
  readonly #patterns: Pattern[] = [];
  readonly #done = new Set<string>();
  readonly #ordinals = new Map<string, number>();
  #readableText = COMMON_WORDS;

  /** Returns true the first time that it gets a key, so that costly work, such as reading a file, is done once. */
  isNew(key: string): boolean {
    return this.#done.size < this.#done.add(key).size;
  }

  keepReadable(names: readonly (string | undefined)[]): void {
    for (const name of names) {
      if (typeof name !== 'string' || this.readable.has(name)) continue;
      this.readable.add(name);
      this.#readableText += `\n${name.toLowerCase()}`;
    }
  }

  add(name: string, value: string): void {
    if (!mayBeSecret(value) || value.search(CLUSTER_SECRET) >= 0) return;
    this.#values.add(value);
    // A parser has tokens, and a cookie has a name.
    const isWord = /(token|\bcookie|credentials?|key)$/i.test(name) && /^[A-Za-z][a-z]{0,10}$/.test(value);
    if (!isWord && !this.isCommon(value)) this.declareValue(name, value);
  }

  /** Adds a value that is certainly a secret, whatever it looks like. */
  declareValue(name: string, value: string): void {
    this.#values.add(value);
    if (this.known.has(value) || value.trim().length < PREFIX_LENGTH) return;
    for (const form of encodingsOf(value)) {
      if (this.known.has(form) || form.length < Math.min(value.length, SEARCHED_LENGTH_MIN)) continue;
      this.known.set(form, name);
      this.#search.add(this.#search.entryOf(form, name));
    }
  }

  declareSetting(name: string): void {
    const setting = settingOf(name);
    if (setting === '' || this.settings.has(setting)) return;
    this.settings.add(setting);
    this.#patterns.push(...patternsOfSetting(setting));
  }

  /** Adds the secrets of a stored run, of which only digests are known. */
  addSearch(search: ValueSearch): void {
    this.#searches.push(search);
  }

  learnText(text: string, kind: TextKind = 'text'): void {
    for (const { name, value } of clusterSecrets(text)) this.declareValue(name, value);
    for (const { name, value, at } of findSecrets(text, kind, this.#patterns)) {
      // In a comment or a title, a sentence goes on after the name.
      if (/^[a-z]{1,11}$/.test(value) && /^( [a-z]+){3}\b(?![=:])/.test(text.slice(at - 1, at + 60))) continue;
      this.add(name, value);
      const isBasic = /basic $/i.test(text.slice(Math.max(0, at - 6), at));
      this.#addPasswordOf(name, isBasic ? Buffer.from(value, 'base64').toString() : value);
    }
    for (const address of addressesIn(text)) {
      const setting = CALLED.exec(text.slice(Math.max(0, address.at - 80), address.at))?.[0] ?? '';
      this.#learnAddress(address, setting, kind === 'text' ? setting !== '' : /hook/i.test(setting));
    }
  }

  /** @param isPrivate whether any value that looks generated is a secret, as in `.env` */
  learnVariables(variables: Readonly<Record<string, string | null | undefined>>, isPrivate = false): void {
    for (const [name, value] of Object.entries(variables)) {
      if (typeof value !== 'string') continue;
      // Base64 has slashes and plus signs, and so has the name of a folder.
      const isFolder = /[/+]/.test(value) && !looksGenerated(value);
      const isGenerated = isPrivate && looksRandom(value) && !isFolder && !PLAIN_VARIABLE.test(name);
      if (this.#isDeclared(name)) this.declareValue(name, value);
      else if (isSecretName(name)) this.#addSetting(name, value);
      else if (NAMING_VARIABLE.test(name) && /^[\w.-]+$/.test(value)) this.keepReadable([value]);
      // `pwd` is also short for password.
      else if (name === 'PWD' && value.startsWith('/')) this.keepReadable([value]);
      else if (isGenerated) this.add(name, value);
      else this.learnText(`${name}: ${JSON.stringify(value)}`, 'code');
      this.learnText(value);
      this.#learnAddresses(name, value);
    }
  }

  /** Learns the secrets of a command line. */
  learnWords(words: readonly string[]): void {
    for (const [index, word] of words.entries()) {
      const [, name, value] = /^(?:--set=)?([\w.-]+)=(.*)$/s.exec(word) ?? [];
      if (name !== undefined) this.learnVariables({ [name]: value });
      this.learnVariables({ [flagBefore(words, index)]: word });
    }
    // Some settings span several words. A word with spaces was learnt above, and its first part is no secret.
    this.learnText(words.map((word) => (/\s/.test(word) ? JSON.stringify(word) : word)).join(' '), 'code');
  }

  /** Learns the secrets of a parsed configuration. */
  learnData(data: unknown, name = '', depth = 0): void {
    if (typeof data === 'string') this.learnVariables({ [name]: data });
    if (typeof data !== 'object' || data === null || depth > DEPTH_MAX) return;
    if (Array.isArray(data) && data.every((item) => typeof item === 'string')) this.learnWords(data);
    for (const [key, value] of Object.entries(data)) {
      // Kubernetes writes a variable as `{ name, value }`, and Prometheus a header as `name: { values }`.
      const ownName = key === 'value' && 'name' in data ? String(data.name) : key;
      this.learnData(value, Array.isArray(data) || key === 'values' ? name : ownName, depth + 1);
    }
  }

  /**
   * Returns the secrets in a text, in any order. They may overlap.
   * @param name the field or flag of which the text is the value
   */
  find(text: string, kind: TextKind, name = ''): FoundSecret[] {
    // In Gameday's own text, a word after `--token` is a secret only if it was learnt as one.
    const isTaken = (value: string) => (kind === 'output' ? this.#values.has(value) : mayBeSecret(value));
    const isSecretField = () => this.#isDeclared(name) || (isTaken(text) && isSecretName(name));
    const whole = { name, value: text, at: 0 };
    if (name !== '' && isSecretField() && !this.#isHarmless(whole, text, kind)) return [whole];
    const found = findSecrets(text, kind, this.#patterns)
      .filter((match) => !this.#isHarmless(match, text, kind))
      .concat(clusterSecrets(text));
    const addLearnt = (matches: Iterable<FoundSecret>) => {
      for (const match of matches) {
        if (match.name === PRIVATE_PATH) found.push(...(kind === 'message' ? asPathOfUrl(match, text) : []));
        else if (standsAlone(match, text, kind) && !this.#isReadable(match.value)) found.push(match);
      }
    };
    for (const search of this.#searches) addLearnt(search.find(text));
    if (text.includes('…')) addLearnt(this.#cutOff(text));
    return kind === 'output' ? found.concat(findSecrets(text, 'record').filter(({ value }) => isTaken(value))) : found;
  }

  /** Numbers the values in the order in which they are first asked for. */
  ordinalOf(value: string): number {
    if (!this.#ordinals.has(value)) this.#ordinals.set(value, this.#ordinals.size);
    return this.#ordinals.get(value)!;
  }

  isCommon(value: string): boolean {
    return value.length < SEARCHED_LENGTH_MIN || this.#isReadable(value);
  }

  isSecretSetting(name: string): boolean {
    return this.#isDeclared(name) || isSecretName(name);
  }

  /** Whether a value only has the name of a secret. */
  #isHarmless(match: FoundSecret, text: string, kind: TextKind): boolean {
    const { name, value } = match;
    if (this.#values.has(value)) return false;
    if (!this.#isDeclared(name)) return ['output', 'record', 'message'].includes(kind) && isFencingToken(match, text);
    return (kind === 'output' || kind === 'values') && OWN_NAMES.includes(settingOf(name)) && !looksRandom(value);
  }

  #isReadable(value: string): boolean {
    return SERVER_NAME.test(value) || this.#readableText.includes(value.toLowerCase());
  }

  #isDeclared(name: string): boolean {
    return this.settings.size > 0 && this.settings.has(settingOf(name));
  }

  #addSetting(name: string, value: string): void {
    this.add(name, value.trim());
    this.#addPasswordOf(name, value);
    if (/passwords$/i.test(name)) for (const each of value.split(',')) this.add(name, each);
  }

  #learnAddresses(variable: string, value: string): void {
    const text = BARE_ADDRESS.test(value) ? `sql://${value}` : value;
    const isLink = /description|runbook|dashboard/.test(variable);
    for (const address of addressesIn(text, /^[\w+:]+:\/\//.test(text))) this.#learnAddress(address, variable, !isLink);
    this.#addAll(settingsOfConnection(value).filter(({ name }) => isSecretName(name) || /^pwd$/i.test(name)));
  }

  #learnAddress(address: Address, setting: string, isCalled: boolean): void {
    this.#addAll(secretsOf(address, isCalled));
    const path = isCalled ? privatePathOf(address, setting) : '';
    if (path.length > SEARCHED_LENGTH_MIN) this.declareValue(PRIVATE_PATH, path);
  }

  #addAll(found: readonly Omit<FoundSecret, 'at'>[]): void {
    for (const { name, value } of found.filter(isLiteral)) this.add(name, value);
  }

  /** Adds the second part of `user:password`. */
  #addPasswordOf(name: string, pair: string): void {
    if (/auth|credential/i.test(name)) this.add(name, /^[\w.@-]*:(?!\/\/)(.+)$/.exec(pair)?.[1] ?? '');
  }

  /** Finds the beginnings of secrets that a message has shortened with an ellipsis. */
  *#cutOff(text: string): Iterable<FoundSecret> {
    for (let end = text.indexOf('…'); end >= 0; end = text.indexOf('…', end + 1)) {
      if (end < SEARCHED_LENGTH_MIN) continue;
      const last = text.slice(end - SEARCHED_LENGTH_MIN, end);
      for (const secret of this.#values) {
        const place = secret.indexOf(last);
        const value = secret.slice(0, place + last.length);
        if (place >= 0 && this.known.has(secret) && text.endsWith(value, end))
          yield { name: this.known.get(secret)!, value, at: end - value.length };
      }
    }
  }
}

/** Returns the flag of which a word of a command line is the value, or an empty text. */
export function flagBefore(words: readonly unknown[], index: number): string {
  const before = words[index - 1];
  const takesValue = typeof before === 'string' && /^-(?!-(no|ask|skip)-)[\w.-]+$/.test(before);
  return takesValue && !String(words[index]).startsWith('--') ? before : '';
}

/** `--join-code` and `JOIN_CODE` are the same setting. */
function settingOf(name: string): string {
  return name.replace(/^-+/, '').replaceAll('-', '_').toLowerCase();
}

/** In a line about a lock, a token that is a plain number is evidence. */
function isFencingToken({ name, value, at }: FoundSecret, text: string): boolean {
  if (!/token$/i.test(name) || !/^\d{1,11}$/.test(value)) return false;
  const line = text
    .slice(Math.max(0, at - 200), at)
    .split('\n')
    .at(-1);
  return /\b(fenc|lock|lease)/i.test(`${line} ${name}`);
}

function clusterSecrets(text: string): FoundSecret[] {
  if (!text.includes('gdsecret')) return [];
  return [...text.matchAll(CLUSTER_SECRET)].map((match) => ({ name: '', value: match[0], at: match.index }));
}

/** Returns the match without its first slash, or nothing if it is a part of a file's name or of another word. */
function asPathOfUrl({ name, value, at }: FoundSecret, text: string): FoundSecret[] {
  const end = at + value.length;
  if (!BEFORE_PATH.test(text.slice(Math.max(0, at - 100), at)) || /^\.?[\w-]/.test(text.slice(end, end + 2))) return [];
  const rest = value.replace(/^\\*\//, '');
  return [{ name, value: rest, at: end - rest.length }];
}

/** A plain word or number is a secret only as a whole, and never as the name of a field, a number in data or a threshold. */
function standsAlone({ value, at }: FoundSecret, text: string, kind: TextKind): boolean {
  const isNumber = /^\d{1,11}$/.test(value);
  if (!isNumber && !/^[A-Za-z][a-z]{0,10}$/.test(value)) return true;
  // A colour and an escaped character end with a letter or digit, which belongs to no word.
  const before = text.slice(Math.max(0, at - 12), at).replace(/(\[[\d;]*m|\\[nrt]|%[\dA-F]{2}| -p)$/, ' ');
  const after = text.slice(at + value.length, at + value.length + 2);
  if (/\w$/.test(before) || /^\w/.test(after)) return false;
  if (isNumber) return kind !== 'values' && !/(\d\.|": ?| (?:[<>]=?|[=!]=) )$/.test(before) && !/^\.\d/.test(after);
  return !(/[{,]"$/.test(before) && after === '":');
}
