/** Recognises secrets in a text by what stands around them. Pure. */
import { addressesIn, IN_ADDRESS, loginOf, privatePartsOf } from './addresses.ts';

/**
 * The kind of a text decides which forms count as a secret, besides the values that are known.
 * - `values`: none. This is for data, in which any text may be a value.
 * - `output`: only those that leave no doubt, such as a password in a URL. This is for Gameday's own text.
 * - `code`: also settings with a quoted value. A word without quotes is a variable.
 * - `record`: also `password=…`. This is for data that quote other programs, and whose own addresses must still work.
 * - `message`: also the credentials and the query of every URL. This is for what other programs log.
 * - `text`: every setting. This is for configuration files.
 * - `address`: all before an `@`, and the query. This is for one address, which need not be a valid URL.
 */
export type TextKind = 'values' | 'output' | 'code' | 'record' | 'message' | 'text' | 'address';

export interface FoundSecret {
  /** What the text calls it, such as `DB_PASSWORD`. */
  readonly name: string;
  readonly value: string;
  readonly at: number;
}

/** The endings of the names of secrets. nginx's `proxy_pass` and its like name servers, and etcd's token names a cluster. */
const NAME = `(?:${[
  'pass(?:word|wd|phrase)(?:_hash|_(?:sha256|double_sha1)_hex)?',
  'requirepass',
  '(?:master|primary)auth',
  '(?:(?:redis|valkey)(?:cli)?|basic)_auth',
  '(?<=[_.;-]|db|admin|user|root|store|key|ssh|bind)(?<!(?:proxy|cgi|uwsgi|grpc|memcached)_)(?:pass|pwd?)',
  'secret(?:_key_base)?',
  'token(?<!initial.cluster.token)',
  'root_token_id',
  'credentials?',
  'cookie',
  '(?:api|access|account|app|auth|secret|private|master|signing|encryption|gossip|shared|licen[sc]e)[_.-]?key',
].join('|')})`;
const QUOTED = String.raw`(?<quote>\\?["'\x60])(?<value>(?:\\.|[^\\\n]){1,4096}?)\k<quote>`;
const BARE = String.raw`(?<value>[^\s"'\x60\\,;]+?)(?=[)}\]]{0,9}(?:[\s"'\x60\\,;]|&\w{1,40}=|$))`;
const IS = String.raw`\\?["']?\]?[ \t]*(?::=|=>|={1,3}|!==?|:|\|\||\?\?)[ \t]*`;
const BEGINS_LINE = String.raw`(?<=^[ \t-]{0,40}(?:ENV |export )?[\w.-]{1,80})`;
const DIRECTIVE = String.raw`(?:requirepass|(?:master|primary)auth|auth-pass [\w.-]+|sentinel-pass|-setcookie|-(?<![\w-]-)(?:password|(?:src|dest)?(?:store|key)pass)|insecure-password|--(?!no-|ask-|skip-)[\w.-]{0,40}${NAME}|(?:redis|valkey|keydb)-(?:cli|benchmark)[^\n]{0,80}?[ "']-a)`;
/** Where a name leaves doubt, a value needs eight characters, with a letter and a digit. */
const GENERATED = String.raw`(?=[\w+/=.!-]{0,99}\d)(?=[\w+/=.!-]{0,99}[a-zA-Z])(?<value>[\w+/=.!-]{8,4096})`;
const LIKELY_NAME = String.raw`(?:_KEY|(?:PASSWORD|SECRET|TOKEN)_(?!\w{0,40}(?:FILE|PATH|NAME|HOST|ID)\b)[A-Z\d_]{1,40})`;
/** Separates a name from its value in a file, on a command line, or in a list of words. */
const THEN = String.raw`[ \t"',=:]{1,9}`;
const USER = String.raw`[a-z_][\w.@-]{0,80}:(?!//|\d{1,5}\b)`;
const ACL_RULE = String.raw`(?:on|off|(?:reset|all|no)\w*|[\w-]+-payload|[~%&+<>#(-]\S*)`;

