/** A finding is bundled, its project is deleted, and the failure is repeated from the archive alone. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { inflateSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { extract } from 'tar';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { filesIn } from '../../orchestrator/bundle/run_files.ts';

const FILES = {
  'system.ts': `export default {
    version: 1, name: 'till', nodes: 1, ports: ['http'], paths: { ready: '/ready' },
    start: ({ ports }) => ({
      command: ['node', 'server.mjs', '--db', 'postgres://till:canary-url-1@db/till'],
      environment: { PORT: ports.http },
    }),
  };`,
  'server.mjs': `import { createServer } from 'node:http';
    console.log('starting with', process.argv[3]);
    createServer(({ url }, response) => {
      if (url.startsWith('/checkout')) {
        console.error('ERROR the bank refused', process.env.BANK_TOKEN);
        response.statusCode = 500;
      }
      response.end('till_up 1\\n');
    }).listen(Number(process.env.PORT), '127.0.0.1');`,
  'load.js': `import { sleep } from 'k6';
    import http from 'k6/http';
    export const options = { vus: 2, duration: '5s', thresholds: { http_req_failed: ['rate<0.01'] } };
    export default function () {
      http.get(__ENV.BASE_URL + '/products');
      http.get(__ENV.BASE_URL + '/checkout?api_key=canary-query-2');
      sleep(0.1);
    }`,
};

const folder = temporaryFolder();

function shell(command: string) {
  const env = { ...process.env, GAMEDAY_DIRECTORY: undefined, PATH: `${folder}${delimiter}${process.env.PATH}` };
  const { status, stdout, stderr } = spawnSync('sh', ['-c', command], { cwd: folder, env, encoding: 'utf8' });
  return { status, said: stdout + stderr };
}

test('a bundle repeats the failure without the original, and has no secret', async () => {
  symlinkSync(join(PROJECT_ROOT, 'bin/gameday.mjs'), join(folder, 'gameday'));
  mkdirSync(join(folder, 'till'));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, 'till', name), text);
  expect(shell('cd till && BANK_TOKEN=canary-variable-3 gameday run load.js')).toEqual({
    status: 1,
    said: expect.stringContaining('--bundle'),
  });
  expect(shell('cd till && gameday report --bundle ../finding.tar.gz')).toEqual({
    status: 0,
    said: expect.stringContaining('BANK_TOKEN'),
  });
  rmSync(join(folder, 'till'), { recursive: true });

  await extract({ file: join(folder, 'finding.tar.gz'), cwd: folder });
  const read = (name: string) => readFileSync(join(folder, 'finding', name), 'utf8');
  expect(filesIn(join(folder, 'finding')).filter((name) => read(name).includes('canary-'))).toEqual([]);
  expect(read('issue.md')).toMatch(/^# till: .*\/checkout.* failed with .*500/);
  expect(read('run/report.html')).toContain('/checkout');
  expect(read('issue.md')).toContain('node server.mjs --db postgres://till:REDACTEDXXXX@db/till');
  // The page has its logs in zlib streams, as Base64.
  const packed = read('run/report.html').match(/(?<=[">])e[AFJN][\w+/=]{30,}/g) ?? [];
  const unpacked = packed.map((text) => inflateSync(Buffer.from(text, 'base64'))).join();
  expect(unpacked).toContain('the bank refused REDACTED');
  expect(unpacked).not.toContain('canary-');
  expect(read('run/logs/node_0.log')).toContain('the bank refused REDACTED');
  expect(shell('sh finding/repeat.sh')).toEqual({ status: 1, said: expect.stringContaining('http_req_failed') });
}, 300_000);
