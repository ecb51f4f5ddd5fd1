import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import type { Schema } from '../../../basics/schema/builders.ts';
import kv from '../../../services/kv/system.ts';
import bare from '../../testing/bare/system.ts';
import { MANIFEST_SHAPE, manifestProblems } from './schema.ts';

const root = resolve(import.meta.dirname, '../../..');
const HOME = join(root, 'orchestrator/testing/bare');
const problems = (change: object) => manifestProblems({ ...bare, ...change }, HOME);

test('a manifest that is right has no problems, whatever it leaves out', () => {
  expect(manifestProblems(kv, root)).toEqual([]);
  expect(manifestProblems(bare, HOME)).toEqual([]);
  const { version, name, title, nodes, ports, defaultScenario } = bare;
  expect(manifestProblems({ version, name, title, nodes, ports, defaultScenario, files: { rules: [] } }, HOME)).toEqual(
    [],
  );
});

describe('a mistake names the field, what is expected, and the nearest name', () => {
  test.each<[object, string]>([
    [{ version: '1' }, '`version` is "1": expected 1'],
    [{ version: 2, nonsense: 1 }, '`version` is 2: this Gameday reads manifests of version 1'],
    [{ name: 'My System' }, '`name` is "My System": expected lower-case letters, digits and dashes'],
    [{ name: undefined }, 'the manifest has no field "name"'],
    [{ titel: 'x', title: undefined }, 'unknown field "titel" in the manifest — did you mean "title"?'],
    [{ nodes: { default: 3, min: 4, max: 7 } }, '`nodes` is min 4, default 3, max 7: requires min ≤ default ≤ max'],
    [{ nodes: { default: 3, min: 1, max: 100 } }, '`nodes.max` is 100: more than 99 need `hosting`'],
    [{ hosting: { default: 60, max: 50 } }, '`hosting` is default 60, max 50: requires default ≤ max'],
    [{ paths: ['/ready'] }, '`paths` is ["/ready"]: expected an object'],
    [{ ports: [] }, '`ports` has 0 entries: expected at least 1'],
    [
      { ports: [{ name: 'http', first: 99_999 }] },
      '`ports[0].first` is 99999: expected a whole number from 1 to 65535',
    ],
    [
      { start: 'node server.mjs' },
      '`start` is "node server.mjs": expected a function (node, plan) => [program, ...arguments]',
    ],
    [{ paths: { ready: 'ready' } }, '`paths.ready` is "ready": expected a path such as "/ready"'],
    [{ backing: {} }, 'unknown field "backing": use `groups`'],
    [{ rejoin: () => [] }, 'unknown field "rejoin": use `membership`'],
    [{ paths: { health: '/health' } }, 'unknown field "health" in `paths`; expected ready, probe'],
    [{ connect: () => ({}) }, 'it has both `connect` and `roles.leader`: remove `roles.leader`'],
    [{ paths: { raedy: '/ready' } }, 'unknown field "raedy" in `paths` — did you mean "ready"?'],
    [
      { metrics: { path: '/m', port: 'metric' } },
      '`metrics.port` is "metric": `ports` has http, metrics — did you mean "metrics"?',
    ],
    [
      { metrics: { path: '/m', intervalSeconds: 2, timeoutSeconds: 3 } },
      '`metrics.timeoutSeconds` is 3, `metrics.intervalSeconds` is 2: requires timeout ≤ interval',
    ],
    [
      { metrics: { path: '/m', intervalSeconds: 0.5 } },
      '`metrics.intervalSeconds` is 0.5: expected a whole number from 1 to 60',
    ],
    [
      { metrics: { path: '/m', series: { x: 'rate(up[' } } },
      '`metrics.series.x` is not PromQL: `rate(up[` (at character 9)',
    ],
    [
      { metrics: { path: '/m', series: { moon: 'moon * 2' } } },
      '`metrics.series.moon` refers to itself: give the recorded series another name',
    ],
    [
      { metrics: { path: '/m', series: { gameday_linearizability_violations: 'vector(0)' } } },
      '"gameday_linearizability_violations" in `metrics.series` is not a name for a metric of the system',
    ],
    [
      { metrics: { path: '/m', series: { up: 'vector(1)' } } },
      '"up" in `metrics.series` is not a name for a metric of the system',
    ],
    [
      { compose: { file: ['system.ts', '../lost.yaml'], services: ['api'] } },
      '`compose` names ../lost.yaml, which does not exist',
    ],
    [{ faults: ['kil'] }, '`faults[0]` is "kil": expected kill or pause or restart or upgrade — did you mean "kill"?'],
    [
      { tools: ['etdc'] },
      '`tools[0]` is "etdc": expected k6 or prometheus or promtool or toxiproxy-server or etcd or nats-server or alertmanager or amtool or otelcol-contrib or jaeger or grafana or micromamba or rocksdb — did you mean "etcd"?',
    ],
    [
      { release: { of: async () => '1', accepts: 'three' } },
      '`release.accepts` is "three": expected a semver range such as "^3.6.0"',
    ],
    [{ environment: { K6_VUS: '3' } }, '"K6_VUS" in `environment` is not a variable of its own'],
    [{ elsewhere: { targets: ['http://a:1'] } }, 'it has both `start` and `elsewhere`'],
    [{ files: { rules: ['rules/none.yml'] } }, '`files.rules` lists rules/none.yml, which does not exist in'],
    [
      { files: { rules: ['/etc/secret.yml'] } },
      '`files.rules[0]` is "/etc/secret.yml": expected a path relative to the manifest',
    ],
    [{ files: { readme: '../secret.md' } }, '`files.readme` lists ../secret.md, which does not exist'],
    [{ parameters: { 'a=b': 'on' } }, '"a=b" in `parameters` is not a name of letters, digits and underscores'],
    [{ nodes: '3' }, '`nodes` is "3": expected a whole number from 1 to'],
    [{ ports: [6379] }, '`ports[0]` is 6379: expected a name such as "client"'],
    [{ ports: undefined, metrics: undefined }, 'it has `start` but no `ports`'],
    [{ programs: 'redis' }, '`programs` is "redis": expected a function (parameters) => names, or a list of names'],
    [{ sidecars: { '../x': () => [] } }, '"../x" in `sidecars` is not a name of lower-case letters'],
    [{ start: undefined, user: 'nobody' }, 'it has `user`, which needs `start`'],
  ])('%j', (change, sentence) => {
    const found = problems(change);
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(sentence);
  });

  test('elsewhere: addresses, hooks and the port of the metrics', () => {
    const { start: _, ...rest } = bare;
    const at = (elsewhere: object, faults: string[]) => manifestProblems({ ...rest, elsewhere, faults }, HOME);
    expect(at({ targets: ['10.0.0.1:80'] }, [])[0]).toBe(
      '`elsewhere.targets[0]` is "10.0.0.1:80": expected a URL such as "http://10.0.0.1:2379", without `?` or `#`, and with a user and a password percent-encoded',
    );
    expect(at({ targets: ['http://me:s3cret%@a:1'] }, [])[0]).toMatch(
      /^`elsewhere.targets\[0\]` is "http:\/\/REDACTEDX*@a:1": /,
    );
    const one = { url: 'http://a:1', ports: { metrics: 2 } };
    expect(at({ targets: [one, { ...one, url: 'http://a:1/' }] }, [])).toEqual([
      '`elsewhere.targets`: http://a:1 appears twice: list each node once',
    ]);
    expect(at({ targets: ['http://a:1'] }, [])[0]).toContain(
      'the metrics of http://a:1 are on its port "metrics", whose number is missing',
    );
    const targets = [{ url: 'http://a:1', ports: { metrics: 2 } }];
    expect(at({ targets }, [])).toEqual([]);
    expect(at({ targets, kill: async () => {} }, ['kill', 'pause'])).toEqual([
      '`faults` has "kill", which needs `elsewhere.start`',
      '`faults` has "pause", which needs `elsewhere.pause` and `elsewhere.resume`',
    ]);
    const hooks = { pause: async () => {}, resume: async () => {} };
    expect(at({ targets, ...hooks }, ['pause'])).toEqual([]);
    expect(manifestProblems({ ...rest, paths: {}, elsewhere: { targets, ...hooks }, faults: ['pause'] }, HOME)).toEqual(
      [
        '`faults` has "pause", which needs `paths.ready` for nodes that Gameday does not start: a paused node still accepts connections',
      ],
    );
    expect(at({ targets }, ['upgrade'])).toEqual(['`faults` has "upgrade", which needs `start`']);
  });
});