export interface Pattern {
  readonly expression: RegExp;
  /** The default is the word in which the match begins. */
  readonly name?: string | undefined;
}

function pattern(source: string, name?: string): Pattern {
  return { expression: new RegExp(source, 'dgim'), name };
}

/** Only capitals count: `STRIPE_KEY` is likely a secret, and `cache_key` is not. */
function variablePattern(source: string, name?: string): Pattern {
  return { expression: new RegExp(source, 'dgm'), name };
}

const WITHOUT_DOUBT: readonly Pattern[] = [
  pattern(String.raw`(?<=[?&])(?:[\w-]{0,40}${NAME}|sig|signature)=(?<value>[^\s&"'\x60\\,;<>)}]+)`),
  pattern(
    String.raw`authorization\W{1,8}(?:Bearer|Basic|Token|ApiKey) (?<value>[\w.~+/=-]+)`,
    'an Authorization header',
  ),
  pattern(String.raw`\bBearer (?<value>[\w.~+/=-]{16,})`, 'an Authorization header'),
  pattern(String.raw`PRIVATE KEY-----(?:\s|\\n)+(?<value>[^-][^]{16,16384}?)(?:\s|\\n)*-----END`, 'a private key'),
  pattern(String.raw`\b(?<value>(?:gh[opsu]_|github_pat_|glpat-|xox[abp]-|[sr]k_(?:live|test)_)[\w-]{10,})`, 'a token'),
  pattern(String.raw`\b(?<value>AKIA[A-Z0-9]{16}\b|eyJ[\w-]{8,4096}\.[\w-]{8,}\.[\w-]+)`, 'a token'),
  pattern(String.raw`hooks\.slack\.com/services/(?<value>[\w/]+)`, 'a webhook'),
  pattern(String.raw`${NAME}\\?": ?${QUOTED}`),
];

