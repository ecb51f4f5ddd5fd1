import { describe, expect, test } from '@jest/globals';
import { formatProblem } from '../../model/problems.ts';
import type { ScenarioOptions } from './resolve.ts';
import { load, manifest, mistakes, surroundings, VALID } from './testing/scenario.ts';

describe('a scenario', () => {
  test('is parsed with its units', async () => {
    const { scenario, warnings } = await load(VALID);
    expect(warnings).toEqual([]);
    expect(scenario).toMatchObject({
      id: 'kv-x',
      load: { ratePerSecond: 150, durationMs: 60_000, deadlineMs: 5000, profile: 'steady' },
      objectives: { write_p99: { unit: 'seconds', value: 0.05 } },
      faults: [{ name: 'leader-dies', kind: 'kill', target: 'leader', atMs: 20_000, healAfterMs: 10_000 }],
      settleMs: 8000,
      overlay: 'none',
    });
    expect(scenario.criteria[1]).toEqual({
      alert: 'TargetMissing',
      expect: 'firing',
      during: 'leader-dies',
      withinMs: 9000,
    });
  });

  test('takes the schedule of its ci overlay, merged by the name of the fault', async () => {
    const { scenario } = await load(VALID, { ci: true });
    expect(scenario.overlay).toBe('ci');
    expect(scenario.load.durationMs).toBe(40_000);
    expect(scenario.faults[0]).toMatchObject({ atMs: 10_000, healAfterMs: 10_000 });
  });

  test('is scaled in its schedule, never in its objectives', async () => {
    const { scenario } = await load(VALID, { timeScale: 0.8 });
    expect(scenario.load.durationMs).toBe(48_000);
    expect(scenario.faults[0]).toMatchObject({ atMs: 16_000, healAfterMs: 8000 });
    expect(scenario.objectives.write_p99?.value).toBe(0.05);
    expect(scenario.settleMs).toBe(8000);
  });

  test('takes the number of nodes from the command line, else from the system', async () => {
    expect((await load(VALID, { nodes: 5 })).scenario.nodes).toBe(5);
    expect((await load(VALID.replace('nodes: 3\nload', 'load'))).scenario.nodes).toBe(3);
  });
});

describe('version 2', () => {
  const second = VALID.replace('version: 1', 'version: 2');
  const withCriteria = (...lines: string[]) =>
    second.replace(/criteria:\n( {2}.*\n)*/, lines.length === 0 ? '' : `criteria:\n  - ${lines.join('\n  - ')}\n`);

  test('needs no criteria: every alert must stay silent', async () => {
    const { scenario, warnings } = await load(withCriteria());
    expect(scenario).toMatchObject({ version: 2, others: { expect: 'silent' } });
    expect(scenario.criteria).toHaveLength(4);
    // SlowBurn looks at an hour: it may be unable to fire, and only a criterion that names it needs that it can.
    expect(warnings).toEqual([]);
    expect(await mistakes(withCriteria().replace('version: 2', 'version: 1'))).toContain('has no field "criteria"');
  });

  test.each([
    ['an alert that does not exist', '{ alert: Kv, not_judged: slow }', '14: unknown alert "Kv"'],
    [
      'a fault for all others',
      '{ alert: others, expect: silent, during: leader-dies }',
      '5: `others` can have `expect: silent`, with or without `outside: faults` and `stretch: auto`, or `not_judged`',
    ],
    [
      'a reason and an expectation',
      '{ alert: KvNoLeader, expect: silent, not_judged: slow }',
      'expected nothing but `alert` and `not_judged`',
    ],
    ['no reason', '{ alert: KvNoLeader, not_judged: }', 'expected the reason why the alert is not judged'],
  ])('%s is a mistake', async (_, line, expected) => {
    expect(await mistakes(withCriteria(line))).toContain(expected);
  });

  test('places are those of the file, whatever comes before', async () => {
    const text = withCriteria('{ alert: SlowBurn, not_judged: an hour }', '{ alert: KvNoLeader, expect: firing }');
    expect(await mistakes(text)).toContain('x.yaml:13:5: `expect: firing` needs `during:`');
  });

  test('what only it has is refused in version 1', async () => {
    const first = (line: string) => mistakes(withCriteria(line).replace('version: 2', 'version: 1'));
    expect(await first('{ alert: KvNoLeader, not_judged: slow }')).toContain(
      'x.yaml:12:26: `not_judged` needs `version: 2`',
    );
    expect(await first('{ alert: others, expect: silent }')).toContain('x.yaml:12:14: `others`, for all alerts');
  });
});

