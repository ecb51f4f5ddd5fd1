import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { Playground, root } from '../../../orchestrator/testing/cli.ts';
import { systems } from '../../../services/index.ts';

/** An objective that says how fast clients are served, such as `write_p99`. */
const SPEED = /_p\d+$|^(throughput|core)$/;
/** So many on one machine keep up with the load only if it is fast enough. */
const MANY_NODES = 50;
/** A load with `of_peak` first measures the peak, and signs up to 150,000 transactions in all. */
const RUN_MS_MAX = 600_000;

/** Defines a test for each scenario that judges speed, or for each that does not: at CI size, every criterion is met. */
export function testScenarios({ judgeSpeed }: { judgeSpeed: boolean }): void {
  const playground = new Playground();
  afterAll(() => playground.remove());
  const names = Object.keys(systems).flatMap((system) =>
    readdirSync(join(root, 'scenarios', system))
      .filter((name) => name.endsWith('.yaml'))
      .filter((name) => {
        const { objectives = {}, nodes = 0 } = parse(readFileSync(join(root, 'scenarios', system, name), 'utf8'));
        const isOfSpeed = nodes >= MANY_NODES || Object.keys(objectives).some((objective) => SPEED.test(objective));
        return isOfSpeed === judgeSpeed;
      })
      .map((name) => `${system}/${basename(name, '.yaml')}`),
  );

  test.each(names)(
    '%s',
    async (name) => {
      const { code, stdout } = await playground.runScenario(name, '--ci', '--json');
      const { record } = (JSON.parse(stdout) as { runs: { record: ReturnType<Playground['record']> }[] }).runs[0]!;
      const criteria = record.verdict?.criteria.filter(({ result }) => result !== 'pass') ?? [];
      expect({ error: record.error, criteria: criteria.map(({ alert, reason }) => `${alert}: ${reason}`) }).toEqual({
        error: undefined,
        criteria: [],
      });
      if (name.startsWith('kv/')) expect(record.checkers?.linearizability).toMatchObject({ linearizable: true });
      expect(code).toBe(0);
    },
    2 * RUN_MS_MAX,
  );
}