/** The settings of servers and their clients in which no name says that a secret follows. */
const OF_SERVERS: readonly Pattern[] = [
  // `user:password`, as Galera, HAProxy, ZooKeeper, Kafka's schema registry and etcd take it.
  pattern(`(?:[_.-]auth|stats auth|addauth digest|superDigest|user[._]info|ETCDCTL_USER)${THEN}${USER}${BARE}`),
  pattern(String.raw`etcdctl[^\n]{0,200}?(?:--user|user${THEN}add)${THEN}${USER}${BARE}`),
  // A rule of a Redis or Valkey ACL. A user may have several passwords.
  pattern(
    String.raw` [>#](?<=\b(?:set)?user [\w.:@-]+(?: ${ACL_RULE}){0,30} .)(?![=>&])(?<value>[^\s"'\x60\\]{2,})(?<! #\S{0,63})`,
    'a password in an ACL',
  ),
  variablePattern(String.raw`"(?:AUTH|auth)"(?: "[^"\n]{1,80}")? "(?<value>[^"\n]{1,500})"`, 'an AUTH password'),
  pattern(String.raw`user_(?<=LoginModule(?:[^;]|;(?=\S)){1,2000})[\w.@-]+ ?= ?${QUOTED}`, 'a JAAS password'),
  // PostgreSQL doubles the quotes of a connection string in its configuration.
  pattern(String.raw`password ?= ?''(?<value>[^'\s,;)][^'\n]{0,500})''`),
  pattern(String.raw`(?:password ?\(|identified (?:with \w+ )?(?:by|as) )${QUOTED}`, 'a password in SQL'),
  variablePattern(
    String.raw`\b(?:mongo(?:sh|dump|restore)?|cqlsh|rabbitmqadmin|sshpass|couchbase-cli)(?=[ "'])[^\n;&|]{0,200}?[ "']-p${THEN}(?!-)${BARE}`,
  ),
  variablePattern(String.raw`\b(?:sqlcmd|mosquitto_[ps]ub)[^\n;&|]{0,200}?[ "']-P${THEN}${BARE}`),
  pattern(String.raw`--auth(?:(?<=nats[^\n]{1,200})|(?=${THEN}(?!scram-|md5)[^\s"']*\d))${THEN}(?!-)${BARE}`),
  variablePattern(String.raw`\b(?<value>S[UAO][A-Z2-7]{56})\b`, 'a NATS seed'),
  pattern(`rabbitmqctl${THEN}(?:add_user|change_password|authenticate_user)${THEN}[\\w.@-]+${THEN}${BARE}`),
  // An Erlang term, and a property in the XML of Hadoop.
  pattern(String.raw`${NAME}(?<=\{\w{1,40}), ?(?:<<)?${QUOTED}`),
  pattern(String.raw`${NAME}</name>\s*<value>(?<value>[^<\n]{1,500})<`),
  pattern(`${NAME}" value=${QUOTED}`),
  pattern(String.raw`jdbc:oracle:\w+:\w+/(?<value>[^\s@"']{1,200})@`, 'a password in a URL'),
  pattern(`-pass(?:in|out|word)?${THEN}pass:${BARE}`, 'an OpenSSL password'),
  pattern(
    String.raw`\blogin \S+ password (?<=(?:machine \S+|default)\s+login \S+ password )${BARE}`,
    'a netrc password',
  ),
  pattern(String.raw`set[_-]header [\w-]{0,40}${NAME} +["']?${BARE}`, 'a header'),
  pattern(`(?:client-key-data|initial_management)${THEN}${GENERATED}`),
  pattern(String.raw`htpasswd(?: -\w+)* -\w*b\w*(?: -\w+)*(?: [^\s>|;&#]+){1,2} ["']?(?![>|&#]|\d>)${BARE}`),
  pattern(String.raw`\bmc (?:alias set|config host add) [^\n]{1,80}?https?://\S+ \S+ ["']?${BARE}`, 'a MinIO password'),
  variablePattern(String.raw`\bldap(?:search|add|modify|delete|whoami)[^\n;&|]{0,200}?[ "']-w${THEN}${BARE}`),
  pattern(String.raw`^\[admins\]\r?\n[\w.@-]+ *= *${BARE}`, 'a CouchDB password'),
  pattern(String.raw`(?:routing|service)_key${THEN}(?<value>[a-z\d]{32})\b`, 'a PagerDuty key'),
  // The gossip key of Consul and Nomad.
  pattern(String.raw`\bencrypt${THEN}(?<value>[\w+/]{22,43}==?)`),
];

const IN_CODE: readonly Pattern[] = [
  ...WITHOUT_DOUBT,
  ...OF_SERVERS,
  pattern(String.raw`curl [^\n]{0,200}?(?:-[sfkL]{0,4}u|--user) ["']?[\w.@-]+:${BARE}`, 'a curl password'),
  pattern(String.raw`${NAME}:-(?<value>[^\s}]{1,500})\}`),
  pattern(String.raw`${NAME}>(?<value>[^\s<]{1,500})</`),
  pattern(String.raw`:(?<value>[^\s:"']{1,200})@tcp\(`, 'a password in a URL'),
  pattern(String.raw`(?:${NAME}|\b(?:pass|pwd)(?=["']?: ?["']))${IS}${QUOTED}`),
  pattern(String.raw`${DIRECTIVE}(?:["']?,\s*| +)${QUOTED}`),
  pattern(`${DIRECTIVE}(?:=| +(?!-))${BARE}`),
  pattern(String.raw`password '(?<value>[^\s',)+;\]][^\n']{0,200})'`),
  pattern(String.raw`${NAME}(?::? &?str(?:ing)? =\s{1,40}| =\r?\n[ \t]{1,40})${QUOTED}`),
  pattern(String.raw`${NAME}(?<=(?:env|environ\.get|env\.fetch|OrDefault)\(["'][\w.-]{1,80})["'], ?${QUOTED}`),
  pattern(String.raw`(?:${NAME}(?<=\(["'][\w.-]{1,80})["'], ?|authorization${IS})["']${GENERATED}["']`),
  // A setting inside a string: `'host=db password=…'`.
  pattern(String.raw`${NAME}(?<=["'\x60](?:[\w ]{1,40}=[^\s"',;]{1,200}[ ;]){0,9}\w{1,40})=(?![?:@])${BARE}`),
  pattern(
    String.raw`(?:b64encode|btoa|Buffer\.from(?=[^\n]{1,200}base64))\(b?["'\x60][\w.@-]+:${BARE}`,
    'an Authorization header',
  ),
  pattern(String.raw`cookie: (?<value>[\w.-]+=[^\s"';]*(?:; [\w.-]+=[^\s"';]*)+)`),
  pattern(String.raw`NEO4J_AUTH\W{1,4}neo4j/${BARE}`),
  variablePattern(String.raw`(?:mysql|mariadb)[^\n]{0,120}?[ "']-p${BARE}`),
  variablePattern(`${LIKELY_NAME}${IS}["']${GENERATED}["']`),
];

