/** A process whose database is on another machine. Both machines are network namespaces of the test. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { describeWith } from '../../basics/testing/needs.ts';
import { Playground } from '../testing/cli.ts';

const DATABASE =
  "require('node:net').createServer((socket) => socket.on('error', () => {}).pipe(process.stdout, { end: false })).listen(5432, () => console.log('ready')); process.stdin.resume().on('end', process.exit)";
const SERVER = `const database = require('node:net').connect(5432, '10.204.0.2', () =>
  require('node:http').createServer(({ url }, response) => response.end(void (url === '/orders' && database.write('row\\n')))).listen(process.argv[2]));`;
const SCRIPT = `import http from 'k6/http';
export const options = { scenarios: { shop: { executor: 'constant-arrival-rate', rate: 10, duration: '60s', preAllocatedVUs: 5 } } };
export default () => void http.post(__ENV.BASE_URL + '/orders');`;

describeWith('root', process.platform === 'linux' && process.getuid?.() === 0)(
  'a process that uses another machine',
  () => {
    const inNamespace = (script: string) => spawn('unshare', ['--net', process.execPath, '-e', script]);
    const [here, there] = [inNamespace(DATABASE), inNamespace(DATABASE)];
    const enter = ({ pid }: { pid?: number | undefined }) => ['nsenter', `--net=/proc/${pid}/ns/net`];
    const playground = new Playground(enter(here));
    const home = join(playground.directory, 'shop');
    let rows = '';

    function start(allow: string[]) {
      const manifest = `export default { version: 1, name: 'shop', nodes: 1, ports: ['http'], allow: ${JSON.stringify(allow)},
      start: ({ ports }) => [process.execPath, 'server.cjs', ports.http] };`;
      writeFileSync(join(home, 'system.ts'), manifest);
      return playground.start('run', join(home, 'load.js'), '--system', join(home, 'system.ts'));
    }

    beforeAll(async () => {
      await Promise.all([here, there].map(({ stdout }) => once(stdout, 'data')));
      there.stdout.on('data', (text) => (rows += text));
      const ip = (where: typeof here, commands: string) =>
        execFileSync('nsenter', [...enter(where).slice(1), 'ip', '-batch', '-'], { input: commands });
      ip(
        here,
        `link set lo up\nlink add near up type veth peer name far netns ${there.pid}\naddress add 10.204.0.1/24 dev near`,
      );
      ip(there, 'link set far up\naddress add 10.204.0.2/24 dev far');
      mkdirSync(home);
      writeFileSync(join(home, 'server.cjs'), SERVER);
      writeFileSync(join(home, 'load.js'), SCRIPT);
    });
    afterAll(async () => {
      await playground.remove();
      for (const each of [here, there]) each.kill();
    });

    test('gets no load, until the manifest has the line that the run asks for', async () => {
      expect((await start(['10.204.0.2:80']).ended).code).toBe(4);
      expect(playground.record().error!.message).toBe(
        "node 0 is connected to 10.204.0.2:5432: if the test may use it, put `allow: ['10.204.0.2:80', '10.204.0.2:5432']` in the manifest",
      );
      expect(rows).toBe('');
      const run = start(['10.204.0.2:5432']);
      await Promise.race([once(there.stdout, 'data'), run.ended]);
      run.signal('SIGTERM');
      await run.ended;
      expect(rows).toContain('row');
    });
  },
);
