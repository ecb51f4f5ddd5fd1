/** Writes the home of the made-up system: manifest, rules, load script and scenario. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import { METRICS_OF_A_KIND } from './nodes.ts';
import type { Size } from './sizes.ts';

export const SCENARIO = 'scenarios/growth.yaml';
const ALERTS_OF_A_GROUP = 5;

const scriptOf = (seconds: number) => `import http from 'k6/http';

export const options = {
  scenarios: { jobs: { executor: 'constant-arrival-rate', rate: 10, duration: '${seconds}s', preAllocatedVUs: 5 } },
};

export default function () {
  http.get(\`\${__ENV.BASE_URL}/jobs\`);
}
`;

export interface Project {
  readonly groups: readonly object[];
  readonly script: string;
  /** Of the load, in seconds. */
  readonly length: number;
  readonly criteria?: readonly object[];
}

export function projectOf({ rules, length }: Size): Project {
  const groups = Array.from({ length: Math.ceil(rules / ALERTS_OF_A_GROUP) }, (_, number) => groupOf(number));
  return { groups, script: scriptOf(length), length };
}

export function writeHome(home: string, { groups, script, length, criteria }: Project, urls: readonly string[]): void {
  const manifest = {
    version: 1,
    name: 'shop',
    elsewhere: { targets: urls },
    paths: { ready: '/ready' },
    metrics: { path: '/metrics' },
    files: { rules: ['rules/shop.rules.yml'] },
  };
  const scenario = {
    version: 2,
    id: 'growth',
    title: 'A light load on a made-up system',
    system: 'shop',
    load: { script: 'jobs.js', duration: `${length}s` },
    criteria,
    settle: '3s',
  };
  const files = {
    'system.ts': `export default ${JSON.stringify(manifest, null, 2)};\n`,
    'rules/shop.rules.yml': stringify({ groups }),
    'loadtests/jobs.js': script,
    [SCENARIO]: stringify(scenario),
  };
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, file)), { recursive: true });
    writeFileSync(join(home, file), text);
  }
}

/** One alert of each usual kind. The first fires on every node in each period, so the run fails and its report has charts. */
function groupOf(number: number) {
  const kind = number % METRICS_OF_A_KIND;
  // Groups that read the same metrics differ in their ranges or limits, so that no two ask the same.
  const range = `[${4000 + number}ms]`;
  const limit = 1e6 + number;
  const jobs = `rate(shop_jobs_${kind}_total${range})`;
  const recorded = `shop:jobs_${number}:rate`;
  const alert = (name: string, expr: string) => ({
    alert: `Shop${name}${number}`,
    expr,
    for: '1s',
    labels: { severity: 'warning' },
    annotations: { summary: `${name} at {{ $labels.instance }}.` },
  });
  const rules = [
    { record: recorded, expr: `sum by (instance, node) (${jobs})` },
    alert('QueueFull', `shop_queue_${kind}_length > ${50 + number / 1000}`),
    alert('ShardBusy', `${jobs} > ${limit}`),
    alert('NodeBusy', `${recorded} > ${limit}`),
    alert('Backlog', `avg_over_time(shop_queue_${kind}_length${range}) / ${jobs} > ${limit}`),
    alert('Slow', `histogram_quantile(0.9, sum by (le, node) (rate(shop_job_seconds_bucket${range}))) > 5`),
  ];
  return { name: `shop-${number}`, rules };
}
