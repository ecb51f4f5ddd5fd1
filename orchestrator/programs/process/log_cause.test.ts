import { expect, test } from '@jest/globals';
import { causeIn } from './log_cause.ts';

const pino = (level: number, msg: string, err?: object) => JSON.stringify({ level, time: 1, system: 'kv', err, msg });

test.each([
  [
    "a node of Gameday's: its own sentence, not the JSON around it",
    [
      pino(30, 'started'),
      'stress_node: port 8080 is in use by process 7 (nc -l 8080)',
      pino(60, 'cannot go on', { message: 'listen EADDRINUSE' }),
      pino(30, 'stopped'),
    ],
    'stress_node: port 8080 is in use by process 7 (nc -l 8080)',
  ],
  [
    'a log of JSON only',
    [pino(30, 'started'), pino(60, 'cannot go on', { message: 'no space left' }), pino(30, 'stopped')],
    'cannot go on: no space left',
  ],
  [
    'a logger that was given an error and nothing else',
    [pino(60, 'no space left', { message: 'no space left' })],
    'no space left',
  ],
  [
    "what Node prints of an 'error' event",
    ['Error: listen EADDRINUSE', '    at doListen (node:net:2139:7)', "Emitted 'error' event on Server instance at:"],
    'Error: listen EADDRINUSE',
  ],
  [
    'the logs of etcd',
    ['{"level":"info","msg":"starting"}', '{"level":"fatal","msg":"discovery failed","error":"no such host"}'],
    'discovery failed: no such host',
  ],
  [
    'what Node prints of an uncaught error',
    [
      'node:internal/modules/cjs/loader:1210',
      '  throw err;',
      '  ^',
      '',
      "Error: Cannot find module '/x/server.mjs'",
      '    at Module._resolveFilename (node:internal/modules/cjs/loader:1207:15) {',
      "  code: 'MODULE_NOT_FOUND',",
      '  requireStack: []',
      '}',
      '',
      'Node.js v20.19.0',
    ],
    "Error: Cannot find module '/x/server.mjs'",
  ],
  ['a program that only waits', ['1', '2', 'waiting for node 2', 'tick'], '2 | waiting for node 2 | tick'],
  ['nothing', [''], undefined],
  ['only what is normal', [pino(30, 'started')], undefined],
])('%s', (_, lines, cause) => expect(causeIn(lines.join('\n'))).toBe(cause));

test('the cause is found in a coloured log, and has no colours', () => {
  expect(causeIn('\u001b[31mERROR\u001b[0m no disk\n\u001b[2mbye\u001b[0m')).toBe('ERROR no disk');
  expect(causeIn(JSON.stringify({ level: 50, msg: '\u001b[31mno disk\u001b[0m' }))).toBe('no disk');
});

test('a module that Node cannot find is the cause, and not the list of those that required it', () => {
  const log = "Error: Cannot find module 'pg'\nRequire stack:\n- /app/server.js\n    at Module._load (node:internal)";
  expect(causeIn(log)).toBe("Error: Cannot find module 'pg'");
});
