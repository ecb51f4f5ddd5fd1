/** Recognises secrets in a text by what stands around them, and files of secrets by their names. Pure. */
import { basename } from 'node:path';

/** In `code`, a word without quotes is a variable and no value. */
export type TextKind = 'code' | 'text';

export interface FoundSecret {
  /** What the text calls it, such as `DB_PASSWORD`. */
  readonly name: string;
  readonly value: string;
  readonly at: number;
}

/** The endings of the names of secrets. nginx's `proxy_pass` and its like name servers. */
const NAME = `(?:${[
  'pass(?:word|wd|phrase)',
  'requirepass',
  'masterauth',
  '(?<=[_.-])(?<!(?:proxy|cgi|uwsgi|grpc|memcached)_)(?:pass|pwd?)',
  'secret(?:_key_base)?',
  'token',
  'credentials?',
  'cookie',
  '(?:api|access|account|app|auth|secret|private|master|signing|encryption|licen[sc]e)[_.-]?key',
].join('|')})`;
const QUOTED = String.raw`(?<quote>\\?["'\x60])(?<value>(?:\\.|[^\\\n]){1,4096}?)\k<quote>`;
const BARE = String.raw`(?<value>[^\s"'\x60\\,;]+?)(?=[)}\]]{0,9}(?:[\s"'\x60\\,;]|&\w{1,40}=|$))`;
const IS = String.raw`\\?["']?\]?[ \t]*(?::=|=>|={1,3}|!==?|:|\|\||\?\?)[ \t]*`;
const BEGINS_LINE = String.raw`(?<=^[ \t-]{0,40}(?:ENV |export )?[\w.-]{1,80})`;
const DIRECTIVE = String.raw`(?:requirepass|masterauth|auth-pass [\w-]+|--[\w.-]{0,40}${NAME}|redis-cli[^\n]{0,80}? -a)`;

interface Pattern {
  readonly expression: RegExp;
  /** The default is the word in which the match begins. */
  readonly name?: string | undefined;
}

function pattern(source: string, name?: string): Pattern {
  return { expression: new RegExp(source, 'dgim'), name };
}

const IN_CODE: readonly Pattern[] = [
  pattern(String.raw`://[^\s/:@"']{0,200}:(?<value>[^\s/"']{1,500})@`, 'a password in a URL'),
  pattern(String.raw`(?<=[?&])(?:[\w-]{0,40}${NAME}|sig|signature)=(?<value>[^\s&"'\x60\\,;<>)}]+)`),
  pattern(String.raw`authorization\W{1,8}(?:Bearer|Basic|Token) (?<value>[\w.~+/=-]+)`, 'an Authorization header'),
  pattern(String.raw`\bBearer (?<value>[\w.~+/=-]{16,})`, 'an Authorization header'),
  pattern(String.raw`PRIVATE KEY-----(?:\s|\\n)+(?<value>[^-][^]{16,16384}?)(?:\s|\\n)*-----END`, 'a private key'),
  pattern(String.raw`\b(?<value>(?:gh[opsu]_|github_pat_|glpat-|xox[abp]-|[sr]k_(?:live|test)_)[\w-]{10,})`, 'a token'),
  pattern(String.raw`\b(?<value>AKIA[A-Z0-9]{16}\b|eyJ[\w-]{8,4096}\.[\w-]{8,}\.[\w-]+)`, 'a token'),
  pattern(String.raw`hooks\.slack\.com/services/(?<value>[\w/]+)`, 'a webhook'),
  pattern(String.raw`curl [^\n]{0,200}?(?:-u|--user) ["']?[\w.@-]+:${BARE}`, 'a password of curl'),
  pattern(String.raw`${NAME}:-(?<value>[^\s}]{1,500})\}`),
  pattern(String.raw`${NAME}>(?<value>[^\s<]{1,500})</`),
  pattern(String.raw`:(?<value>[^\s:"']{1,200})@tcp\(`, 'a password in a URL'),
  pattern(String.raw`\buser [\w-]+ on >${BARE}`, 'a password in an ACL'),
  pattern(String.raw`(?:${NAME}|\bpass(?=["']?: ["']))${IS}${QUOTED}`),
  pattern(String.raw`${DIRECTIVE}(?:["']?,\s*| +)${QUOTED}`),
  pattern(`${DIRECTIVE}(?:=| +(?!-))${BARE}`),
  pattern(String.raw`(?:password|identified by) '(?<value>[^\s',)][^\s']*)'`),
];

