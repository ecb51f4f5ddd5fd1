// @needs quiet-machine

/**
 * A team's `prometheus.yml` on real containers. The rules say what each job must give. It needs a Docker daemon with
 * Compose on Linux, and `openssl`. The image is empty, and the containers run this machine's Node.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { describeWith } from '../../../basics/testing/needs.ts';
import { writeRepository } from '../../init/testing/repository.ts';
import { Playground } from '../../testing/cli.ts';

const works = (command: string, ...words: string[]) => spawnSync(command, words, { env: process.env }).status === 0;
const IMAGE = `scraped-${randomBytes(4).toString('hex')}`;
const PASSWORD = `password-${randomBytes(8).toString('hex')}`;
const TOKEN = `token-${randomBytes(8).toString('hex')}`;

const API = `
require('node:http').createServer(({ url, headers }, response) => {
  if (!url.startsWith('/stats')) return response.end('served');
  if (url !== '/stats?format=text' || headers.authorization !== 'Basic ' + btoa('watcher:${PASSWORD}')) return response.writeHead(401).end();
  response.end('# TYPE wait histogram\\nwait_bucket{le="1"} 4\\nwait_bucket{le="+Inf"} 4\\nwait_count 4\\nwait_sum 1\\nnoise 1\\n');
}).listen(3000);`;

const EXPORTER = `
const { readFileSync } = require('node:fs');
require('node:https').createServer({ key: readFileSync('/app/key.pem'), cert: readFileSync('/app/cert.pem') }, ({ headers }, response) =>
  response.writeHead(headers.authorization === 'Bearer ${TOKEN}' ? 200 : 401).end('backups{job="nightly"} 2\\n'),
).listen(9443);
require('node:http').createServer(async ({ url }, response) => {
  const target = new URL(url, 'http://exporter').searchParams.get('target');
  const isUp = target === null || (await fetch(target).then(({ ok }) => ok, () => false));
  response.end('probe_success ' + Number(isUp) + '\\n');
}).listen(9115);
const urls = { code: 'http://prometheus:9090/api/v1/otlp/v1/metrics', vendor: process.env.OTEL_EXPORTER_OTLP_METRICS_ENDPOINT };
for (const [way, url] of Object.entries(urls))
  setInterval(() => {
    const point = { asDouble: 1, timeUnixNano: Date.now() + '000000', attributes: [{ key: 'way', value: { stringValue: way } }] };
    const metrics = [{ name: 'jobs.queued', gauge: { dataPoints: [point] } }];
    const body = JSON.stringify({ resourceMetrics: [{ scopeMetrics: [{ metrics }] }] });
    fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body }).then((answer) => answer.text()).catch(() => {});
  }, 1000);`;

const prometheusFile = (outside: string) => `
global: { scrape_interval: 30s }
remote_write: [{ url: 'http://${outside}/write' }]
alerting: { alertmanagers: [{ static_configs: [{ targets: ['${outside}'] }] }] }
scrape_config_files: [more/*.yml]
scrape_configs:
  - &api
    job_name: targets
    scrape_interval: 5s
    metrics_path: /stats
    params: { format: [text] }
    basic_auth: { username: watcher, password_file: /run/secrets/watcher }
    dns_sd_configs: [{ names: [api], type: A, port: 3000 }]
    relabel_configs: [{ target_label: job, replacement: shop }, { target_label: node, replacement: rack-1 }]
    metric_relabel_configs: [{ source_labels: [__name__], regex: noise, action: drop }]
  - { <<: *api, job_name: any, dns_sd_configs: [], relabel_configs: [], static_configs: [{ targets: ['api:3000'] }] }
  - job_name: pushed
    scheme: https
    honor_labels: true
    tls_config: { ca_file: cert.pem }
    authorization: { credentials: ${TOKEN} }
    file_sd_configs: [{ files: [targets/*.json] }]
  - job_name: probes
    metrics_path: /probe
    static_configs: [{ targets: ['http://api:3000/health', 'http://${outside}/'] }]
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], target_label: instance }
      - { target_label: __address__, replacement: 'exporter:9115' }
  - { job_name: node, static_configs: [{ targets: ['node-exporter:9100', 'localhost:9090', '${outside}'] }] }`;

const BY_DOCKER = `
scrape_configs:
  - job_name: docker
    docker_sd_configs: [{ host: 'unix:///var/run/docker.sock', filters: [{ name: label, values: [prometheus.port] }] }]
    relabel_configs:
      - source_labels: [__meta_docker_network_ip, __meta_docker_container_label_prometheus_port]
        regex: (.+);(.+)
        replacement: $1:$2
        target_label: __address__
      - { source_labels: [__meta_docker_container_name], regex: /(.*), target_label: container }`;

const SILENT = {
  InstanceDown: 'up == 0',
  TargetsMiscounted: 'count(up) != 6',
  NotDropped: 'count({__name__="noise"} or wait_count) != 3',
  BucketWrong: 'wait_bucket{job="shop", node="rack-1", le="1"} != 4',
  LabelNotHonoured: 'backups{job="nightly", instance="exporter:9443", tier="1.10"} != 2',
  ProbeFailed: 'probe_success{instance="http://api:3000/health"} != 1',
  NotFoundByDocker: 'up{job="docker", container="shop-exporter-1"} != 1',
  PushLost: 'count(jobs_queued) != 2',
  NumberAttached: 'count(up{node!~"[0-9]+"}) + count(up{job="any", instance="api:3000"}) != 7',
};
const OTHER = {
  ReplicaGone: 'count(up{job="shop"}) < 2',
  NoErrorsYet: 'payment_errors_total > 0',
  DiskFull: 'node_filesystem_avail_bytes < 1e9',
  NodeGone: 'absent(up{job="node"})',
};

const SCENARIO = `version: 2
id: shop-load
title: shop under load
system: shop
load: { script: k6/load.js, duration: 30s }
objectives: { recovery: 8s }
faults: [{ name: dies, at: 6s, kill: 'api:1', heal_after: 12s }]
criteria:
  - { alert: ReplicaGone, expect: firing, during: dies }
  - { alert: TargetMissing, expect: firing, during: dies }
  - { alert: others, expect: silent, outside: faults }
`;

function composeFile(): string {
  const system = ['/usr', '/lib', '/lib64'].filter((folder) => existsSync(folder)).map((each) => `${each}:${each}:ro`);
  const node = { image: IMAGE, volumes: [...system, `${process.execPath}:/node:ro`, './app:/app:ro'] };
  const services = {
    api: { ...node, command: ['/node', '/app/api.cjs'], expose: ['3000'], deploy: { replicas: 2 } },
    exporter: {
      ...node,
      command: ['/node', '/app/exporter.cjs'],
      labels: { 'prometheus.port': '9115' },
      environment: { OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: 'https://vendor.invalid/v1/metrics' },
      dns: ['127.0.0.1'],
    },
    'node-exporter': { image: 'prom/node-exporter' },
    prometheus: {
      image: 'prom/prometheus:v2.53.0',
      command: ['--enable-feature=otlp-write-receiver'],
      volumes: ['./monitoring:/etc/prometheus', './app/cert.pem:/etc/prometheus/cert.pem'],
      secrets: ['watcher'],
    },
  };
  return JSON.stringify({ name: 'shop', services, secrets: { watcher: { file: './watcher.txt' } } });
}

const hasPrograms = () => works('docker', 'compose', 'version') && works('docker', 'ps') && works('openssl', 'version');

describeWith('docker', process.platform === 'linux' && hasPrograms())("a team's prometheus.yml", () => {
  const playground = new Playground();
  const shop = join(playground.directory, 'shop');
  let connections = 0;
  const outside = createServer((socket) => {
    connections += 1;
    socket.destroy();
  });

  beforeAll(async () => {
    await once(outside.listen(0, '127.0.0.1'), 'listening');
    // Two blocks of zeros are an empty archive.
    execFileSync('docker', ['import', '-', IMAGE], { env: process.env, input: Buffer.alloc(1024) });
    const rules = Object.entries({ ...SILENT, ...OTHER }).map(([alert, expr]) => ({ alert, expr, for: '2s' }));
    const compose = { file: 'compose.yaml', services: ['api'], prometheus: 'monitoring/prometheus.yml' };
    const manifest = { version: 1, name: 'shop', compose, files: { rules: ['monitoring/alerts.yml'] } };
    writeRepository(shop, {
      'compose.yaml': composeFile(),
      'system.ts': `export default ${JSON.stringify(manifest)};`,
      'scenarios/load.yaml': SCENARIO,
      'watcher.txt': `${PASSWORD}\n`,
      'app/api.cjs': API,
      'app/exporter.cjs': EXPORTER,
      'monitoring/prometheus.yml': prometheusFile(`127.0.0.1:${(outside.address() as AddressInfo).port}`),
      'monitoring/more/docker.yml': BY_DOCKER,
      'monitoring/targets/exporter.json': '[{ "targets": ["exporter:9443"], "labels": { "tier": "1.10" } }]',
      'monitoring/alerts.yml': JSON.stringify({ groups: [{ name: 'shop', rules }] }),
    });
    const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=exporter -addext subjectAltName=DNS:exporter';
    execFileSync('openssl', `${request} -keyout key.pem -out cert.pem`.split(' '), {
      cwd: join(shop, 'app'),
      stdio: 'pipe',
    });
  });

  afterAll(async () => {
    outside.close();
    works('docker', 'rmi', IMAGE);
    await playground.remove();
  });

  test('is applied as it is, reaches nothing outside, and what it leaves out cannot pass', async () => {
    const { code, stdout, stderr } = await playground.run('run', 'load', '--system', join(shop, 'system.ts'));
    const { verdict, teamIntervals } = playground.record();
    const results = Object.fromEntries((verdict?.criteria ?? []).map(({ alert, result }) => [alert, result]));
    const passing = [...Object.keys(SILENT), 'ReplicaGone', 'TargetMissing'].map((alert) => [alert, 'pass']);
    expect({ results, said: stdout + stderr }).toMatchObject({ results: Object.fromEntries(passing) });
    expect(verdict!.reasons.toSorted()).toEqual([
      expect.stringContaining('`- { alert: DiskFull, not_judged: the run does not have node-exporter }`'),
      expect.stringMatching(/^NodeGone: .*no target with job="node" \(node-exporter:9100: a run does not start/),
    ]);
    expect(code).toBe(3);
    expect(teamIntervals).toMatchObject({
      evaluationMs: 60_000,
      scrapeMs: 30_000,
      byJob: { shop: 5000, pushed: 30_000 },
    });
    expect(connections).toBe(0);
    expect(spawnSync('grep', ['-rlE', `${PASSWORD}|${TOKEN}`, playground.runDirectory]).status).toBe(1);
  });
});
