import { execFileSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { MetricsServer } from './metrics_server.ts';

test('it answers while its thread is blocked, and with new values afterwards', async () => {
  let body = 'before';
  const server = await MetricsServer.start({ exposition: async () => ({ contentType: 'text/plain', body }) });
  const url = `http://127.0.0.1:${server.port}/metrics`;
  const during = await server.whileBlocked(async () => {
    body = 'after';
    const script = `http.get('${url}', { agent: false }, (answer) => answer.pipe(process.stdout))`;
    return execFileSync(process.execPath, ['--eval', script], { encoding: 'utf8', timeout: 60_000 });
  });
  expect([during, await (await fetch(url)).text()]).toEqual(['before', 'after']);
  await server.stop();
});
