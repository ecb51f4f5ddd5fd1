import { describe, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { Systems } from '../manifest/systems.ts';
import { limitsOf, neverJudged } from './limits.ts';

const kv: SystemManifest = await (await Systems.project(PROJECT_ROOT)).manifest('kv');
const RULES = [
  { name: 'TargetMissing', metrics: ['gameday_nodes_expected'] },
  { name: 'KvNoLeader', metrics: ['raft_has_leader', 'gameday_objective_recovery_seconds'] },
  { name: 'WriteLatencyHigh', metrics: ['k6_operation_duration_seconds', 'run:operations:rate'] },
  { name: 'NotLinearizable', metrics: ['gameday_linearizability_violations'] },
  { name: 'StatesDiverged', metrics: ['gameday_state_hashes_distinct', 'gameday_checker_pending'] },
];
const without = (...fields: (keyof SystemManifest)[]) =>
  ({ ...kv, ...Object.fromEntries(fields.map((field) => [field, undefined])) }) as unknown as SystemManifest;
const judged = (manifest: SystemManifest) =>
  RULES.filter(({ metrics }) => neverJudged(metrics, manifest) === undefined).map(({ name }) => name);

describe('what a manifest leaves out', () => {
  test('is nothing where it says everything', () => {
    expect(limitsOf(kv, RULES)).toEqual([]);
    expect(judged(kv)).toEqual(RULES.map(({ name }) => name));
  });

  test('metrics: the rules on nodes are named, those on clients and checkers are judged', () => {
    const manifest = without('metrics');
    expect(limitsOf(manifest, RULES)).toEqual([
      'no `metrics`: nothing is scraped, so alerts on the nodes have only what is pushed (TargetMissing, KvNoLeader)',
    ]);
    expect(judged(manifest)).toEqual(['WriteLatencyHigh', 'NotLinearizable', 'StatesDiverged']);
    expect(neverJudged(['payments_total'], manifest, true)).toBeUndefined();
  });

  test('checkers, or only their states', () => {
    expect(judged(without('checkers'))).toEqual(['TargetMissing', 'KvNoLeader', 'WriteLatencyHigh']);
    const { state: _, ...checkers } = kv.checkers!;
    const stateless = { ...kv, checkers } as unknown as SystemManifest;
    expect(judged(stateless)).toEqual(['TargetMissing', 'KvNoLeader', 'WriteLatencyHigh', 'NotLinearizable']);
    expect(limitsOf(stateless, RULES)).toEqual([
      'no `checkers.state`: whether the nodes have the same state is not checked (StatesDiverged)',
    ]);
    expect(neverJudged(RULES[4]!.metrics, stateless)).toBe(
      'it needs gameday_state_hashes_distinct, but the manifest of kv has no `checkers.state`',
    );
  });

  test('checkers are missed only by a script that uses the library', () => {
    const service = without('checkers', 'connect');
    expect(limitsOf(service, RULES, true).join()).toContain('linearizability');
    expect(limitsOf(service, RULES, false)).toEqual([]);
  });

  test('is nothing if a Compose file with labels starts the nodes', () => {
    const containers = { members: [], nodes: 0, refusals: new Map(), networks: new Map() };
    expect(limitsOf({ ...without('start', 'roles'), containers }, RULES)).toEqual([]);
  });

  test('start, paths, roles, faults', () => {
    expect(limitsOf(without('start', 'paths', 'roles', 'faults'), [])).toEqual([
      'no `start` and no `elsewhere`: a run needs running nodes, given with `--targets URL,…`',
      'no `paths.ready`: a node counts as ready when it accepts a TCP connection',
      'no `roles`: faults can only target `any`, `all` and `node:N`',
      'no `faults`: nodes cannot be killed, paused or restarted',
    ]);
  });
});
