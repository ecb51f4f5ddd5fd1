import { expect, test } from '@jest/globals';
import { causeOfEnd } from './crash_line.ts';

const times = (count: number, ...lines: string[]) => Array.from({ length: count }, () => lines).flat();
const FIELDS = times(3000, "    lastError: 'request failed',", '    ssl: false,');
const thrown = (...lines: string[]) => [
  'node:events:502',
  '      throw er;',
  '      ^',
  '',
  ...lines,
  '',
  'Node.js v22.1.0',
];
const traceback = (last: string) => [
  'Traceback (most recent call last):',
  ...times(60, '  File "a.py", line 1, in run', '    raise error', '    ^^^^^^^^^^^'),
  last,
];
const JAVA_FRAMES = times(150, '\tat a.b.Pool.get(Pool.java:1)');

test.each([
  [
    "node-postgres' error, which carries its client",
    thrown('error: terminating connection', '    at parse (p.js:1:1)', "Emitted 'error' event at:", ...FIELDS, '}'),
    'error: terminating connection',
  ],
  [
    'an error of Node with a cause',
    thrown(
      'TypeError: fetch failed',
      '    at f (a.js:1:1) {',
      '  [cause]: Error: connect ECONNREFUSED',
      ...FIELDS,
      '}',
    ),
    'TypeError: fetch failed, caused by Error: connect ECONNREFUSED',
  ],
  [
    'an error of Node without a message',
    thrown('AggregateError [ECONNREFUSED]: ', '  [errors]: [', '    Error: connect ECONNREFUSED ::1:1', '  ]', '}'),
    'AggregateError [ECONNREFUSED], caused by Error: connect ECONNREFUSED ::1:1',
  ],
  [
    "Python's chain of tracebacks, after one that was only logged",
    [
      ...traceback('ValueError: harmless'),
      ...traceback('psycopg.errors.AdminShutdown: terminating connection'),
      '',
      'During handling of the above exception, another exception occurred:',
      '',
      ...traceback('app.GaveUp'),
    ],
    'app.GaveUp, caused by psycopg.errors.AdminShutdown: terminating connection',
  ],
  [
    'a panic of Go with many goroutines',
    [
      'panic: send on closed channel',
      ...times(
        2000,
        '',
        'goroutine 7 [IO wait]:',
        'net.(*conn).Read(0xc0)',
        '\t/go/net.go:1 +0x1',
        'created by main.run',
        '\t/a/main.go:9',
      ),
    ],
    'panic: send on closed channel',
  ],
  [
    "Java's root cause",
    [
      'Exception in thread "main" a.JobException: no job',
      ...JAVA_FRAMES,
      'Caused by: a.PoolException: no connection',
      ...JAVA_FRAMES,
      'Caused by: java.io.EOFException: closed',
      '\t... 12 more',
    ],
    'Exception in thread "main" a.JobException: no job, caused by java.io.EOFException: closed',
  ],
  [
    'a fatal JSON record after an exception that was only logged',
    ['Error: harmless', '{"severity":"CRITICAL","event":"giving up","error":"no broker"}'],
    'giving up: no broker',
  ],
  ['a logged error above its fields', ['ERROR lost the queue {', ...FIELDS, '}'], 'ERROR lost the queue {'],
  ['no exception of long ago', ['Error: harmless', ...times(50, 'job done'), 'cannot go on'], 'cannot go on'],
])('the cause of an end is %s', (_, lines, cause) => {
  expect(causeOfEnd({ logTail: (count) => lines.slice(-count).join('\n') })).toBe(cause);
});
