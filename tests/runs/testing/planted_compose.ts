// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are the variables of a Compose file.
/** A Compose project with a different secret in each source. Its image is empty, and runs this machine's Node. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const system = ['/usr', '/lib', '/lib64'].filter((folder) => existsSync(folder)).map((each) => `${each}:${each}:ro`);
const volumes = [...system, `${process.execPath}:/node:ro`, './app:/app:ro'];
const api = {
  build: { context: 'image', args: { NPM_TOKEN: 'Planted7Build' } },
  command: ['/node', '/app/api.cjs', '--db-password', '${FIRST}'],
  healthcheck: { test: ['CMD', '/node', '-e', '0', 'redis-cli', '-a', 'Planted7Health'], interval: '2s' },
  environment: { DB: 'postgres://app:Planted7Url@ledger:3000', DB_PASSWORD: 'ledger', SMTP_PASS: '${MAIL}' },
  env_file: 'settings',
  secrets: ['seal'],
  configs: ['broker'],
  depends_on: ['ledger'],
  expose: ['3000'],
  volumes: [...volumes, './ignored:/etc/api'],
  stop_grace_period: '1s',
};
const ledger = {
  build: 'image',
  command: ['/node', '/app/api.cjs'],
  expose: ['3000'],
  volumes,
  stop_grace_period: '1s',
};

/** Only the Compose file says that this variable is a password. */
export const COMPOSE_VARIABLE = 'MAIL=Planted7Sh';

export const COMPOSE_PROJECT = {
  'compose.yaml': JSON.stringify({
    name: 'till',
    services: { api, ledger },
    secrets: { seal: { file: './seal' } },
    configs: { broker: { file: './broker' } },
  }),
  'system.ts': `export default {
    version: 1, name: 'till', compose: { file: 'compose.yaml', services: ['api:3000'], prometheus: 'prometheus.yml' },
  };`,
  'image/Dockerfile': 'FROM scratch\nCOPY Dockerfile /',
  'app/api.cjs': `console.log('starting with', ALL_SECRETS.join(' '));
    require('node:http').createServer((_, response) => response.setHeader('content-type', 'text/plain').end('sales 1\\n')).listen(3000);`,
  '.gitignore': 'ignored',
  'ignored/valkey.conf': 'primaryauth Planted7Mount',
  '.env': 'FIRST=Planted7Dotenv',
  settings: 'STRIPE=Planted7EnvFile',
  seal: 'Planted7Seal\n',
  broker: 'default_pass = Planted7Config',
  watcher: 'Planted7Watcher',
  'prometheus.yml': `scrape_configs:
    - job_name: api
      basic_auth: { username: watcher, password_file: watcher }
      http_headers: { X-Door: { secrets: [Planted7Header] } }
      static_configs: [{ targets: ['api:3000'] }]`,
  'load.js': `import { sleep } from 'k6';
    import http from 'k6/http';
    export const options = { vus: 2, duration: '4s', thresholds: { http_reqs: ['count<1'] } };
    export default function () {
      http.post(__ENV.BASE_URL + '/login', { password: 'Planted7Script' });
      sleep(0.1);
    }`,
};

export function hasDocker(): boolean {
  return process.platform === 'linux' && spawnSync('docker', ['compose', 'ls'], { env: process.env }).status === 0;
}
