/**
 * Splits addresses into their parts, and says which of those are secret. Pure. `URL` cannot do it: an address often fails because
 * a character of its password is not encoded, and that is when programs log it.
 */
import { unescape as decoded } from 'node:querystring';

interface Named {
  readonly name: string;
  readonly value: string;
}

export interface Address {
  /** The offset of the credentials in the text. The other parts follow them in this order. */
  readonly at: number;
  /** All before the `@`. */
  readonly credentials: string;
  readonly host: string;
  readonly path: string;
  /** All after the path, from its `?`, `;` or `#`. */
  readonly parameters: string;
  /** Whether the user and the path are the names of an account and of a database or file. */
  readonly hasNames: boolean;
  readonly isWeb: boolean;
}

/** A character of an address in a text. The end of a string, a line or an element ends the address. */
export const IN_ADDRESS = String.raw`(?:(?!\\+["n]|</|['\x60](?:[\s,;:.+)\]}]|$))[^\0- "])`;
/** JSON may escape the slashes. A list of addresses is separated before each scheme. */
const addressOf = (character: string) =>
  new RegExp(
    String.raw`:(?:\\*/){2}(?<=([\w+:]{0,40}):(?:\\*/){2})(?=((?:(?![\s,;|]+[\w+:]{1,40}://)${character}){1,4096}))`,
    'g',
  );
const IN_TEXT = addressOf(IN_ADDRESS);
const IN_VALUE = addressOf('.');
const HOST = String.raw`(?:\[[\da-f:]+\]|[\w.-]+)(?::\d{1,5})?`;
const HOSTS = `${HOST}(?:,${HOST})*`;
/** After the first parameter an `@` does not end the credentials. On the web it does not after a domain and its slash either. */
const PARAMETER = new RegExp(String.raw`(?:^|@(?=[\w-]+[.:/\\]))${HOSTS}(?:\\*/[^?;@]*)?[?;][\w.-]+=`);
const PARAMETER_OR_DOMAIN = new RegExp(String.raw`${PARAMETER.source}|@[a-z\d.-]+\.[a-z]{2,}(?::\d+)?\\*/`);
/** No user has such a beginning: a domain that is followed by more, or a path without a host. */
const DOMAIN_OR_ROOT = new RegExp(String.raw`^(?:(?=[\w-]+\.|\[)${HOSTS}(?:[\s?#,;)|]|\\*/)|\\*/)`);
const HOST_AND_PATH = /^[\w-]+(:\d{1,5})?\\*\/[a-z\d_.+%@/\\-]*$/;
/** Shorter segments of a path, such as `v1alpha1`, name routes. */
const KEY_LENGTH_MIN = 12;

/** @param isValue whether the text has only addresses, so that spaces and quotes belong to them */
export function addressesIn(text: string, isValue = false): Address[] {
  return [...text.matchAll(isValue ? IN_VALUE : IN_TEXT)].map(({ 0: slashes, 1: scheme = '', 2: rest = '', index }) => {
    const isWeb = /(http|ws)s?$/i.test(scheme);
    const credentials = credentialsOf(rest, isWeb);
    const [, host = '', path = '', parameters = ''] = /^(@?[^/?;#]*)([^?;#]*)(.*)/s.exec(
      rest.slice(credentials.length),
    )!;
    const hasNames = /sql|jdbc|postgres|maria|mongo|amqp|file/i.test(scheme);
    return { at: index + slashes.length, credentials, host, path, parameters, hasNames, isWeb };
  });
}

/** The credentials end at the last `@`, unless what comes before it reads as a host and a path, as in `cdn/react@18`. */
function credentialsOf(rest: string, isWeb: boolean): string {
  if (!rest.includes('@')) return '';
  const hostAt = (isWeb ? PARAMETER_OR_DOMAIN : PARAMETER).exec(rest)?.index;
  const before = rest.slice(0, Math.max(0, rest.lastIndexOf('@', hostAt)));
  // `app:1234/abc` may be a port and a path, or a user and a password. Only on the web do such paths have an `@`.
  const mayBePath = isWeb || !/^[\w.-]+:/.test(before);
  const isPath = DOMAIN_OR_ROOT.test(before) || (HOST_AND_PATH.test(before) && !looksGenerated(before));
  return mayBePath && isPath ? '' : before;
}

/** Returns the password of an address, and its user if that is a token. */
export function loginOf({ at, credentials, hasNames }: Address) {
  const [user = '', password] = credentials.split(/:(.*)/s);
  const isToken = looksGenerated(user) || (password === undefined && !hasNames && /^(?=.*\d).{8}/.test(user));
  return [
    { name: 'a token in a URL', value: isToken ? user : '', at },
    { name: 'a password in a URL', value: password ?? '', at: at + user.length + 1 },
  ];
}

/** Returns the credentials and the query of an address. The name of a page's section stays, and so does a sentence's punctuation. */
export function privatePartsOf({ at, credentials, host, path, parameters }: Address) {
  const query = /^\?|=/.test(parameters) || looksGenerated(parameters) ? parameters.slice(1) : '';
  return [
    { name: 'a password in a URL', value: credentials, at },
    { name: 'a query', value: query.replace(/[.,:;)\]}>]{1,9}$/, ''), at: at + (credentials + host + path).length + 1 },
  ].filter(({ value }) => value !== '');
}

