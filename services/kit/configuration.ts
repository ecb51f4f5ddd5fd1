import { parseArgs } from 'node:util';
import { Ajv } from 'ajv';
import { nearest } from '../../basics/suggestion.ts';
import { wrap } from '../../basics/wrap.ts';
import { describeViolation } from './schema.ts';

/** The width of the help text, in columns. */
const WIDTH = 80;

/** Describes a setting in JSON Schema, with further fields for its variables and its help text. */
export interface Setting {
  readonly type: 'string' | 'integer' | 'number' | 'boolean';
  readonly description: string;
  readonly default?: string | number | boolean;
  /** These variables are read before the generated name. The first one that is set wins. */
  readonly environment?: readonly string[];
  /**
   * The variables are defined by a standard that allows more values than this setting does. An invalid value counts as
   * absent.
   */
  readonly isStandardVariable?: boolean;
  /** The placeholder for the value in the help text, e.g. `PORT`. */
  readonly placeholder?: string;
  /** Messages never show the value of a secret. */
  readonly secret?: boolean;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly enum?: readonly (string | number)[];
}

export interface ConfigurationSchema {
  /** The command's name, for messages and the help. */
  readonly command: string;
  readonly summary: string;
  /** Setting `electionTicks` is the flag `--election-ticks` and the variable `<prefix>ELECTION_TICKS`. */
  readonly environmentPrefix: string;
  readonly settings: Readonly<Record<string, Setting>>;
  readonly required: readonly string[];
  /** The help ends with these lines. */
  readonly examples?: readonly string[];
}

interface TypeNames {
  string: string;
  integer: number;
  number: number;
  boolean: boolean;
}

/** The values of a schema that is written `as const satisfies ConfigurationSchema`. */
export type Values<S extends ConfigurationSchema> = {
  readonly [K in keyof S['settings']]:
    | (S['settings'][K] extends { enum: readonly (infer V)[] } ? V : TypeNames[S['settings'][K]['type']])
    | (S['settings'][K] extends { default: unknown } ? never : K extends S['required'][number] ? never : undefined);
};

export type Environment = Readonly<Record<string, string | undefined>>;

/** A command line that ends the program instead of starting it. */
type Ending =
  | { readonly kind: 'help'; readonly text: string }
  | { readonly kind: 'version' }
  /** The program exits with 2. */
  | { readonly kind: 'invalid'; readonly message: string };

type Parsed<S extends ConfigurationSchema> = { readonly kind: 'values'; readonly values: Values<S> } | Ending;

/** The result after a program has checked the values against each other, and completed them. */
export type ParsedConfig<Config> = { readonly kind: 'config'; readonly config: Config } | Ending;

export function invalid(message: string): Ending {
  return { kind: 'invalid', message };
}

/**
 * Takes each value from its flag, else its variable, else its default, and validates it. It does not read `process`.
 * An empty environment variable counts as absent.
 */
export function parseConfiguration<S extends ConfigurationSchema>(
  schema: S,
  argv: readonly string[],
  environment: Environment,
): Parsed<S> {
  const flags = readFlags(schema, argv);
  if (typeof flags === 'string') return invalid(flags);
  if (flags.has('help')) return { kind: 'help', text: helpText(schema) };
  if (flags.has('version')) return { kind: 'version' };
  const { values, origins } = collectValues(schema, flags, environment);
  const message = firstViolation(schema, values, origins);
  return message === null ? { kind: 'values', values: values as Values<S> } : invalid(message);
}

function helpText(schema: ConfigurationSchema): string {
  const settings = Object.entries(schema.settings);
  const flags = settings.map(
    ([name, setting]): Row => [`${flagOf(name)}${formatPlaceholder(setting)}`, remarks(setting)],
  );
  const required = schema.required.map((name) => `${flagOf(name)}${formatPlaceholder(schema.settings[name]!)}`);
  const [first] = [...schema.required, ...settings.map(([name]) => name)];
  const others = settings.flatMap(([name, { environment = [] }]) =>
    environment.map((variable): Row => [variable, `Same as ${flagOf(name)}`]),
  );
  return [
    `${schema.command}: ${schema.summary}`,
    '',
    `Usage: ${[schema.command, ...required, '[flags]'].join(' ')}`,
    '',
    'Flags:',
    rows([...flags, ['--help', 'Show this help'], ['--version', 'Show the version']]),
    '',
    'Environment variables:',
    `  ${wrap(`Each flag can be set by an environment variable, e.g. ${flagOf(first!)} by ${variableNames(schema, first!).at(-1)}. Flags take precedence.`, WIDTH - 2, 2)}`,
    ...(others.length === 0 ? [] : [rows(others)]),
    ...(schema.examples === undefined ? [] : ['', 'Examples:', ...schema.examples.map((line) => `  ${line}`)]),
    '',
  ].join('\n');
}

type Row = readonly [string, string];

/** Formats two columns, and wraps the second. */
function rows(all: readonly Row[]): string {
  const indent = Math.max(...all.map(([left]) => left.length)) + 4;
  return all
    .map(
      ([left, right]) =>
        `  ${left}`.padEnd(indent) + wrap(right, WIDTH - indent, 0).replaceAll('\n', `\n${' '.repeat(indent)}`),
    )
    .join('\n');
}

