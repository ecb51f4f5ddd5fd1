import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { layoutOf } from './layout.ts';
import type { ComposeProject } from './project.ts';
import { readPrometheusFile } from './scrape_file.ts';
import { readScrapeJobs } from './scrape_jobs.ts';
import { relabelled } from './scrape_relabelling.ts';

const folder = mkdtempSync(join(tmpdir(), 'scrape-jobs-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'prometheus.yml');
mkdirSync(join(folder, 'found'));
writeFileSync(join(folder, 'found/db.yml'), '- { targets: ["db:9187"], labels: { version: 1.10 } }');

const mounts = [
  { type: 'bind', source: file, target: '/config/main.yml' },
  { type: 'bind', source: join(folder, 'found'), target: '/targets' },
];
const projectWith = (image: string) =>
  ({
    name: 'shop',
    services: {
      api: { expose: ['3000'], deploy: { replicas: 2 }, labels: { scrape: 'yes' } },
      db: { container_name: 'shop-db', ports: [{ target: 9187, published: '19187' }] },
      cache: { image: 'redis' },
      tools: { profiles: ['tools'] },
      watcher: { image, command: ['--config.file=/config/main.yml'], volumes: mounts },
    },
  }) as ComposeProject;
const project = projectWith('prom/prometheus');

function planned(job: string, given = project) {
  writeFileSync(file, `scrape_configs: [{ job_name: j, ${job} }]`);
  return layoutOf(given, file, { compose: { file: '', services: ['api'] } });
}

const fixed = (address: string) => `static_configs: [{ targets: ['${address}'] }]`;
const probe = (target: string) =>
  `${fixed(target)}, relabel_configs: [{ source_labels: [__address__], target_label: __param_target }, { target_label: __address__, replacement: 'db:9115' }]`;

test.each([
  [fixed('api:3000'), ['api 0 3000', 'api 1 3000']],
  [fixed('shop_api_2:81'), ['api 1 81']],
  [fixed('SHOP-DB.shop_default'), ['db 0 80']],
  [fixed('host.docker.internal:19187'), ['db 0 9187']],
  ['file_sd_configs: [{ files: ["/targets/*.yml"] }]', ['db 0 9187']],
  ['dns_sd_configs: [{ names: [tasks.api.], type: A, port: 9 }]', ['api 0 9', 'api 1 9']],
  ['docker_sd_configs: [{ filters: [{ name: label, values: [scrape=yes] }] }]', ['api 0 3000', 'api 1 3000']],
  [probe('https://api/health'), ['db 0 9115']],
  [probe('shop-db:5432'), ['db 0 9115']],
])('%s leads to its containers', (job, expected) => {
  const { scrapes, leftOut } = planned(job);
  expect(scrapes.map(({ service, replica, port }) => `${service} ${replica} ${port}`)).toEqual(expected);
  expect(leftOut).toEqual([]);
});

test.each([
  [fixed('payments.example:443'), 'it is outside the project'],
  [fixed('host.docker.internal:8080'), 'it is outside the project'],
  [fixed('localhost:9090'), 'your own Prometheus'],
  [fixed('tools:80'), 'a run does not start tools'],
  [fixed('user:secret@db:80'), 'its address is not `host:port`'],
  [probe('https://shop.example/?token=1'), 'it probes shop.example, and that is outside the project'],
  [probe('http://host.docker.internal:19187'), 'it probes host.docker.internal'],
  [`${fixed('db:1')}, oauth2: { token_url: 'https://login.example/token' }`, 'it logs in at login.example'],
  [`${fixed('db:1')}, bearer_token_file: /run/secrets/token`, 'its file /run/secrets/token is not among'],
  ['file_sd_configs: [{ files: [none.json] }]', 'the file is not among'],
  ['dns_sd_configs: [{ names: [api] }]', 'write `type: A`'],
  ['docker_sd_configs: [{ filters: [{ name: name, values: [cache] }] }]', 'add `expose`'],
  ['consul_sd_configs: [{ server: "consul:8500" }]', 'a run supports only static_configs'],
])('%s is left out', (job, reason) => {
  const { scrapes, leftOut } = planned(job);
  expect(scrapes).toEqual([]);
  expect(leftOut).toEqual([
    { job: 'j', address: expect.not.stringContaining('secret'), reason: expect.stringContaining(reason) },
  ]);
});

test('a target has the labels that it has at home', () => {
  planned('metrics_path: /stats, file_sd_configs: [{ files: [/targets/db.yml] }]');
  const labels = { job: 'j', instance: 'db:9187', version: '1.10' };
  expect(readScrapeJobs(file, project)).toEqual([{ service: 'db', port: 9187, path: '/stats', labels }]);
  expect(planned(fixed('db')).scrapes[0]!.labels.instance).toBe('db');
  expect(planned(fixed('db'), projectWith('prom/prometheus:v2.45.0')).scrapes[0]!.labels.instance).toBe('db:80');
});

test('a job inherits the limits of `global`, and keeps its texts as they are written', () => {
  const job = '{ job_name: j, honor_labels: yes, basic_auth: { password: 0123, username_file: user }, params: }';
  writeFileSync(file, `global: { sample_limit: 9, external_labels: { a: b } }\nscrape_configs: [${job}]`);
  const basic = { password: '0123', username_file: '/config/user' };
  expect(readPrometheusFile(file, project)).toMatchObject({ scrapeMs: 60_000, evaluationMs: 60_000 });
  expect(readPrometheusFile(file, project).jobs).toEqual([
    { job_name: 'j', sample_limit: 9, honor_labels: true, basic_auth: basic },
  ]);
});

test.each<[Record<string, unknown>, object | undefined]>([
  [
    { source_labels: ['a', 'b'], regex: '(?P<host>.+):\\d+;(.)', replacement: '$host:$2$$', target_label: 'a' },
    { a: 'x:Y$', b: 'Y' },
  ],
  [{ source_labels: ['b'], replacement: '$1z', target_label: 'a' }, { b: 'Y' }],
  [
    { action: 'labelmap', regex: 'a', replacement: 'c' },
    { a: 'x:1', b: 'Y', c: 'x:1' },
  ],
  [{ action: 'labelkeep', regex: 'a' }, { a: 'x:1' }],
  [
    { action: 'Keep', source_labels: ['b'], regex: '(?i)y' },
    { a: 'x:1', b: 'Y' },
  ],
  [{ action: 'keep', source_labels: ['a'], regex: 'x' }, undefined],
  [{ action: 'keepequal', source_labels: ['a'], target_label: 'b' }, undefined],
])('the relabelling %j is foreseen', (step, expected) => {
  expect(relabelled({ a: 'x:1', b: 'Y' }, [step])).toEqual(expected);
});
