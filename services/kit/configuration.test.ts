import { describe, expect, test } from '@jest/globals';
import { type ConfigurationSchema, parseConfiguration } from './configuration.ts';

const schema = {
  command: 'demo',
  summary: 'a demonstration',
  environmentPrefix: 'DEMO_',
  required: ['port'],
  examples: ['demo --port 1'],
  settings: {
    port: { type: 'integer', minimum: 1, maximum: 65_535, placeholder: 'PORT', description: 'Where to listen.' },
    electionTicks: { type: 'integer', default: 25, description: 'Time-out.' },
    logLevel: {
      type: 'string',
      enum: ['info', 'debug'],
      default: 'info',
      environment: ['LOG_LEVEL'],
      description: 'Talk.',
    },
    faults: { type: 'boolean', default: false, description: 'Break things.' },
    token: { type: 'string', minLength: 16, secret: true, description: 'Secret.' },
  },
} as const satisfies ConfigurationSchema;

const parse = (argv: string[], environment: Record<string, string> = {}) =>
  parseConfiguration(schema, argv, environment);
const refused = (argv: string[], environment: Record<string, string> = {}) => {
  const parsed = parse(argv, environment);
  return parsed.kind === 'invalid' ? parsed.message : parsed;
};

describe('parseConfiguration', () => {
  test('flags win over the environment, which wins over defaults', () => {
    expect(parse(['--port', '80'])).toEqual({
      kind: 'values',
      values: { port: 80, electionTicks: 25, logLevel: 'info', faults: false },
    });
    expect(
      parse(['--port=80', '--faults'], { DEMO_PORT: '81', DEMO_ELECTION_TICKS: '30', LOG_LEVEL: 'debug' }),
    ).toEqual({
      kind: 'values',
      values: { port: 80, electionTicks: 30, logLevel: 'debug', faults: true },
    });
  });

  test('an empty variable counts as absent, and shells may write 1 for true', () => {
    const parsed = parse(['--port', '80'], { LOG_LEVEL: '', DEMO_FAULTS: '1' });
    expect(parsed).toMatchObject({ values: { logLevel: 'info', faults: true } });
  });

  test("a variable of a standard counts as absent where its value does not fit, and the system's own does not", () => {
    const isStandardVariable = { isStandardVariable: true, environment: ['OTEL_RATIO'] };
    const setting = {
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.5,
      description: 'Share.',
      ...isStandardVariable,
    } as const;
    const ratio = (environment: Record<string, string>) =>
      parseConfiguration({ ...schema, required: [], settings: { ratio: setting } }, [], environment);
    expect(ratio({ OTEL_RATIO: '0.25' })).toMatchObject({ values: { ratio: 0.25 } });
    for (const other of ['endpoint=http://localhost:14250,pollingIntervalMs=5000', '25%', '-1'])
      expect(ratio({ OTEL_RATIO: other })).toMatchObject({ values: { ratio: 0.5 } });
    expect(ratio({ OTEL_RATIO: 'x', DEMO_RATIO: '1' })).toMatchObject({ values: { ratio: 1 } });
    expect(ratio({ DEMO_RATIO: '2' })).toMatchObject({ message: '$DEMO_RATIO = 2: requires a number <= 1' });
  });

  test.each([
    [['--prot', '80'], 'unknown flag --prot: did you mean --port?'],
    [['--zzzzzzzzzzz'], 'unknown flag --zzzzzzzzzzz (demo'],
    [['-p', '80'], 'unknown flag -p'],
    [['80'], 'unexpected argument "80"'],
    [['--port'], '--port requires a value'],
    [['--port', '--faults'], '--port requires a value'],
    [['--port', '1', '--port', '2'], '--port is given twice'],
    [[], '--port is required'],
    [['--port', 'abc'], '--port = "abc": requires an integer'],
    [['--port', '1.5'], '--port = "1.5": requires an integer'],
    [['--port', '65536'], '--port = 65536: requires a number <= 65535'],
    [['--port', '1', '--log-level', 'loud'], '--log-level = "loud": requires one of "info", "debug"'],
    [['--port', '1', '--faults=maybe'], '--faults = "maybe": requires a boolean'],
  ])('%j is refused: %s', (argv, message) => {
    expect(refused(argv)).toContain(message);
  });

  test('a message names the variable that the value came from', () => {
    expect(refused([], { DEMO_PORT: '0' })).toBe('$DEMO_PORT = 0: requires a number >= 1');
    expect(refused(['--port', '1'], { LOG_LEVEL: 'loud' })).toContain('$LOG_LEVEL = "loud"');
  });

  test('a secret is never shown', () => {
    const message = refused(['--port', '1', '--token', 'hunter2']);
    expect(message).toBe('--token = "(secret)": requires at least 16 characters');
  });

  test('--help and --version win over everything that is missing', () => {
    expect(parse(['--version'])).toEqual({ kind: 'version' });
    expect(parse(['--help'])).toEqual({ kind: 'help', text: expect.stringContaining('Usage: demo') });
  });
});

test('the help shows every flag with its values, default and variables', () => {
  expect((parse(['--help']) as { text: string }).text).toMatchInlineSnapshot(`
"demo: a demonstration

Usage: demo --port PORT [flags]

Flags:
  --port PORT               Where to listen.
  --election-ticks INTEGER  Time-out. (default: 25)
  --log-level STRING        Talk. (choices: info, debug; default: info)
  --faults                  Break things.
  --token STRING            Secret.
  --help                    Show this help
  --version                 Show the version

Environment variables:
  Each flag can be set by an environment variable, e.g. --port by DEMO_PORT.
  Flags take precedence.
  LOG_LEVEL  Same as --log-level

Examples:
  demo --port 1
"
`);
});