function formatPlaceholder({ type, placeholder = type.toUpperCase() }: Setting): string {
  return type === 'boolean' ? '' : ` ${placeholder}`;
}

function remarks({ description, default: value, enum: choices }: Setting): string {
  const remarks = [
    ...(choices === undefined ? [] : [`choices: ${choices.join(', ')}`]),
    ...(value === undefined || value === false ? [] : [`default: ${value}`]),
  ];
  return remarks.length === 0 ? description : `${description} (${remarks.join('; ')})`;
}

/** Returns the text of each flag by the name of its setting, or an error message. */
function readFlags(schema: ConfigurationSchema, argv: readonly string[]): Map<string, string> | string {
  const nameOf = new Map([...Object.keys(schema.settings), 'help', 'version'].map((name) => [flagOf(name), name]));
  const isBoolean = (name: string) =>
    schema.settings[name]?.type === 'boolean' || name === 'help' || name === 'version';
  const options = Object.fromEntries(
    [...nameOf].map(([flag, name]) => [flag.slice(2), { type: isBoolean(name) ? 'boolean' : 'string' } as const]),
  );
  const { tokens } = parseArgs({ args: [...argv], options, strict: false, allowPositionals: true, tokens: true });
  const flags = new Map<string, string>();
  for (const token of tokens) {
    if (token.kind === 'positional') return `unexpected argument "${token.value}"${seeHelp(schema)}`;
    if (token.kind !== 'option') continue;
    const name = nameOf.get(token.rawName);
    if (name === undefined) return unknownFlag(schema, token.rawName, [...nameOf.keys()]);
    if (flags.has(name)) return `${token.rawName} is given twice${seeHelp(schema)}`;
    const swallowed = token.inlineValue === false && nameOf.has(token.value);
    if (!isBoolean(name) && (token.value === undefined || swallowed))
      return `${token.rawName} requires a value${seeHelp(schema)}`;
    flags.set(name, token.value ?? 'true');
  }
  return flags;
}

function unknownFlag(schema: ConfigurationSchema, flag: string, known: readonly string[]): string {
  const meant = nearest(flag, known);
  return `unknown flag ${flag}${meant === undefined ? '' : `: did you mean ${meant}?`}${seeHelp(schema)}`;
}

function seeHelp(schema: ConfigurationSchema): string {
  return ` (${schema.command} --help lists the flags)`;
}

interface Collected {
  readonly values: Record<string, unknown>;
  /** The source of each value, as a user would write it: `--port` or `$LOG_LEVEL`. */
  readonly origins: Readonly<Record<string, string>>;
}

function collectValues(
  schema: ConfigurationSchema,
  flags: ReadonlyMap<string, string>,
  environment: Environment,
): Collected {
  const values: Record<string, unknown> = {};
  const origins: Record<string, string> = {};
  for (const [name, setting] of Object.entries(schema.settings)) {
    const variable = variableNames(schema, name).find((candidate) => {
      const value = environment[candidate] ?? '';
      const isStandard = setting.isStandardVariable === true && setting.environment?.includes(candidate) === true;
      return value !== '' && (!isStandard || createValidator().validate({ properties: { value: setting } }, { value }));
    });
    const text = flags.get(name) ?? (variable === undefined ? undefined : environment[variable]);
    if (text !== undefined) values[name] = setting.type === 'boolean' ? booleanText(text) : text;
    else if (setting.default !== undefined) values[name] = setting.default;
    origins[name] = flags.has(name) || variable === undefined ? flagOf(name) : `$${variable}`;
  }
  return { values, origins };
}

/** Shells write 1 and 0; JSON Schema knows true and false. */
function booleanText(text: string): string {
  return text === '1' ? 'true' : text === '0' ? 'false' : text;
}

/** Returns a message for the first invalid value. It also converts texts to numbers and booleans, in place. */
function firstViolation(
  schema: ConfigurationSchema,
  values: Record<string, unknown>,
  origins: Readonly<Record<string, string>>,
): string | null {
  const missing = schema.required.find((name) => values[name] === undefined);
  if (missing !== undefined) return `${flagOf(missing)} is required${seeHelp(schema)}`;
  const ajv = createValidator();
  if (ajv.validate({ type: 'object', properties: schema.settings }, values)) return null;
  const error = ajv.errors![0]!;
  const name = error.instancePath.slice(1);
  const shown = schema.settings[name]?.secret === true ? { ...error, data: '(secret)' } : error;
  return describeViolation({ ...shown, instancePath: '' }, origins[name] ?? name);
}

/** Creates a validator that coerces texts. It runs only once, so it skips the optimisation of its code. */
function createValidator(): Ajv {
  const once = { meta: false, validateSchema: false, code: { optimize: false } };
  return new Ajv({ coerceTypes: true, strict: false, verbose: true, ...once });
}

function variableNames(schema: ConfigurationSchema, name: string): readonly string[] {
  return [...(schema.settings[name]?.environment ?? []), schema.environmentPrefix + separated(name, '_').toUpperCase()];
}

/** Turns `electionTicks` into `--election-ticks`. */
export function flagOf(name: string): string {
  return `--${separated(name, '-')}`;
}

function separated(name: string, separator: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => separator + letter.toLowerCase());
}
