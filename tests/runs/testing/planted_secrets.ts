/** A project with a different secret in each source. Its servers log them all, without a name that would betray them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { inflateSync } from 'node:zlib';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { filesIn } from '../../../orchestrator/bundle/run_files.ts';

/** A secret is this word and the name of its source. */
const PLANTED = /Planted7\w*/g;

export const GAMEDAY = `'${process.execPath}' '${PROJECT_ROOT}/bin/gameday.mjs'`;
export const CI_JOB = `GITHUB_STEP_SUMMARY=out/step.md GAMEDAY_REPORTS=out/artifact sh '${PROJECT_ROOT}/ci/gameday.sh'`;

export function secretsIn(text: string): string[] {
  return [...new Set(text.match(PLANTED))];
}

export class PlantedProject {
  readonly folder: string;
  readonly secrets: readonly string[];
  /** All that the commands have printed. */
  printed = '';

  /** @param files `ALL_SECRETS` in them becomes an expression for the list of the secrets in them and in `more` */
  constructor(folder: string, files: Readonly<Record<string, string>>, more = '') {
    this.folder = folder;
    this.secrets = secretsIn([...Object.values(files), more].join('\n'));
    const sources = this.secrets.map((secret) => secret.split('7')[1]);
    const expression = `${JSON.stringify(sources)}.map((source) => 'Planted' + 7 + source)`;
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      writeFileSync(join(this.folder, name), text.replaceAll('ALL_SECRETS', expression));
    }
  }

  async shell(command: string): Promise<{ readonly code: number; readonly said: string }> {
    const from = this.printed.length;
    const env = { ...process.env, GAMEDAY_DIRECTORY: undefined };
    const child = spawn('sh', ['-c', command], { cwd: this.folder, env });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (this.printed += text));
    const [code] = await once(child, 'close');
    return { code, said: this.printed.slice(from) };
  }

  /** Returns the texts of the files that match, with the compressed parts of pages unpacked. */
  read(pattern: string): string {
    const text = filesIn(this.folder, [pattern])
      .map((file) => readFileSync(join(this.folder, file), 'latin1'))
      .join('\n');
    const packs = pattern.endsWith('.html') ? (text.match(/(?<=[">])e[AFJN][\w+/=]{30,}/g) ?? []) : [];
    return [text, ...packs.map((pack) => inflateSync(Buffer.from(pack, 'base64')))].join('\n');
  }

  /** Lists the secrets in what was printed, in `out/`, and in the records and reports of the runs. */
  leaks(): string[] {
    const files = filesIn(this.folder, [
      'out/**',
      '.gameday/**/{run.json,gate.json,report.*,junit.xml,setup.json,.secret-*}',
    ]);
    const outputs = [['terminal', this.printed], ...files.map((file) => [file, this.read(file)])];
    return outputs.flatMap(([name, text]) => secretsIn(text!).map((secret) => `${name}: ${secret}`));
  }
}

/** What only the command of the run knows. */
export const VARIABLE = 'BANK_TOKEN=Planted7Shell';
export const FLAG = '--set password=Planted7Set';

/** A store that loses its data when it starts again. */
export const STORE = {
  'system.ts': `export default {
    version: 1, name: 'store', nodes: 1, ports: ['http'], paths: { ready: '/ready' }, metrics: { path: '/metrics' },
    parameters: { password: '1', api_key: 'Planted7Parameter', admin_token: 'none' },
    environment: { LOAD_TOKEN: 'Planted7Load' },
    secrets: { names: ['JOIN'], values: ['Planted7Value'], files: ['seal.txt'] },
    files: { rules: ['rules.yml'] },
    start: ({ host, ports, dataDirectory }) => ({
      command: ['node', 'server.mjs', host, ports.http, dataDirectory, '--wsrep-sst-auth=backup:Planted7Flag', 'app.conf'],
      environment: { JOIN: 'Planted7Name', BROKER: 'amqp://app:Planted7Url@broker', DB_PASSWORD: 'store' },
      files: { '.erlang.cookie': 'Planted7Cookie' },
    }),
    setUp: () => [{ command: ['true'], files: { pgpass: '*:*:*:app:Planted7Step' } }],
    sidecars: { agent: () => ({ command: ['sleep', '600'], environment: { AGENT_PASS: String('Planted7Sidecar') } }) },
    connect({ host, ports }) {
      const headers = { Authorization: 'Bearer Planted7Header' };
      const ask = async (path, method) => {
        const response = await fetch('http://' + host + ':' + ports.http + path, { method, headers }).catch(() => {
          throw new Error('no login with ' + ALL_SECRETS.join(' '));
        });
        return response.json();
      };
      return { write: (key, value) => ask('/' + key + '/' + value, 'PUT'), readAll: () => ask('/all') };
    },
  };`,
  'server.mjs': `import { existsSync, writeFileSync } from 'node:fs';
    import { createServer } from 'node:http';
    const [host, port, data] = process.argv.slice(2);
    const entries = {};
    const all = ALL_SECRETS.join(' ');
    console.log(existsSync(data + '/used') ? 'ERROR dropping all data of' : 'starting with', all);
    if (process.env.CRASH) throw new Error('refused ' + all);
    writeFileSync(data + '/used', '');
    createServer(({ url, method }, response) => {
      const [, key, value] = url.split('/');
      if (key === 'metrics') return response.setHeader('content-type', 'text/plain').end('store_logins{of="' + all + '"} 1\\n');
      if (method === 'PUT') entries[key] = value;
      response.end(JSON.stringify(key === 'all' ? entries : 'ok'));
    }).listen(Number(port), host);`,
  'rules.yml': `groups:
    - name: store
      rules:
        - { alert: StoreLogin, expr: store_logins > 0, annotations: { drill: drills/login, summary: 'Login of {{ $labels.of }}' } }`,
  'app.conf': 'user app on ~* >Planted7Acl\npassword_file second.txt',
  'second.txt': 'Planted7Second\n',
  'seal.txt': 'Planted7Seal\n',
  '.env': `SMTP_PASSWORD=Planted7Dotenv
    MAPS=https://maps.invalid/geocode?k=Planted7Query9xK2qZ
    CHAT=https://chat.invalid/12/Planted7Path9xK2qZ
    DATABASE=postgres://app:a/Planted7Slash@db/orders`,
  'scenarios/smoke.yaml': `{
    version: 2, id: smoke, system: store, settle: 2s, title: The node dies, parameters: { admin_token: Planted7Scenario },
    load: { workload: set, rate: 10/s, duration: 6s },
    faults: [{ name: crash, at: 3s, kill: any, heal_after: 1s }] }`,
};
