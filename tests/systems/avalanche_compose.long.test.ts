// @needs quiet-machine rocksdb

/** QR-Avalanche as `docker-compose.scale-test.yml` builds, starts, loads and watches it. `AVALANCHE_NODES_PER_PROCESS=50,100` tests other sizes. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { describeWithDocker, works } from '../../orchestrator/backends/compose/testing/docker.ts';
import { importStandIn } from '../examples/testing/stand_in_images.ts';
import { scaleStandIns } from './testing/scale_images.ts';

const NAME = `scale-${randomBytes(4).toString('hex')}`;
const PROCESSES = [0, 1, 2, 3, 4].map((index) => `avalanche-${index}`);
const SIZES = (process.env.AVALANCHE_NODES_PER_PROCESS ?? '20')
  .split(',')
  .map((each) => PROCESSES.length * Number(each));
const RATE = 20;
const SECONDS = 20;
const STEP_MS = 900_000;

/** Keeps the test away from a stack that runs from the same file, and from all other hosts. */
const OVERRIDE = `
services:
${[...PROCESSES, 'prometheus'].map((name) => `  ${name}: { ports: !reset [] }`).join('\n')}
networks:
  loom-network: { name: ${NAME}-peers, internal: true }
  clients: { internal: true }
`;

async function compose(words: readonly string[], nodes = 100): Promise<string> {
  const env = {
    ...process.env,
    GAMEDAY_IMAGE_TAG: NAME,
    NODE_VERSION: NAME,
    K6_VERSION: NAME,
    PROMETHEUS_VERSION: NAME,
    AVALANCHE_NODES_PER_PROCESS: String(nodes / PROCESSES.length),
    LOAD_RATE: String(RATE),
    LOAD_SECONDS: String(SECONDS),
    OTLP_ENDPOINT: '',
  };
  const project = ['-p', NAME, '-f', 'docker-compose.scale-test.yml', '-f', '-', '--profile', 'avalanche'];
  const cwd = join(import.meta.dirname, '../..');
  const running = promisify(execFile)('docker', ['compose', ...project, ...words], { cwd, env });
  running.child.stdin!.end(OVERRIDE);
  return (await running).stdout;
}

/** Asks the Prometheus of the Compose file for one number. It is NaN without data. */
async function query(expression: string): Promise<number> {
  const url = `http://127.0.0.1:9090/api/v1/query?query=${encodeURIComponent(expression)}`;
  const answer = await compose(['exec', '-T', 'prometheus', 'wget', '-q', '-O', '-', url]);
  return Number(JSON.parse(answer).data.result[0]?.value[1]);
}

describeWithDocker('the profile avalanche', () => {
  const images = [`gameday-node:${NAME}`];

  beforeAll(async () => {
    for (const [name, standIn] of Object.entries(await scaleStandIns(NAME))) {
      importStandIn(name, standIn);
      images.push(name);
    }
    await compose(['build', 'image']);
  }, STEP_MS);
  afterEach(() => compose(['down', '--volumes']), STEP_MS);
  afterAll(() => void works('rmi', ...images), STEP_MS);

  test.each(SIZES)(
    '%i nodes make all transactions of the load final',
    async (nodes) => {
      await compose(['up', '--detach', ...PROCESSES], nodes);
      const summary = await compose(['run', '--rm', '-T', 'k6-avalanche'], nodes);
      const countOf = (metric: string) => Number(new RegExp(` ${metric}\\.+: (\\d+)`).exec(summary)?.[1]);
      // k6 may begin one operation more or less than planned.
      const sent = countOf('operations');
      expect(sent).toBeGreaterThanOrEqual(RATE * SECONDS - 1);
      expect(countOf('operations_succeeded')).toBe(sent);
      const final = () => query('sum(avalanche_transactions_total{outcome="final"})');
      const wait = { withinMs: 60_000, everyMs: 1000, what: `finality of ${sent} transactions` };
      await until(async () => (await final()) >= sent, wait);
      expect(await query('sum(avalanche_hosted_nodes)')).toBe(nodes);
      expect(await query('min(avalanche_peers_connected)')).toBe(PROCESSES.length - 1);
      expect(await query('sum(max_over_time(k6_iterations_total[10m]))')).toBe(sent);
      expect(await query('count(ALERTS{alertstate="firing", severity="critical", system="avalanche"})')).toBeNaN();
    },
    STEP_MS,
  );
});
