import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from '@jest/globals';
import { parse } from 'yaml';
import { testWith } from '../../../basics/testing/needs.ts';
import { Playground, root } from '../../../orchestrator/testing/cli.ts';
import { systems } from '../../../services/index.ts';

/** An objective that says how fast clients are served, such as `write_p99`. */
const SPEED = /_p\d+$|^(throughput|core)$/;
/** A scenario of a system, or one size of a scenario such as `LT-003/100.yaml`. */
const SCENARIO_FILE = /^([A-Z]+-\d+\/)?[^/]+\.yaml$/;
/** So many on one machine keep up with the load only if it is fast enough. */
const MANY_NODES = 50;
/** A load with `of_peak` first measures the peak, and signs up to 150,000 transactions in all. */
const RUN_MS_MAX = 600_000;

/** Defines a test for each scenario that judges speed, or for each that does not: at CI size, every criterion is met. */
export function testScenarios({ judgeSpeed }: { judgeSpeed: boolean }): void {
  const playground = new Playground();
  afterAll(() => playground.remove());

  for (const { name, cores } of shippedScenarios().filter(({ isOfSpeed }) => isOfSpeed === judgeSpeed)) {
    // With fewer cores than it states, a scenario cannot pass.
    testWith(`${cores}-cores`, cores <= availableParallelism())(
      name,
      async () => {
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
}

/** The scenarios of the four systems, each with the cores that it needs at CI size. */
function shippedScenarios(): { name: string; isOfSpeed: boolean; cores: number }[] {
  return Object.keys(systems).flatMap((system) =>
    readdirSync(join(root, 'scenarios', system), { recursive: true, encoding: 'utf8' })
      .filter((file) => SCENARIO_FILE.test(file))
      .map((file) => {
        const source = readFileSync(join(root, 'scenarios', system, file), 'utf8');
        const { objectives = {}, nodes = 0, cores = 1, ci } = parse(source);
        return {
          name: `${system}/${file.replace(/\.yaml$/, '')}`,
          isOfSpeed: nodes >= MANY_NODES || Object.keys(objectives).some((objective) => SPEED.test(objective)),
          cores: ci?.cores ?? cores,
        };
      }),
  );
}
