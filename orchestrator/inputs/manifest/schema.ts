/** Validates a manifest: the fields of `System`, and the rules between them. */

import { existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import validRange from 'semver/ranges/valid.js';
import { ENTRY_MODELS } from '../../../api/checkers.ts';
import {
  MANIFEST_VERSION,
  MEMBERSHIP_FAULTS,
  NODE_FAULTS,
  PROCESS_FAULTS,
  type ProcessFaultKind,
  type System,
  type SystemManifest,
} from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { messageOf } from '../../../basics/message_of.ts';
import {
  BOOLEAN,
  callable,
  custom,
  either,
  list,
  object,
  oneOf,
  optional,
  record,
  type Schema,
  text,
  validatorOf,
  whole,
} from '../../../basics/schema/builders.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { catalogue } from '../../../tools/catalogue.ts';
import { placeOf } from '../../model/allow.ts';
import { hasNamedNodes } from '../../model/groups.ts';
import { parseExpression, selectorsOf } from '../rules/expression.ts';
import { missingHooks } from '../scenario/fault_support.ts';
import { completeManifest } from './complete.ts';
import { CLAIMS, promiseMistakes, SEARCH } from './schema_claims.ts';
import { GROUP_NAME, groupMistakes, groupShapeMistakes, rangeMistake, targetGroupMistakes } from './schema_groups.ts';
import { STAND_INS, standInMistakes } from './schema_stand_ins.ts';
import { shardMistakes } from './shards.ts';
import { COUNT_MAX } from './sizes.ts';
import { BASE_URL_FORM, duplicateTargets, isBaseUrl, portOf } from './targets.ts';

const PORT = whole(1, 65_535);
const URL_PATH = text('a path such as "/ready"', /^\/\S*$/);
const FILE = text("a path relative to the manifest's folder", { test: (it) => it !== '' && !isAbsolute(it) });
const NAME = /^[a-z][a-z0-9-]*$/;
const BASE_URL = text(`a URL such as "http://10.0.0.1:2379", ${BASE_URL_FORM}`, {
  test: isBaseUrl,
});
const TARGET = either(BASE_URL, object({ url: BASE_URL, group: optional(text()), ports: optional(record(PORT)) }));
const HOOK = optional(callable('(index) => Promise<void>'));
const count = (most: number) => object({ default: whole(1, most), min: whole(1, most), max: whole(1, most) });
/** The longest scrape interval. A rule's range needs several scrapes, and a run several ranges. */
const SCRAPE_SECONDS_MAX = 60;
/** The most nodes in a system whose processes host several each. */
const HOSTED_MAX = 100_000;
const PORT_PLAN = object({ name: text(), first: PORT });
const COMMAND = '=> [program, ...arguments]';
// The top of a manifest and its groups have these fields in common.
const PORTS = list(either(text('a name such as "client"', /^\D/), PORT_PLAN), 1);
const START = callable(`(node, plan) ${COMMAND}`);
const SET_UP = optional(callable('(node, plan) => commands'));
const MEMBERSHIP_STEP = optional(callable('(node, plan, others) => commands, or a promise'));
const MEMBERSHIP = optional(
  object({
    isMember: callable('(node, plan, others) => Promise<boolean>'),
    beforeJoin: MEMBERSHIP_STEP,
    join: MEMBERSHIP_STEP,
    leave: MEMBERSHIP_STEP,
    faults: optional(list(oneOf(MEMBERSHIP_FAULTS))),
    withinSeconds: optional(whole(1, 3600)),
  }),
);
const SET_UP_CLUSTER = optional(callable('(plan) => commands, or a promise'));
const SIDECARS = optional(record(START, 'a name of lower-case letters, digits and dashes', NAME));
const USER = optional(text('the name of an account'));
const CONNECT = optional(callable('(node, plan) => { write, read, readAll, role }'));
const PATHS = optional(object({ ready: optional(URL_PATH), probe: optional(URL_PATH) }));

/** A schema for each field. The compiler checks that none is missing, and that each has the type in `System`. */
const FIELDS = {
  version: oneOf([MANIFEST_VERSION]),
  name: text('lower-case letters, digits and dashes', NAME),
  title: optional(text()),
  nodes: optional(either(whole(1, HOSTED_MAX), count(HOSTED_MAX))),
  hosting: optional(object({ default: whole(1, HOSTED_MAX), max: whole(1, HOSTED_MAX) })),
  ports: optional(PORTS),
  start: optional(START),
  setUp: SET_UP,
  setUpCluster: SET_UP_CLUSTER,
  setUpWithinSeconds: optional(whole(1, 3600)),
  sidecars: SIDECARS,
  groups: optional(
    record(
      object({
        nodes: either(whole(1, COUNT_MAX), count(COUNT_MAX)),
        ports: PORTS,
        start: optional(START),
        setUp: SET_UP,
        setUpCluster: SET_UP_CLUSTER,
        sidecars: SIDECARS,
        connect: CONNECT,
        membership: MEMBERSHIP,
        takesLoad: optional(BOOLEAN),
        paths: PATHS,
        metrics: optional(object({ path: URL_PATH, port: optional(text()), job: optional(text()) })),
        links: optional(object({ nodes: text(), servers: optional(text()) })),
        user: USER,
      }),
      'a name of lower-case letters, digits and dashes that no other target uses, such as "broker"',
      GROUP_NAME,
    ),
  ),
  user: USER,
  connect: CONNECT,
  connectFor: optional(oneOf(['everything', 'workloads'])),
  shardOf: optional(callable('(key, plan) => shard')),
  routes: optional(BOOLEAN),
  network: optional(oneOf(['isolated'])),
  compose: optional(
    object({
      file: either(FILE, list(FILE, 1)),
      services: list(text(), 1),
      entry: optional(text()),
      tested: optional(list(text(), 1)),
      prometheus: optional(FILE),
      images: optional(callable('(parameters) => ({ service: image })')),
      jobs: optional(record(text())),
    }),
  ),
  kubernetes: optional(
    object({
      path: either(FILE, list(FILE, 1)),
      values: optional(list(FILE)),
      set: optional(
        record(
          custom<string | number | boolean>('a text, a number, true or false', (value) =>
            ['string', 'number', 'boolean'].includes(typeof value),
          ),
        ),
      ),
      images: optional(record(text())),
      release: optional(text()),
      namespace: optional(text()),
      tested: optional(list(text(), 1)),
      entry: optional(text()),
      operated: optional(list(text())),
      secrets: optional(record(record(text('a text', /^/)))),
      configMaps: optional(record(record(text('a text', /^/)))),
    }),
  ),
  parameters: optional(record(text('a text', /^/), 'a name of letters, digits and underscores', /^[a-z]\w*$/i)),
  programs: optional(either(callable('(parameters) => names, or a list of names'), list(text()))),
  share: optional(callable('(node, plan, secret) => Promise<void>')),
  elsewhere: optional(
    object({
      targets: list(TARGET, 1),
      backing: optional(list(TARGET)),
      kill: HOOK,
      stop: HOOK,
      start: HOOK,
      pause: HOOK,
      resume: HOOK,
      cut: optional(callable('(links) => Promise')),
      disconnect: HOOK,
      connect: HOOK,
      up: optional(callable('(signal) => Promise')),
      down: optional(callable('(logDirectory) => Promise')),
    }),
  ),
  readyWithinSeconds: optional(whole(1, 3600)),
  stopWithinSeconds: optional(whole(1, 3600)),
  paths: PATHS,
  metrics: optional(
    object({
      path: URL_PATH,
      port: optional(text()),
      job: optional(text()),
      intervalSeconds: optional(whole(1, SCRAPE_SECONDS_MAX)),
      timeoutSeconds: optional(whole(1, SCRAPE_SECONDS_MAX)),
      // A system must not supply the metrics of the checkers, the orchestrator, k6 or Prometheus.
      series: optional(
        record(
          text('PromQL'),
          'a name for a metric of the system',
          /^(?!gameday_|k6_|scrape_|(?:up|ALERTS|ALERTS_FOR_STATE)$)[a-zA-Z_:][a-zA-Z0-9_:]*$/,
        ),
      ),
      lag: optional(text('PromQL')),
    }),
  ),
  exporters: optional(oneOf(['redirect', 'keep'])),
  roles: optional(record(callable('(nodeUrl) => Promise<boolean>'))),
  faults: optional(list(oneOf(PROCESS_FAULTS))),
  links: optional(object({ port: text() })),
  nodeFaults: optional(
    object({
      kinds: list(oneOf(NODE_FAULTS)),
      misbehaviours: list(text()),
      apply: callable('(nodeUrl, token, set) => Promise<void>'),
      read: callable('(nodeUrl, token) => Promise<NodeFaultSet>'),
    }),
  ),
  checkers: optional(
    object({
      model: oneOf(ENTRY_MODELS),
      readAll: callable('(nodeUrl, signal) => AsyncIterable<{ key, value }>'),
      state: optional(callable('(nodeUrl, signal) => Promise<{ appliedIndex, hash }>')),
    }),
  ),
  ownCheckers: optional(
    record(
      callable('({ operations, entries }) => findings'),
      'a name of letters, digits, dashes and underscores',
      /^[a-z][\w-]*$/i,
    ),
  ),
  claims: optional(CLAIMS),
  search: optional(SEARCH),
  operations: optional(record(callable('(nodeUrl, nodeUrls) => Promise<void>'))),
  membership: MEMBERSHIP,
  release: optional(
    object({
      of: callable('(nodeUrl) => Promise<string>'),
      accepts: text('a semver range such as "^3.6.0"', { test: (it) => validRange(it) !== null }),
    }),
  ),
  previousRelease: optional(callable('(directory) => Promise<{ version, ref, manifest }>')),
  isAffectedBy: optional(callable('(file) => boolean')),
  tools: optional(list(oneOf(catalogue.flatMap(({ tools }) => Object.keys(tools))))),
  environment: optional(record(text('a text', /^/), 'a variable of its own', /^(?!GAMEDAY_|K6_)[A-Za-z_]\w*$/)),
  allow: optional(
    list(
      text('a host such as "pay.example.com", "*.example.com" or "10.0.0.5:5432", without a scheme or a path', {
        test: (entry) => placeOf(entry) !== undefined || entry.startsWith('/'),
      }),
    ),
  ),
  standIns: optional(STAND_INS),
  secrets: optional(
    object({
      names: optional(list(text('the name of a variable, parameter, flag or setting', /^-*\w[\w.-]*$/))),
      values: optional(list(custom<string | undefined>('a text', (it) => it === undefined || typeof it === 'string'))),
      files: optional(list(text())),
    }),
  ),
  prepareLoad: optional(callable('(load) => Promise<variables>')),
  commands: optional(
    record(callable('() => Promise<{ declare }>'), 'a name of lower-case letters, digits and dashes', NAME),
  ),
  watch: optional(callable('(nodeUrls) => () => Promise<view>')),
  model: optional(callable('() => Promise<model>')),
  defaultScenario: optional(text()),
  files: optional(
    object({
      rules: optional(list(FILE)),
      ruleTests: optional(list(FILE)),
      scenarios: optional(FILE),
      loadtests: optional(FILE),
      dashboards: optional(list(FILE)),
      prometheus: optional(FILE),
      reference: optional(FILE),
      runbooks: optional(FILE),
      readme: optional(FILE),
    }),
  ),
} satisfies { readonly [K in keyof Required<System>]: Schema<System[K]> };

export const MANIFEST_SHAPE = object(FIELDS);
const shapeMistakes = validatorOf(MANIFEST_SHAPE, 'the manifest');

/** The fields of earlier releases, each with the one that does its work. */
const REPLACED = { backing: 'groups', rejoin: 'membership' };

/** Returns a sentence for each mistake in the manifest that a file exports. `home` is absolute. */
export function manifestProblems(exported: unknown, home: string): string[] {
  const version = (exported as { readonly version?: unknown } | null)?.version;
  // The fields of another version may mean something else, so they are not checked.
  if (typeof version === 'number' && version !== MANIFEST_VERSION)
    return [`\`version\` is ${version}: this Gameday reads manifests of version ${MANIFEST_VERSION}`];
  const replaced = Object.entries(REPLACED).filter(([field]) => field in Object(exported));
  if (replaced.length > 0)
    return replaced.map(([field, now]) => `unknown field "${field}": use \`${now}\`, as Gameday's CHANGELOG.md shows`);
  const shape = mask(shapeMistakes(exported), 'address');
  if (shape.length > 0) return shape;
  const ofGroups = [...groupShapeMistakes(exported as System)];
  if (ofGroups.length > 0) return ofGroups;
  const manifest = completeManifest(exported as System, home);
  return [
    ...dependencyMistakes(exported as System, manifest),
    ...groupMistakes(manifest),
    ...targetGroupMistakes(manifest),
    ...inconsistencies(manifest),
    ...shardMistakes(manifest),
    ...promiseMistakes(manifest, manifest.parameters ?? {}),
    ...lostFiles(manifest, home),
    ...standInMistakes(manifest, home),
  ];
}

/** The rules for fields that depend on others. */
function* dependencyMistakes(system: System, { start, connect }: SystemManifest): Iterable<string> {
  if (system.start !== undefined && system.ports === undefined)
    yield "it has `start` but no `ports`: name the ports that a node listens on, such as `ports: ['client']`";
  if (system.connectFor !== undefined && connect === undefined) yield 'it has `connectFor`, which needs `connect`';
  if (system.roles?.leader !== undefined && connect !== undefined && system.connectFor !== 'workloads')
    yield 'it has both `connect` and `roles.leader`: remove `roles.leader`, and let `role()` of the connection return "leader"';
  if (system.exporters === 'keep' && system.compose !== undefined)
    yield '`exporters` is "keep", but the copy of a Compose project always sends to the run: leave it out';
  if (system.ownCheckers !== undefined && (system.checkers ?? connect) === undefined)
    yield 'it has `ownCheckers`, which need `connect` or `checkers` to read the entries';
  if (system.model !== undefined && (system.checkers ?? connect) === undefined)
    yield 'it has `model`, which needs `checkers` or `connect`: a simulated run checks the acknowledged writes';
  if (system.ownCheckers !== undefined && Object.keys(system.ownCheckers).length === 0)
    yield '`ownCheckers` is empty: add a checker, or leave the field out';
  // Pods need no `start`, and are set up all the same.
  if (system.setUpCluster && start === undefined && (system.compose ?? system.elsewhere))
    yield 'it has `setUpCluster`, which needs `start`';
  for (const field of ['setUp', 'sidecars', 'membership', 'previousRelease', 'user'] as const)
    if (system[field] !== undefined && start === undefined) yield `it has \`${field}\`, which needs \`start\``;
}

function* inconsistencies(manifest: SystemManifest): Iterable<string> {
  const { nodes, hosting, ports, metrics, links, start, elsewhere } = manifest;
  if (!hasNamedNodes(manifest)) yield* rangeMistake('nodes', nodes);
  if (hosting === undefined && nodes.max > COUNT_MAX)
    yield `\`nodes.max\` is ${nodes.max}: more than ${COUNT_MAX} need \`hosting\`, which runs several nodes in one process`;
  if (hosting !== undefined && hosting.default > hosting.max)
    yield `\`hosting\` is default ${hosting.default}, max ${hosting.max}: requires default ≤ max`;
  const names = ports.map(({ name }) => name);
  for (const name of names.filter((name, index) => names.indexOf(name) < index)) yield `\`ports\` has "${name}" twice`;
  for (const [path, port] of Object.entries({ 'metrics.port': metrics?.port, 'links.port': links?.port }))
    if (port !== undefined && !names.includes(port))
      yield `\`${path}\` is "${port}": \`ports\` has ${names.join(', ')}${suggestion(port, names)}`;
  if (metrics?.job === 'gameday')
    yield '`metrics.job` is "gameday", which is the job of the run itself: choose another name';
  const { timeoutSeconds = 1, intervalSeconds = timeoutSeconds } = metrics ?? {};
  if (timeoutSeconds > intervalSeconds)
    yield `\`metrics.timeoutSeconds\` is ${timeoutSeconds}, \`metrics.intervalSeconds\` is ${intervalSeconds}: requires timeout ≤ interval`;
  for (const [name, expression] of Object.entries(metrics?.series ?? {})) yield* seriesMistake(name, expression);
  if (start !== undefined && elsewhere !== undefined) {
    yield 'it has both `start` and `elsewhere`: remove one. To test running nodes just once, keep `start` and pass `--targets URL,…`';
    return;
  }
  for (const kind of manifest.faults ?? []) yield* hookMistakes(kind, manifest);
  for (const target of elsewhere?.targets ?? []) yield* portOf(target, manifest);
  for (const mistake of duplicateTargets(elsewhere?.targets ?? [])) yield `\`elsewhere.targets\`: ${mistake}`;
}

function* hookMistakes(kind: ProcessFaultKind, manifest: SystemManifest): Iterable<string> {
  if (manifest.elsewhere === undefined) return;
  const missing = missingHooks(kind, manifest.elsewhere);
  if (missing === null) yield `\`faults\` has "${kind}", which needs \`start\``;
  else if (missing.length > 0)
    yield `\`faults\` has "${kind}", which needs ${listText(missing.map((name) => `\`elsewhere.${name}\``))}`;
  else if (kind === 'pause' && (manifest.paths?.ready ?? manifest.connect) === undefined)
    yield '`faults` has "pause", which needs `paths.ready` for nodes that Gameday does not start: a paused node still accepts connections';
}

function* seriesMistake(name: string, expression: string): Iterable<string> {
  try {
    const reads = selectorsOf(parseExpression(expression));
    // A mapping that reads its own result would be applied again at each evaluation.
    if (reads.some((selector) => selector.name === name))
      yield `\`metrics.series.${name}\` refers to itself: give the recorded series another name`;
  } catch (error) {
    yield `\`metrics.series.${name}\` is ${messageOf(error)}`;
  }
}

function* lostFiles({ files, compose }: SystemManifest, home: string): Iterable<string> {
  for (const path of [compose?.file ?? [], compose?.prometheus ?? []].flat())
    if (!existsSync(join(home, path))) yield `\`compose\` names ${path}, which does not exist in ${home}`;
  for (const [field, entry] of Object.entries(files)) {
    for (const path of [entry].flat())
      if (!existsSync(join(home, path))) yield `\`files.${field}\` lists ${path}, which does not exist in ${home}`;
  }
}