describe('an objective', () => {
  const slip = VALID.replace('write_p99: 50ms', 'write_p99: 50ms\n  write_p42: 50ms');
  const unit = VALID.replace('write_p99: 50ms', 'write_p99: 5%').replace(/.*WriteLatencyHigh.*\n/, '');
  const texts = {
    slip: 'x.yaml:9:14: no alert uses the objective "write_p42" — did you mean "write_p99"?',
    unit: 'x.yaml:8:14: the objective "write_p99" is 5%: expected a duration such as 50ms',
  };

  test('that no alert reads, or with another unit, is a mistake', async () => {
    expect(await mistakes(slip.replace('version: 1', 'version: 2'))).toBe(texts.slip);
    expect(await mistakes(unit.replace('version: 1', 'version: 2'))).toBe(texts.unit);
  });

  test('is only warned of in version 1, which has always taken it', async () => {
    const warnings = [...(await load(slip)).warnings, ...(await load(unit)).warnings].map(formatProblem);
    expect(warnings).toEqual([texts.slip, texts.unit].map((text) => text.replace(/: (no|the) /, ': warning: $1 ')));
  });
});

describe('a system whose processes host many nodes', () => {
  const hosting = { nodes: { default: 20, min: 4, max: 200 }, hosting: { default: 5, max: 50 } };
  const check = (text: string, options: Partial<ScenarioOptions> = {}) =>
    load(text, options, { manifest: async () => ({ ...manifest, ...hosting }) });
  const hosted = VALID.replace('nodes: 3\n', 'nodes: 150\nhost_nodes: 50\n').replace('kill: leader', 'kill: node:2');

  test('says how many in the file, else on the command line, else by itself', async () => {
    expect((await check(hosted)).scenario).toMatchObject({ nodes: 150, hostNodes: 50 });
    expect((await check(hosted, { nodes: 60, hostNodes: 20 })).scenario).toMatchObject({ nodes: 60, hostNodes: 20 });
    const silent = VALID.replace('nodes: 3\n', '').replace('ci: { nodes: 3,', 'ci: {');
    expect((await check(silent)).scenario).toMatchObject({ nodes: 20, hostNodes: 5 });
  });

  test('has faults strike processes', async () => {
    await expect(check(hosted.replace('node:2', 'node:3'))).rejects.toThrow(
      'node:3 does not exist: 3 nodes are node:0 to node:2',
    );
  });

  test('is the only one that takes it', async () => {
    expect(await mistakes(VALID.replace('nodes: 3\n', 'nodes: 3\nhost_nodes: 3\n'))).toBe(
      'x.yaml:6:13: each node of kv has its own process: leave the number per process out',
    );
  });
});

