/** A team's repository, whose API fails as many of a hundred requests as the variable `ERRORS` says. */
import { writeRepository } from '../../../init/testing/repository.ts';
import { SYSTEM_MOUNTS } from './containers.ts';

const SERVER = `
if (process.env.ERRORS === 'crash') throw new Error('DATABASE_URL is not set');
require('node:fs').appendFileSync('/app/starts', 'x');
const counts = { 200: 0 };
let asked = 0;
require('node:http').createServer((request, response) => {
  if (request.url === '/stats')
    return response.end(Object.entries(counts).map(([status, n]) => 'requests_total{status="' + status + '"} ' + n + '\\n').join(''));
  const status = asked++ % 10 < process.env.ERRORS / 10 ? 500 : 200;
  counts[status] = (counts[status] ?? 0) + 1;
  response.writeHead(status).end();
}).listen(3000);`;

function composeFile(name: string, port: number): string {
  const api = {
    build: 'api',
    image: `${name}-api`,
    command: ['/node', '/app/server.cjs'],
    environment: { ERRORS: '$ERRORS' },
    deploy: { replicas: 2 },
    ports: [`127.0.0.1:${port}:3000`],
    volumes: [...SYSTEM_MOUNTS, './api:/app', 'data:/data'],
  };
  const prometheus = { image: 'prom/prometheus', profiles: ['watch'], volumes: ['./monitoring:/etc/prometheus'] };
  const services = { api, common: { build: 'common', scale: 0 }, prometheus };
  return JSON.stringify({ name, services, volumes: { data: { name: `${name}-data` } } });
}

/** Its images start from `<name>-base`, which the caller imports. */
export function writeErringProject(folder: string, name: string, port: number): void {
  writeRepository(folder, {
    'common/Dockerfile': `FROM ${name}-base\nENV A=1\n`,
    'api/Dockerfile': `FROM ${name}-common\nENV B=1\n`,
    'api/server.cjs': SERVER,
    '.env': 'ERRORS=0',
    'compose.yaml': composeFile(name, port),
  });
}
