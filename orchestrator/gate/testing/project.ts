/** A user's repository, with a node that works for a known time on each request, and a plain k6 script. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Playground } from '../../testing/cli.ts';

export const working = (ms: number) => `for (const end = performance.now() + ${ms}; performance.now() < end; );`;

export const nodeThat = (work: string) => ({
  'node.cjs': `require('node:http').createServer((request, response) => { ${work}; response.end('ok'); }).listen(process.argv[2], '127.0.0.1');`,
});

const FILES = {
  ...nodeThat(working(5)),
  'my home/system.ts': `export default {
    version: 1, name: 'mine', title: 'Mine', nodes: { default: 1, min: 1, max: 1 }, ports: [{ name: 'http', first: 28080 }],
    start: ({ ports }) => ({ command: process.execPath, arguments: ['../node.cjs', String(ports.http)], environment: {} }),
    defaultScenario: 'smoke', files: { rules: ['mine.rules.yml'] },
  };`,
  'my home/mine.rules.yml':
    "groups: [{ name: mine, rules: [{ alert: MineFails, expr: 'k6_http_req_failed_rate > 0' }] }]",
  'my home/scenarios/smoke.yaml':
    'version: 2\nid: smoke\ntitle: Smoke\nsystem: mine\nload: { script: get.js, rate: 20/s, duration: 6s }\n',
  'my home/loadtests/get.js': `import http from 'k6/http';
    const { targets } = JSON.parse(__ENV.GAMEDAY_LOAD);
    export const options = { scenarios: { own: { executor: 'constant-arrival-rate', rate: 20, duration: '6s', preAllocatedVUs: 20, exec: 'get' } } };
    export function get() { if (http.get(targets[0]).body !== 'ok') throw new Error('wrong answer'); }`,
};

export class Project extends Playground {
  readonly repository = join(this.directory, 'repository');
  readonly manifest = join(this.repository, 'my home/system.ts');

  constructor(files: Record<string, string> = FILES, prefix?: readonly string[]) {
    super(prefix);
    this.write(files);
    this.git('init', '--initial-branch=main');
    this.commit('Begin');
  }

  git(...words: string[]): string {
    const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap((each) => [
      '-c',
      each,
    ]);
    return execFileSync('git', [...settings, ...words], { cwd: this.repository, encoding: 'utf8' });
  }

  write(files: Record<string, string>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.repository, name)), { recursive: true });
      writeFileSync(join(this.repository, name), text);
    }
  }

  commit(message: string): void {
    this.git('add', '--all');
    this.git('commit', '--allow-empty', '--message', message);
  }

  gate(...words: string[]) {
    return this.start('gate', '--system', this.manifest, ...words);
  }
}