const IN_TEXT: readonly Pattern[] = [
  ...IN_CODE,
  pattern(String.raw`${NAME}(?:=| +=[ \t]*|:[ \t]+)${BARE}`),
  pattern(String.raw`${NAME}${BEGINS_LINE}[ \t]+${BARE};?$`),
  pattern(
    String.raw`(?:${NAME}|\bpass)${BEGINS_LINE}(?:[ \t]*=|:[ \t])[ \t]*(?<value>[^\s"'#].{0,500}?)(?=[,;]?[ \t]*$| #| \\$| \w+=)`,
  ),
];

/** Variables, templates, and the beginnings of nested values. */
const REFERENCE = /\$[{(]|^\$+([A-Z_\d]+|[a-z_]+)$|^\{(\{|\w+\}?$)|^[[<]\w*[\]>]?$|^[{(|>=]+[+-]?$|^[{[]["\s]|^%\w$/;
const NO_SECRETS = [
  /^(true|false|null|none|undefined|yes|no|on|off|\d{1,3})$/i,
  // The values of `typeof token`, and of `credentials` in a call of `fetch`.
  /^(string|object|function|number|include|omit|same-origin)$/,
  // The path of a file that holds the secret.
  /^\.{0,2}\/[a-z.][a-z\d_./-]*$/,
  // The version of a package, such as `jsonwebtoken`.
  /^[\^~]\d[\d.x|^ ]*$|^[\^~]?\d+\.\d+\.[\dx]|^latest$/,
  // A mask.
  /^(\*+|X+|REDACTEDX*|\[secret\])$/,
];
const SECRET_NAME = new RegExp(`${NAME}$|^pass$`, 'i');

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) || /_KEY$|(^|_)(SECRET|PASSWORD)_(?!FILE|PATH)/.test(name);
}

export function mayBeSecret(value: string): boolean {
  return value.trim() !== '' && !NO_SECRETS.some((form) => form.test(value));
}

/** Whether a value looks generated, whatever its name. */
export function looksRandom(value: string): boolean {
  return /^[\w+=-][\w+/=-]{11,}$/.test(value) && /\d/.test(value) && /[a-z]/i.test(value);
}

export function* findSecrets(text: string, kind: TextKind): Iterable<FoundSecret> {
  for (const { expression, name } of kind === 'code' ? IN_CODE : IN_TEXT)
    for (const match of text.matchAll(expression)) {
      const value = match.groups!.value!;
      // The quote may end a string, or begin an empty one.
      if (/^\s*[+,)]\s|^\s.*\s$/.test(value)) continue;
      if (!mayBeSecret(value) || REFERENCE.test(value) || value.startsWith(match.groups!.quote ?? '\n')) continue;
      yield { name: name ?? wordAt(text, match.index), value, at: match.indices!.groups!.value![0] };
    }
}

function wordAt(text: string, at: number): string {
  const before = text
    .slice(Math.max(0, at - 40), at)
    .split(/\\n|[^\w-]/)
    .at(-1);
  return `${before}${text.slice(at, at + 60).split(/[^\w-]/)[0]}`;
}

export function kindOf(file: string): TextKind {
  return /\.([cm]?[jt]sx?|json|py|go|rs|rb|java|kt|scala|cs|c|cc|cpp|h|php|lua|exs?|sql|proto|html)$/.test(file)
    ? 'code'
    : 'text';
}

export function isEnvironmentFile(file: string): boolean {
  return /^\.env|\.env$/.test(basename(file));
}

/** Whether the whole file is a secret. */
export function isSecretFile(file: string): boolean {
  const name = basename(file);
  if (isEnvironmentFile(file) || /\/\.(ssh|aws|kube|docker|gnupg)\//.test(file)) return true;
  if (
    /\.(key|p12|pfx|jks|tfstate|tfvars)$|key\.pem$|^id_(rsa|ed25519|ecdsa)|^\.(npmrc|netrc|pgpass)$|kubeconfig/.test(
      name,
    )
  )
    return true;
  const isData = /^\.?[^.]+$|\.(txt|json|ya?ml|csv)$/.test(name);
  return (
    isData && (/(secret|passw(or)?d|credential|token|api.?key)s?(\.|$)/i.test(name) || /\/secrets\/[^/]+$/.test(file))
  );
}