/**
 * Returns the secrets of an address, which a program may also log by themselves.
 * @param isCalled whether a program is set up to call the address, so that any part that looks generated is a key and no id
 */
export function secretsOf(address: Address, isCalled: boolean): Named[] {
  const { path, parameters, hasNames } = address;
  // A parser cuts a password at a character that is not encoded, and its error quotes the piece.
  const login = loginOf(address).flatMap(({ name, value }) =>
    [value, ...value.split(/[/?#@:]/).filter((piece) => /^(?=[^$]{6,}$).+[\dA-Z]/.test(piece))].map((value) => ({
      name,
      value,
    })),
  );
  const segments = hasNames ? [] : path.split(/\\*\//).filter(({ length }) => length >= KEY_LENGTH_MIN);
  const keys = [...segments, ...parameters.split(/[?&;#]/)].flatMap((part) => {
    const [, name = '', value = part] = /^([\w.%[\]-]+)=([^=].*)/.exec(part) ?? [];
    if (/^(key|auth)$/i.test(name) && (isCalled || looksGenerated(value))) return [{ name, value }];
    // A key may have a prefix or an ending, as in `bot12:KEY` and `KEY.json`.
    const pieces = isCalled ? [value, ...value.split(/[\s.:,/]/)] : [];
    return pieces.filter((piece) => looksGenerated(decoded(piece))).map((value) => ({ name: 'a key in a URL', value }));
  });
  return [...login, ...keys];
}

/**
 * Returns the beginning of a path, up to the last part that may be a key though it does not look generated: a long segment, a code
 * at a provider, or the end of a webhook's path. It may as well be a route.
 * @param setting the name under which the address was found
 */
export function privatePathOf({ host, path, isWeb }: Address, setting: string): string {
  if (!isWeb || path.includes('/.well-known/')) return '';
  const hasDomain = /\.[a-z]{2,}(:\d+)?$/i.test(host);
  const isCode = (segment: string) => hasDomain && /^(?!v\d+(alpha|beta))(?=.*\d)[a-z\d]{8,}$/i.test(segment);
  const segments = path.split('/');
  // These are masked by themselves. A webhook that has one needs no other key.
  const keys = segments.filter((segment) => segment.length >= KEY_LENGTH_MIN && looksGenerated(segment));
  const isWebhook = keys.length === 0 && /hook/i.test(setting + host + path);
  const mayBeKey = (segment: string) =>
    isWebhook ? segment !== '' : !keys.includes(segment) && (segment.length >= 20 || isCode(segment));
  return segments.slice(0, segments.findLastIndex(mayBeKey) + 1).join('/');
}

/** Returns the settings in a connection string of ADO.NET, ODBC, JDBC or libpq. */
export function settingsOfConnection(text: string): Named[] {
  if (!/^[\w ]+=.*[; ]\w+ ?=|^\S+:\/\/\S*;/.test(text)) return [];
  const bare = /;[\w ]+=/.test(text) ? String.raw`[^;]*[^;\s]` : String.raw`\S+`;
  const pair = String.raw`\b(\w+) ?= ?(?:'((?:\\.|''|[^'\\])*)'|"((?:""|[^"])*)"|\{((?:\}\}|[^}])*)\}|(${bare}))`;
  return [...text.matchAll(new RegExp(pair, 'g'))].map(([, name = '', ...values]) => ({
    name,
    value: values.join(''),
  }));
}

/** Sequences that are rare in words: letters beside digits, four consonants, and some pairs of letters. */
const RARE_LETTERS = /\d(?=[a-z])|[a-z](?=\d)|C(?=CCC|[jqxz])|[jqvxz](?=C)|q(?!u)|[fkw](?=[bcgmpv])|aa|ii|uu|yy/;
const RARE = new RegExp(RARE_LETTERS.source.replaceAll('C', '[b-df-hj-np-tv-xz]'), 'gi');

/** Whether a text cannot be read as words and numbers, unlike `recommendations`, `utf8mb4_unicode_ci` and `2024-02-15-preview`. */
export function looksGenerated(text: string): boolean {
  if (text.length < (/\d/.test(text) ? 8 : 12)) return false;
  const words = text.replace(/(?<=[a-z]{2})(?=[A-Z][a-z]{2})/g, ' ');
  const count = (sequences: RegExp) => words.match(sequences)?.length ?? 0;
  return (
    /[\da-f]{12}/i.test(text) || count(RARE) + count(/[a-z][A-Z]|[A-Z]{2}[a-z]|[a-z]{16}/g) >= 2 + text.length / 10
  );
}