/** `==` and `=~` compare, as in PromQL. */
const ASSIGNMENT = pattern(String.raw`${NAME}=(?!=|~[\\"'\x60 ])${BARE}`);

const IN_MESSAGE: readonly Pattern[] = [
  ...IN_CODE,
  ASSIGNMENT,
  variablePattern(`${LIKELY_NAME}${IS}${GENERATED}`),
  // After a colon, a message may go on with its reason: `cannot refresh token: connection refused`.
  pattern(String.raw`(?:${NAME}|\bpass)(?: += *|: +)(?=\S{0,99}[a-z]\S{0,99}\d|[a-z]{16})(?=\S{8})${BARE}`),
  pattern(String.raw`(?:pass(?:word|wd|phrase)|secret)(?: += *|: +)${BARE}(?! [a-z/]+\b(?![=:]))`),
];

const IN_TEXT: readonly Pattern[] = [
  ...IN_MESSAGE,
  pattern(
    String.raw`^(?:[a-z/][\w./-]*|[\d.]{7,15}|\*):(?:\d{2,5}|\*):[\w*-]+:[\w*.@-]+:(?<value>\S.*)`,
    'a pgpass password',
  ),
  pattern(String.raw`${NAME}: [|>][+-]?\r?\n +(?<value>[^\s-].*)`),
  pattern(String.raw`${NAME}${BEGINS_LINE}[ \t]+${QUOTED}`),
  pattern(`_passwords${IS}["']?${BARE}`),
  // In YAML, the value of a variable or a flag may be on the next line.
  pattern(String.raw`(?:${NAME}["']?\r?\n *value:|${DIRECTIVE}["']?\r?\n *-) ["']?(?!-)${BARE}`),
  pattern(String.raw`${NAME}(?: +=[ \t]*|:[ \t]+)${BARE}`),
  pattern(String.raw`${NAME}${BEGINS_LINE}[ \t]+${BARE};?$`),
  pattern(
    String.raw`(?:${NAME}|\bpass)${BEGINS_LINE}(?:[ \t]*=|:[ \t])[ \t]*(?<value>[^\s"'#].{0,500}?)(?=[,;]?[ \t]*$| #| \\$| \w+=)`,
  ),
];

const PATTERNS: Readonly<Record<TextKind, readonly Pattern[]>> = {
  values: [],
  output: [...WITHOUT_DOUBT, ASSIGNMENT],
  code: IN_CODE,
  record: IN_MESSAGE,
  message: IN_MESSAGE,
  text: IN_TEXT,
  address: [
    // A URL parser takes any number of slashes after `http:`, and backslashes too.
    pattern(String.raw`(?:https?:[/\\]*|//)(?<value>[^]+)@`, 'a password in a URL'),
    pattern(String.raw`(?:https?:|//)[^\s?"]*\?(?<value>[^\s"]+)`, 'a query'),
  ],
};

