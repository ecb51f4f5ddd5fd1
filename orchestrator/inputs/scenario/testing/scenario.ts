/** A scenario of a small system, and what the loader says of it. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { SystemManifest } from '../../../../api/system.ts';
import { hasCode } from '../../../model/error.ts';
import type { AlertShape } from '../check_input.ts';
import { parseScenario } from '../document.ts';
import { type LoadedScenario, ScenarioLoader, type ScenarioSurroundings } from '../load.ts';
import type { ScenarioOptions } from '../resolve.ts';

const root = resolve(import.meta.dirname, '../../../..');
export const schema = JSON.parse(readFileSync(resolve(root, 'scenarios/scenario.schema.json'), 'utf8'));

export const manifest: SystemManifest = {
  version: 1,
  name: 'kv',
  title: 'A store',
  nodes: { default: 3, min: 1, max: 7 },
  ports: [{ name: 'http', first: 8080 }],
  start: () => ({ command: '', arguments: [], environment: {} }),
  paths: { ready: '/ready', probe: '/probe' },
  metrics: { path: '/metrics' },
  roles: { leader: async () => true },
  faults: ['kill', 'pause'],
  previousRelease: async () => ({ version: '1.0.0', ref: 'v1.0.0', manifest: '' }),
  defaultScenario: 'kv/x',
  files: { rules: [], ruleTests: [], dashboards: [], readme: '' },
};

export const alert = (name: string, rangeMs: number, forMs: number, metrics: string[] = []): AlertShape => ({
  name,
  rangeMs,
  forMs,
  metrics,
  isOwn: false,
  valueAbove: () => 'latency',
});

export const surroundings: ScenarioSurroundings = {
  home: root,
  systemNames: () => ['kv', 'counter'],
  manifest: async () => manifest,
  alerts: async () => [
    alert('KvNoLeader', 0, 5000),
    alert('WriteLatencyHigh', 5000, 10_000, ['gameday_objective_write_p99_seconds']),
    alert('TargetMissing', 0, 5000),
    alert('SlowBurn', 3_600_000, 120_000),
  ],
  loadScripts: () => ['kv/steady.ts'],
  evaluationIntervalMs: 1000,
};
const usual = new ScenarioLoader(surroundings);

export const VALID = `version: 1
id: kv-x
title: A scenario
system: kv
nodes: 3
load: { script: kv/steady.ts, profile: steady, rate: 150/s, duration: 60s }
objectives:
  write_p99: 50ms
faults:
  - { name: leader-dies, at: 20s, kill: leader, heal_after: 10s }
criteria:
  - { alert: KvNoLeader, expect: silent }
  - { alert: TargetMissing, expect: firing, during: leader-dies, within: 9s }
  - { alert: WriteLatencyHigh, expect: silent, outside: faults }
ci: { nodes: 3, load: { duration: 40s }, faults: [{ name: leader-dies, at: 10s }] }
`;

/** @param own surroundings that differ from those above */
export async function load(
  text: string,
  options: Partial<ScenarioOptions> = {},
  own?: Partial<ScenarioSurroundings>,
): Promise<LoadedScenario> {
  const parsed = parseScenario(text, 'x.yaml');
  const loader = own === undefined ? usual : new ScenarioLoader({ ...surroundings, ...own });
  return loader.check(parsed, 'x.yaml', { ci: false, timeScale: 1, ...options });
}

/** Returns the problems, one a line, as a person sees them. */
export async function mistakes(...scenario: Parameters<typeof load>): Promise<string> {
  return load(...scenario).then(
    () => 'no mistake',
    (error: unknown) => {
      if (hasCode(error, 'SCENARIO_INVALID')) return error.message;
      throw error;
    },
  );
}