/** Every field by its path, as the reference writes it. */
function fieldPaths(schema: Schema, path = ''): string[] {
  const inner = schema.else ?? schema.items;
  if (inner !== undefined) return fieldPaths(inner, path);
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const full = path === '' ? name : `${path}.${name}`;
    return [full, ...fieldPaths(field, full)];
  });
}

test('the reference has every field, no other, and says which are required', () => {
  const text = readFileSync(join(root, 'docs/reference/manifest.md'), 'utf8');
  const rows = [...text.matchAll(/^\| \[?`([\w.]+)`\S* \| ([^|]+) \| (\*\*Required)?/gm)];
  // The type of a small object names its fields, as in `{ default, min, max }`.
  const inside = (type: string) => /\{.*\}/.exec(type)?.[0].match(/\w+/g) ?? [];
  const paths = rows.flatMap(([, name, type]) => [name, ...inside(type!).map((field) => `${name}.${field}`)]);
  expect(paths).toEqual(fieldPaths(MANIFEST_SHAPE));
  const requiredHere = rows.filter(([, name, , mark]) => !name!.includes('.') && mark !== undefined);
  const required = Object.entries(MANIFEST_SHAPE.properties!).filter(([, field]) => !field.isOptional);
  expect(requiredHere.map(([, name]) => name)).toEqual(required.map(([name]) => name));
});

test('the types say the same: a manifest with required fields only is one', () => {
  const least: SystemManifest = {
    version: 1,
    name: 'x',
    title: 'X',
    nodes: { default: 1, min: 1, max: 1 },
    ports: [{ name: 'a', first: 1 }],
    defaultScenario: 'x',
    files: { rules: [] },
  };
  expect(manifestProblems(least, HOME)).toEqual([]);
});