/** The query of a request that is logged without its host, as in `GET /geocode?key=…`. */
const QUERY = pattern(String.raw`\?(?<=[\w/]\?)(?<value>[\w.%[\]-]+=${IN_ADDRESS}*(?<![.,:;)\]}>=]))`, 'a query');

/** Every match of a pattern has one of these. Most lines have none, and one search is much quicker than fifty. */
const HINT = new RegExp(
  [
    String.raw`pass|pw|secret|token|credential|cookie|auth|bearer|encrypt|digest|identified|key(?<=[\w.-]key|private key)`,
    String.raw`@(?<=:\S{1,800})|sig(?:nature)?=|gh[opsu]_|_pat_|glpat-|xox|k_live|k_test|akia|eyj|hooks\.|s[uao][a-z2-7]{56}`,
    String.raw`user [\w.:@-]+ ${ACL_RULE}|user[._]info|LoginModule|curl |etcdctl|mqctl|initial_man|-[ap](?<=[ "']..)|b64|btoa|base64`,
    String.raw`:[\d*]+:[\w*-]+:[\w*.@-]+:|mc alias|mc config|ldap|\[admins`,
  ].join('|'),
  'gi',
);
/** A private key and a section of JAAS span many lines. Other settings end on the next line at the latest. */
const BLOCK = /PRIVATE KEY|LoginModule/;
const BLOCK_LENGTH_MAX = 20_000;

