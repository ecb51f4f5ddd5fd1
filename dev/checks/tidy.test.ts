import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { importCircles } from './circles.ts';
import { violations } from './house_rules.ts';
import { missingEntries, readLock } from './lock.ts';
import { projectFiles } from './project_files.ts';

const root = join(import.meta.dirname, '../..');
const files = projectFiles(root, '**/*.{ts,mjs,cjs,yml,yaml,json}').filter(
  (path) => !/\/(testdata|generated)\//.test(path),
);

test('every file keeps the rules of the house', () => {
  expect(files.length).toBeGreaterThan(50);
  expect(files.flatMap((path) => violations(path, readFileSync(join(root, path), 'utf8')))).toEqual([]);
});

test('no files import each other in a circle', () => {
  const typescript = files.filter((path) => path.endsWith('.ts'));
  expect(importCircles(new Map(typescript.map((path) => [path, readFileSync(join(root, path), 'utf8')])))).toEqual([]);
});

test('a function, class or constant is exported only if another file names it', () => {
  const filesWith = new Map<string, number>();
  // What only tests name has no user.
  const sources = files
    .filter((path) => !/^tests\/|\/testing\/|\.test\./.test(path))
    .map((path) => [path, readFileSync(join(root, path), 'utf8')] as const);
  for (const [, source] of sources)
    for (const word of new Set(source.match(/\w+/g))) filesWith.set(word, (filesWith.get(word) ?? 0) + 1);
  // The clients and templates are for users.
  const isExempt = (path: string) => /\/(templates\/|client\.ts$)/.test(path);
  const unused = sources
    .filter(([path]) => /^(basics|checkers|orchestrator|services|simulator)\//.test(path) && !isExempt(path))
    .flatMap(([path, source]) =>
      [...source.matchAll(/^export (?:async )?(?:function\*?|class|const) (\w+)/gm)]
        .filter(([, name]) => filesWith.get(name!) === 1)
        .map(([, name]) => `${path}: ${name}`),
    );
  expect(unused).toEqual([]);
});

test('a circle is found, also through types', () => {
  const sources = new Map([
    ['a/x.ts', "import { y } from '../b/y.ts';"],
    ['b/y.ts', "import type { X } from '../a/x.ts';"],
  ]);
  expect(importCircles(sources)).toEqual(['a/x.ts → b/y.ts → a/x.ts']);
});

test('package-lock.json has every platform: otherwise `npm ci` refuses it; `node dev/checks/lock.ts` completes it', () => {
  expect(Object.keys(missingEntries(readLock()))).toEqual([]);
});

/** The one sentence that is wrong with a file of one line. */
function complaint(path: string, source: string): string {
  const found = violations(path, source);
  return found.length === 1 ? (found[0] ?? '') : `${found.length} complaints: ${found.join('; ')}`;
}

test.each(['process.stdout.write(a);', 'console.log(a);', "spawn(a, { stdio: 'inherit' });", "import 'picocolors';"])(
  'a command cannot go around its terminal: %s',
  (source) => expect(complaint('orchestrator/commands/bad.ts', source)).toContain("write to the command's terminal"),
);

test.each([
  'ballotBy(nodes);',
  'this.digest.proposal(content);',
  'stated as Cast;',
  'bits as Votes;',
  'reportBy(nodes);',
  'new Ballots(parts);',
])('only the voter of QR-Avalanche may write %s', (source) => {
  expect(complaint('services/avalanche/core/round.ts', source)).toContain("ask the process's voter");
  expect(violations('services/avalanche/core/voter/ballots.ts', source)).toEqual([]);
});

test.each([
  '/up/.test(rule.expr);',
  "criterion.expr.includes('up');",
  'FORMAT.exec(description);',
  "textOf(node, text).includes('rate');",
])('a verdict may not depend on %s', (source) => {
  expect(complaint('orchestrator/verdict/bad.ts', source)).toContain('matches a rule as text');
});

describe('a core is pure', () => {
  test.each([
    ['Date.now();', 'Date.now: time arrives as a tick'],
    ['new Date();', 'new Date(): time arrives'],
    ['Date();', 'Date(): time arrives'],
    ['performance.now();', 'performance: time arrives'],
    ['Math.random();', 'Math.random: draw from the injected Prng'],
    ['crypto.randomUUID();', 'crypto: draw from the injected Prng'],
    ['setTimeout(f, 1);', 'setTimeout: count ticks'],
    ['setInterval(f, 1);', 'setInterval: count ticks'],
    ['setImmediate(f);', 'setImmediate: count ticks'],
    ['queueMicrotask(f);', 'queueMicrotask: count ticks'],
    ['process.env.HOME;', 'process: take the value through the constructor'],
    ['console.log(1);', 'console: return what happened'],
    ['fetch(url);', 'fetch: return a message'],
    ['globalThis.x;', 'globalThis: take what is needed'],
    ['async function f() {}', 'async: return the effect'],
    ['const f = async () => {};', 'async: return the effect'],
    ['class A { async f() {} }', 'async: return the effect'],
    ['const p: unknown = Promise.resolve();', 'Promise: return the effect'],
    ["import { open } from 'node:fs';", 'imports node:fs: a core imports its own files'],
    ["import fastify from 'fastify';", 'imports fastify: a core imports its own files'],
    [
      "import { counter } from '../../../../basics/metrics.ts';",
      'imports basics/metrics.ts: a core imports its own files',
    ],
    ["import type { Disk } from '../../storage/disk.ts';", 'imports the types of services/kv/storage/disk.ts'],
  ])('%s', (source, sentence) => {
    expect(complaint('services/kv/core/raft/bad.ts', source)).toContain(sentence);
  });

  test('the simulator is as pure, but for the files that say why not', () => {
    expect(complaint('simulator/kv/bad.ts', 'Math.random();')).toContain('the simulator may not use Math.random');
    expect(complaint('simulator/bad.ts', 'setTimeout(f, 1);')).toContain('the simulator may not use setTimeout');
    expect(violations('simulator/kv/measure.ts', 'process.cpuUsage();')).toEqual([]);
  });

  test('words in strings, comments and property names are no use of them', () => {
    const source =
      '// Date.now()\nexport const a = { process: "setTimeout(f)", console: 1 }; export const b = new Date(5).getTime();';
    expect(violations('services/kv/core/raft/good.ts', source)).toEqual([]);
  });

  test('its own files, the basics, and packages in tests are allowed', () => {
    const source = "import { a } from '../store/a.ts'; import { assert } from '../../../../basics/assert.ts';";
    expect(violations('services/kv/core/raft/good.ts', source)).toEqual([]);
    expect(violations('services/kv/core/raft/good.test.ts', "import { test } from '@jest/globals';")).toEqual([]);
  });
});

describe('imports', () => {
  test.each([
    ['api/system.ts', '../basics/assert.ts', 'the public types import nothing of the project'],
    ['basics/wrap.ts', '../services/kit/http.ts', 'the basics import only the public types'],
    ['checkers/check.ts', '../orchestrator/model/record.ts', 'the checkers know nothing of runs'],
    ['services/kit/http.ts', '../kv/app.ts', 'a service imports the kit and itself only'],
    ['services/kv/app.ts', '../graph/app.ts', 'a service imports the kit and itself only'],
    ['services/kv/app.ts', '../../orchestrator/index.ts', 'a service imports the kit and itself only'],
    ['services/index.ts', './kv/app.ts', 'the registry knows manifests only'],
    ['services/kv/commands/verify.ts', '../../../orchestrator/run/index.ts', 'through its entry files'],
    ['orchestrator/commands/main.ts', '../../services/kv/system.ts', 'knows a system only by its manifest'],
    ['orchestrator/commands/main.ts', '../../services/index.ts', 'knows a system only by its manifest'],
    ['orchestrator/commands/main.ts', '../verdict/judge.ts', 'by its index.ts'],
    ['orchestrator/print/terminal.ts', '../model/record.ts', 'a printer lays out a result'],
    ['orchestrator/print/page/page.ts', '../../report/index.ts', 'a printer lays out a result'],
    ['orchestrator/print/browser/live/main.ts', '../../../model/record.ts', 'cannot load a room'],
    ['orchestrator/report/write.ts', '../../checkers/check.ts', 'by its index.ts'],
    ['orchestrator/verdict/judge.ts', '../run/index.ts', 'imports only model, files, programs, inputs,'],
    ['orchestrator/gate/gate.ts', '../search/index.ts', 'faults, report, run, an upper'],
    ['orchestrator/run/conductor.ts', '../testing/cli.ts', 'run/ imports only'],
    ['tools/obtain.ts', '../services/kit/http.ts', 'tools import the basics only'],
    ['loadtests/kv/steady.ts', '../../basics/prng.ts', 'k6 resolves relative imports'],
    ['loadtests/kv/steady.ts', 'lodash', 'k6 resolves relative imports'],
    ['grafana/kv.ts', 'fastify', 'dashboards import the foundation SDK'],
    ['dev/checks/run.ts', '../../orchestrator/commands/main.ts', 'checks know the tree'],
    ['benchmarks/check.ts', '../services/kv/app.ts', 'a benchmark measures the program from outside'],
    ['orchestrator/run/conductor.ts', '../../benchmarks/check.ts', 'run/ imports only'],
    ['orchestrator/commands/bench.ts', '../../benchmarks/index.ts', 'commands/ imports only'],
    ['orchestrator/backends/list.ts', '../../simulator/backend/backend.ts', 'backends/ imports only'],
    ['orchestrator/index.ts', '../services/kv/system.ts', 'knows a system only by its manifest'],
    ['simulator/backend/run.ts', '../../orchestrator/backends/index.ts', 'the rooms below `backends/`'],
    ['simulator/run.ts', './kv/driver.ts', 'the engine of the simulator knows no system'],
    ['simulator/kv/driver.ts', '../../services/kv/storage/wal.ts', 'what is pure of its system'],
    ['services/kv/app.ts', 'prom-client', 'imports prom-client, which only basics/metrics.ts may'],
  ])('%s may not import %s', (path, specifier, sentence) => {
    expect(complaint(path, `import { a } from '${specifier}';`)).toContain(sentence);
  });

  test.each([
    ['basics/metrics.ts', "import { Counter } from 'prom-client';"],
    ['services/index.ts', "export const systems = { kv: () => import('./kv/system.ts') };"],
    ['services/kv/app.ts', "import { createApp } from '../kit/http.ts';"],
    ['orchestrator/commands/main.ts', "import { judgeRun } from '../verdict/index.ts';"],
    ['orchestrator/verdict/judge.test.ts', "import type { RunRecord } from '../model/record.ts';"],
    ['services/kv/commands/verify.ts', "import type { NodeStatus } from '../api.ts';"],
    ['benchmarks/linearizability.ts', "import { historyOf } from '../checkers/history/history.ts';"],
    ['loadtests/kv/steady.ts', "import http from 'k6/http'; import { a } from '../lib/a.ts';"],
  ])('%s may: %s', (path, source) => {
    expect(violations(path, source)).toEqual([]);
  });

  test('a later room is closed even to types', () => {
    const source = "import type { RuleSet } from '../verdict/judge.ts';";
    expect(complaint('orchestrator/programs/trust.ts', source)).toContain(
      'imports the types of orchestrator/verdict/judge.ts',
    );
  });
});

describe('names and sizes', () => {
  test.each([
    'services/kit/utils.ts',
    'services/kv/helpers/a.ts',
    'services/kit/http_common.ts',
    'services/kit/runManager.ts',
    'alerts/util.yml',
  ])('%s says nothing', (path) => {
    expect(complaint(path, '')).toContain('says nothing about its subject');
  });

  test('the orchestrator has no loose files', () => {
    expect(complaint('orchestrator/loose.ts', '')).toContain('it belongs into one of the rooms');
  });

  test('source files are named in snake_case', () => {
    expect(complaint('services/kit/two-words.ts', '')).toContain('snake_case');
  });

  test('a file has at most 500 lines', () => {
    expect(violations('services/kit/long.ts', '\n'.repeat(500))).toEqual([]);
    expect(complaint('services/kit/long.ts', '\n'.repeat(501))).toContain('501 lines, more than 500');
  });
});
