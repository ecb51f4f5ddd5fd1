/** Recognises secrets in a text by what stands around them, and files of secrets by their names. Pure. */
import { basename } from 'node:path';

/** A word without quotes is a variable in `code`. In a `message` it is a value only after `=`. */
export type TextKind = 'code' | 'message' | 'text';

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
  '(?:rediscli|basic)_auth',
  '(?<=[_.;-]|db|admin|user|root)(?<!(?:proxy|cgi|uwsgi|grpc|memcached)_)(?:pass|pwd?)',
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
const DIRECTIVE = String.raw`(?:requirepass|masterauth|auth-pass [\w-]+|--[\w.-]{0,40}${NAME}|redis-cli[^\n]{0,80}?[ "']-a)`;
/** Where a name leaves doubt, a value needs eight characters, with a letter and a digit. */
const GENERATED = String.raw`(?=[\w+/=.!-]{0,99}\d)(?=[\w+/=.!-]{0,99}[a-zA-Z])(?<value>[\w+/=.!-]{8,4096})`;
const LIKELY_NAME = String.raw`(?:_KEY|(?:PASSWORD|SECRET|TOKEN)_(?!\w{0,40}(?:FILE|PATH|NAME|HOST|ID)\b)[A-Z\d_]{1,40})`;

interface Pattern {
  readonly expression: RegExp;
  /** The default is the word in which the match begins. */
  readonly name?: string | undefined;
}

function pattern(source: string, name?: string): Pattern {
  return { expression: new RegExp(source, 'dgim'), name };
}

/** Only capitals count: `STRIPE_KEY` is likely a secret, and `cache_key` is not. */
function variablePattern(source: string): Pattern {
  return { expression: new RegExp(source, 'dgm') };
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
  pattern(String.raw`${NAME}(?::? &?str(?:ing)? =\s{1,40}| =\r?\n[ \t]{1,40})${QUOTED}`),
  pattern(String.raw`${NAME}(?<=(?:env|environ\.get|env\.fetch|OrDefault)\(["'][\w.-]{1,80})["'], ?${QUOTED}`),
  pattern(String.raw`(?:${NAME}(?<=\(["'][\w.-]{1,80})["'], ?|authorization${IS})["']${GENERATED}["']`),
  // A setting inside a string: `'host=db password=…'`.
  pattern(String.raw`${NAME}(?<=["'\x60](?:[\w ]{1,40}=[^\s"',;]{1,200}[ ;]){0,9}\w{1,40})=(?![?:@])${BARE}`),
  pattern(String.raw`(?:b64encode|btoa)\(b?["'][\w.@-]+:${BARE}`, 'an Authorization header'),
  pattern(`(?:https?|nats)://${GENERATED}(?<=//[^/]+)@`, 'a token in a URL'),
  pattern(String.raw`cookie: (?<value>[\w.-]+=[^\s"';]*(?:; [\w.-]+=[^\s"';]*)+)`),
  pattern(String.raw`NEO4J_AUTH\W{1,4}neo4j/${BARE}`),
  variablePattern(String.raw`(?:mysql|mariadb)[^\n]{0,120}?[ "']-p${BARE}`),
  variablePattern(`${LIKELY_NAME}${IS}["']${GENERATED}["']`),
];

const IN_MESSAGE: readonly Pattern[] = [...IN_CODE, pattern(`${NAME}=${BARE}`)];

const IN_TEXT: readonly Pattern[] = [
  ...IN_MESSAGE,
  variablePattern(`${LIKELY_NAME}${IS}${GENERATED}`),
  // In YAML, the value of a variable or a flag may be on the next line.
  pattern(String.raw`(?:${NAME}["']?\r?\n *value:|${DIRECTIVE}["']?\r?\n *-) ["']?(?!-)${BARE}`),
  pattern(String.raw`${NAME}(?: +=[ \t]*|:[ \t]+)${BARE}`),
  pattern(String.raw`${NAME}${BEGINS_LINE}[ \t]+${BARE};?$`),
  pattern(
    String.raw`(?:${NAME}|\bpass)${BEGINS_LINE}(?:[ \t]*=|:[ \t])[ \t]*(?<value>[^\s"'#].{0,500}?)(?=[,;]?[ \t]*$| #| \\$| \w+=)`,
  ),
];

const PATTERNS = { code: IN_CODE, message: IN_MESSAGE, text: IN_TEXT };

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
  for (const { expression, name } of PATTERNS[kind])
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

/** Returns the values in those columns of a CSV file that are named like a secret. */
export function secretCells(file: string, text: string): string[] {
  if (!/\.[ct]sv$/.test(file)) return [];
  const separator = /[,;\t]/.exec(text)?.[0] ?? ',';
  const cellsOf = (line: string) => line.split(separator).map((cell) => cell.trim().replace(/^"|"$/g, ''));
  const [header = '', ...rows] = text.split('\n');
  const isSecret = cellsOf(header).map(isSecretName);
  return isSecret.includes(true) ? rows.flatMap((row) => cellsOf(row).filter((_, column) => isSecret[column])) : [];
}

/** Whether the whole file is a secret. */
export function isSecretFile(file: string): boolean {
  const name = basename(file);
  if (isEnvironmentFile(file) || /\/\.(ssh|aws|kube|gnupg)\/|\/\.docker\/config\.json$/.test(file)) return true;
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