/** Variables, templates, and the beginnings of nested values. */
const REFERENCE = /\$[{(]|^\$+([A-Z_\d]+|[a-z_]+)$|^\{(\{|\w+\}?$)|^[[<]\w*[\]>]?$|^[{(|>=]+[+-]?$|^[{[]["\s]|^%\w$/;
/** A selector up to a label's value, which names a token or a secret: `trades_total{token="`. */
const LABEL_MATCHER = /_[a-z\d]+\{(?:[^{}\n]*, ?)?(?:token|secret|cookie|credential)!?=\\?"$/;
const SELECTOR_LENGTH_MAX = 200;
const NO_SECRETS = [
  /^(true|false|null|none|undefined|yes|no|on|off|\d{1,3})$/i,
  // The modes of a setting such as `fencing_token` or `sticky_cookie`.
  /^(enabled|disabled|always|never|auto|required|optional|strict|lax)$/,
  // The values of `typeof token`, and of `credentials` in a call of `fetch`.
  /^(string|object|function|number|include|omit|same-origin)$/,
  // The path of a file that holds the secret. Base64 may begin with a slash too, but hardly with a word between two.
  /^\/[a-z.][a-z\d_./-]*$|^(\.\.?|~|\/[A-Za-z][a-z]{2,})\//,
  // The version of a package, such as `jsonwebtoken`.
  /^[\^~]\d[\d.x|^ ]*$|^[\^~]?\d+\.\d+\.[\dx]|^latest$/,
  // A mask.
  /^(\*+|X+|…|\.{3}|REDACTEDX*|\[(secret|redacted|hidden)\])$/,
];
const SECRET_NAME = new RegExp(`${NAME}$|^pass$`, 'i');
/** These variables say something about a secret, or name a key of the data. */
const OTHER_NAME =
  /_(FILE|PATH|DIR|NAME|HOST|URL|ENCRYPTION|ALGORITHM|METHOD|TYPE|POLICY|TTL|ITERATIONS|ROUNDS|TIMEOUT|SECONDS|MS)$|(ROUTING|PARTITION|SHARD|CACHE|SORT|PUBLIC)_KEY$/;

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) || (/_KEY$|(^|_)(SECRET|PASSWORD)_|_PASSWORDS$/.test(name) && !OTHER_NAME.test(name));
}

export function mayBeSecret(value: string): boolean {
  return value.trim() !== '' && !NO_SECRETS.some((form) => form.test(value));
}

/** Whether a value may be a secret itself, and is no variable or template that stands for one. */
export function isLiteral({ value }: Pick<FoundSecret, 'value'>): boolean {
  return mayBeSecret(value) && !REFERENCE.test(value);
}

/** Whether a value may be generated, whatever its name. */
export function looksRandom(value: string): boolean {
  return /^[\w+=-][\w+/=-]{11,}$/.test(value) && /\d/.test(value) && /[a-z]/i.test(value);
}

/** Returns the patterns for a setting that a manifest declares as secret. */
export function patternsOfSetting(name: string): Pattern[] {
  const word = String.raw`(?<![a-z\d_])${name.replace(/[^\w-]/g, '\\$&').replace(/[_-]/g, '[_-]')}`;
  return [
    pattern(String.raw`${word}(?:${IS}|[ \t]+)${QUOTED}`, name),
    pattern(`${word}=${BARE}`, name),
    pattern(String.raw`(?:--|^[ \t]*)${word}(?:[ \t]*[=:])?[ \t]+${BARE}(?=;?[ \t]*$| [#-])`, name),
  ];
}

/** @param declared further patterns, from `patternsOfSetting` */
export function findSecrets(text: string, kind: TextKind, declared: readonly Pattern[] = []): FoundSecret[] {
  if (kind === 'values' || kind === 'address') return search(text, PATTERNS[kind]);
  const found = hintedParts(text).flatMap(({ from, to }) => search(text.slice(from, to), PATTERNS[kind], from));
  const inAddresses =
    kind === 'message'
      ? addressesIn(text)
          .flatMap(privatePartsOf)
          .concat(search(text, [QUERY]))
      : addressesIn(text).flatMap(loginOf).filter(isLiteral);
  return found.concat(inAddresses, search(text, declared));
}

/** Returns the runs of whole lines in which a pattern may match. */
function hintedParts(text: string): { from: number; to: number }[] {
  const parts: { from: number; to: number }[] = [];
  const nextLine = (at: number) => text.indexOf('\n', at) + 1 || text.length;
  for (let hint = HINT.exec(text); hint !== null; hint = HINT.exec(text)) {
    const from = text.lastIndexOf('\n', hint.index) + 1;
    const end = nextLine(hint.index);
    const to = nextLine(BLOCK.test(text.slice(from, end)) ? end + BLOCK_LENGTH_MAX : end);
    const last = parts.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else parts.push({ from, to });
    HINT.lastIndex = end;
  }
  return parts;
}

function search(text: string, patterns: readonly Pattern[], offset = 0): FoundSecret[] {
  const found = [];
  for (const { expression, name } of patterns)
    for (const match of matchesOf(expression, text)) {
      const value = match.groups!.value!;
      // The quote may end a string, or begin an empty one.
      if (/^\s*[+,)]\s|^\s.*\s$|^[}\]]*,[{[]*$/.test(value)) continue;
      const at = match.indices!.groups!.value![0];
      if (!looksRandom(value) && LABEL_MATCHER.test(text.slice(Math.max(0, at - SELECTOR_LENGTH_MAX), at))) continue;
      if (!isLiteral({ value }) || value.startsWith(match.groups!.quote ?? '\n')) continue;
      found.push({ name: name ?? wordAt(text, match.index), value, at: offset + at });
    }
  return found;
}

/** `matchAll` would copy the expression, which takes longer than the search of a short text. */
function matchesOf(expression: RegExp, text: string): RegExpExecArray[] {
  const matches = [];
  for (let match = expression.exec(text); match !== null; match = expression.exec(text)) matches.push(match);
  return matches;
}

function wordAt(text: string, at: number): string {
  const before = text
    .slice(Math.max(0, at - 40), at)
    .split(/\\n|[^\w-]/)
    .at(-1);
  return `${before}${text.slice(at, at + 60).split(/[^\w-]/)[0]}`;
}
