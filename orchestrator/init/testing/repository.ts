/** A team's repository for tests: a Compose file, a k6 script, rules and a `prometheus.yml`. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export type Files = Readonly<Record<string, string | undefined>>;

export const SCRIPT = `import http from 'k6/http';
import { sleep } from 'k6';
const base = __ENV.BASE_URL || 'http://localhost:8080';
export const options = { stages: [{ duration: '1s', target: 4 }, { duration: '19s', target: 4 }] };
export default function () {
  http.get(base + '/items');
  sleep(0.2);
}
`;

export const RULES = `groups:
  - name: api
    rules:
      - alert: HighErrorRate
        expr: sum(rate(requests_total{job="shop_api",status=~"5.."}[5m])) / sum(rate(requests_total{job="shop_api"}[5m])) > 0.05
        for: 10m
      - { alert: InstanceDown, expr: up == 0, for: 5m }
`;

const FILES: Files = {
  'README.md': '# Shop\n',
  'compose.yaml': `services:
  api: { build: api, ports: ['8080:3000'], depends_on: [db] }
  db: { image: 'postgres:16', ports: ['5432:5432'] }
  prometheus: { image: prom/prometheus, ports: ['9090:9090'], volumes: ['./monitoring:/etc/prometheus'] }
`,
  'k6/load.js': SCRIPT,
  'monitoring/alerts.yml': RULES,
  'monitoring/prometheus.yml': `rule_files: [alerts.yml]
scrape_configs:
  - { job_name: shop_api, metrics_path: /stats, static_configs: [{ targets: ['api:3000'] }] }
`,
};

/** @param changes further files; one that is undefined is left out */
export function writeRepository(folder: string, changes: Files = {}): void {
  for (const [path, text] of Object.entries({ ...FILES, ...changes })) {
    if (text === undefined) continue;
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