describe('a mistake is reported with its place, what was expected, and the nearest name', () => {
  const replaced = (from: string, to: string) => {
    expect(VALID).toContain(from);
    return VALID.replace(from, to);
  };

  test.each([
    [
      'a field that does not exist',
      'title:',
      'tittle:',
      'x.yaml:3:1: unknown field "tittle" in the scenario — did you mean "title"?',
    ],
    ['a nested one', 'rate: 150', 'rat: 150', 'x.yaml:6:48: unknown field "rat" in `load` — did you mean "rate"?'],
    ['a missing field', 'id: kv-x\n', '', 'x.yaml:1:1: the scenario has no field "id", which is required'],
    [
      'no duration',
      'at: 20s',
      'at: soon',
      'x.yaml:10:30: `faults.0.at` is "soon": expected a duration such as 500ms, 30s or 1m30s',
    ],
    ['no rate', '150/s', 'fast', 'x.yaml:6:54: `load.rate` is "fast": expected a rate such as 100/s'],
    [
      'no objective',
      'write_p99: 50ms',
      'write_p99: 50',
      'x.yaml:8:14: `objectives.write_p99` is 50: expected a duration (50ms), a percentage (99.9%) or a rate (100/s)',
    ],
    [
      'a name that cannot be a metric',
      'write_p99: 50ms',
      'Write-P99: 50ms',
      `x.yaml:8:3: "Write-P99" in \`objectives\` is not an objective's name of lower-case letters, digits and underscores`,
    ],
    ['another version', 'version: 1', 'version: 3', 'x.yaml:1:10: `version` is 3: expected 1 or 2'],
    ['an unknown profile', 'profile: steady', 'profile: stedy', '— did you mean "steady"?'],
    [
      'an unknown expectation',
      'KvNoLeader, expect: silent',
      'KvNoLeader, expect: silence',
      'x.yaml:12:34: `criteria.0.expect` is "silence": expected silent or firing — did you mean "silent"?',
    ],
    [
      'a fault of no kind',
      'kill: leader, ',
      '',
      'x.yaml:10:5: `faults.0`: expected exactly one of kill, pause, restart,',
    ],
    [
      'a fault of two kinds',
      'kill: leader',
      'kill: leader, pause: any',
      'x.yaml:10:5: `faults.0`: expected exactly one of kill, pause, restart',
    ],
    [
      'an unknown system',
      'system: kv',
      'system: kw',
      'x.yaml:4:9: unknown system "kw": expected kv, counter — did you mean "kv"?',
    ],
    [
      'an unknown script',
      'kv/steady.ts',
      'kv/stead.ts',
      'x.yaml:6:17: loadtests/kv/stead.ts does not exist — did you mean "kv/steady.ts"?',
    ],
    ['an absolute script', 'kv/steady.ts', '/x.ts', 'expected the relative path of a script'],
    [
      'an unknown alert',
      'alert: KvNoLeader',
      'alert: KvNoLeadr',
      'x.yaml:12:14: unknown alert "KvNoLeadr": neither kv nor the shared rules have it — did you mean "KvNoLeader"?',
    ],
    [
      'an unknown fault',
      'during: leader-dies',
      'during: leader-die',
      'x.yaml:13:53: the scenario has no fault "leader-die" — did you mean "leader-dies"?',
    ],
    [
      'an unknown target',
      'kill: leader',
      'kill: laeder',
      'x.yaml:10:41: unknown target "laeder": expected leader, follower, followers, any, all, minority, majority, node:N — did you mean "leader"?',
    ],
    [
      'a node that does not exist',
      'kill: leader',
      'kill: node:3',
      'node:3 does not exist: 3 nodes are node:0 to node:2',
    ],
    [
      'a fault that the system does not have',
      'kill: leader',
      'restart: leader',
      'kv does not support the fault "restart", which needs "restart" in `faults` in its manifest. It supports kill, pause',
    ],
    [
      'a fault after the load',
      'at: 20s',
      'at: 55s',
      'fault "leader-dies" ends at 1m5s, but the load lasts only 1m: faults must end before the load does',
    ],
    ['no load', 'rate: 150/s', 'rate: 0/s', 'x.yaml:6:54: the load has a rate of 0/s: expected more than 0/s'],
    [
      'far too much load',
      'rate: 150/s',
      'rate: 1000000000/s',
      'the load has a rate of 1000000000/s: expected more than 0/s',
    ],
    [
      'a load of no length',
      'duration: 60s',
      'duration: 0s',
      'the load lasts 0ms: expected more than 0s and at most 7d',
    ],
    ['a load without end', 'duration: 60s', 'duration: 99999h', 'expected more than 0s and at most 7d'],
    ['an objective of nothing', 'write_p99: 50ms', 'write_p99: 0ms', 'x.yaml:8:14: objective "write_p99" is 0'],
    ['more than all', 'write_p99: 50ms', 'write_p99: 50ms\n  availability: 150%', 'is more than 100%'],
    [
      'an alias that leads nowhere',
      'title: A scenario',
      'title: *nothing',
      'x.yaml:3:8: there is no earlier anchor &nothing',
    ],
    ['too many nodes', 'nodes: 3', 'nodes: 8', 'x.yaml:5:8: 8 nodes: kv can have 1 to 7'],
    [
      'firing without a fault',
      ', during: leader-dies, within: 9s',
      '',
      'x.yaml:13:5: `expect: firing` needs `during:`',
    ],
    [
      'outside of nothing',
      'silent, outside: faults',
      'firing, during: leader-dies, outside: faults',
      '`outside: faults` needs `expect: silent`',
    ],
    [
      'within of silence',
      'KvNoLeader, expect: silent',
      'KvNoLeader, expect: silent, within: 5s',
      '`within` needs `expect: firing`',
    ],
    ['the same criterion twice', 'alert: WriteLatencyHigh', 'alert: KvNoLeader', 'KvNoLeader already has a criterion'],
    [
      'an objective that is not exported',
      'write_p99: 50ms',
      'write_p95: 50ms',
      'WriteLatencyHigh needs gameday_objective_write_p99_seconds, but the objectives are gameday_objective_write_p95_seconds',
    ],
    [
      'a fault too short for its rule',
      'heal_after: 10s',
      'heal_after: 6s',
      'x.yaml:10:61: fault "leader-dies" lasts 6s: TargetMissing needs at least 7s to fire',
    ],
    [
      'a rule in ci',
      'ci: { nodes: 3',
      'ci: { criteria: [], nodes: 3',
      'unknown field "criteria" in `ci`; expected nodes, cores, load, settle, objectives or faults: `ci` never changes a criterion',
    ],
    [
      'a longer ci',
      'duration: 40s',
      'duration: 2m',
      "`ci.load.duration` is larger than the scenario's 60s: `ci` can only make it smaller",
    ],
    [
      'an unknown fault in ci',
      '[{ name: leader-dies',
      '[{ name: leader-dead',
      'the scenario has no fault "leader-dead" — did you mean "leader-dies"?',
    ],
    ['a key twice', 'nodes: 3\n', 'nodes: 3\nnodes: 3\n', 'x.yaml:6:1: this field appears twice: remove one of them'],
    ['no YAML', 'criteria:', 'criteria: [', 'x.yaml:'],
  ])('%s', async (_, from, to, expected) => {
    expect(await mistakes(replaced(from, to))).toContain(expected);
  });

  test('two faults of one name', async () => {
    const fault = '  - { name: leader-dies, at: 40s, kill: any, heal_after: 10s }\n';
    expect(await mistakes(VALID.replace('criteria:', `${fault}criteria:`))).toContain(
      'x.yaml:11:13: there is another fault "leader-dies"',
    );
  });

  test('a time that the ci overlay set is reported there', async () => {
    const text = VALID.replace('at: 10s }', 'at: 35s }');
    expect(await mistakes(text)).toBe('no mistake');
    expect(await mistakes(text, { ci: true })).toContain(
      'x.yaml:15:76: fault "leader-dies" ends at 45s, but the load lasts only 40s',
    );
  });

  test('a time scale at which a rule cannot fire', async () => {
    expect(await mistakes(VALID, { timeScale: 0.5 })).toContain(
      'fault "leader-dies" lasts 5s at --time-scale 0.5: TargetMissing needs at least 7s to fire',
    );
  });

  test('a criterion that cannot conclude is a warning', async () => {
    const { warnings } = await load(VALID.replace('alert: KvNoLeader', 'alert: SlowBurn'));
    expect(warnings.map((problem) => problem.message)).toEqual([
      'SlowBurn will be inconclusive: it needs 1h2m2s of run time, but has 1m5s',
    ]);
  });

  test('so is one on an alert that only a running Prometheus can evaluate', async () => {
    const alerts = (await surroundings.alerts(manifest)).map((alert) => ({ ...alert, unjudged: 'it reads `x @ 1`' }));
    const { warnings } = await load(VALID, {}, { alerts: async () => alerts });
    expect(warnings.map(formatProblem)[0]).toBe(
      'x.yaml:12:14: warning: KvNoLeader will be inconclusive: it reads `x @ 1`',
    );
  });
});
