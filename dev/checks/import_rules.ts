/** Which files may import which. `house_rules.ts` applies these rules. */
import { posix } from 'node:path';
import type { SourceFacts } from './source.ts';

const FOUNDATION = ['model', 'files', 'programs', 'inputs'];
/** The rooms of which an experiment is made. Like the foundation they have no entry file, and are imported file by file. */
const LOWER_ROOMS = [...FOUNDATION, 'print', 'context', 'members', 'checking', 'load', 'faults'];

/** The rooms of the orchestrator, each with the rooms that it may import. */
export const ROOMS: Readonly<Record<string, readonly string[]>> = {
  model: [],
  files: ['model'],
  programs: ['model', 'files'],
  inputs: ['model', 'files', 'programs'],
  context: FOUNDATION,
  members: [...FOUNDATION, 'context'],
  checking: [...FOUNDATION, 'context', 'members'],
  load: [...FOUNDATION, 'context', 'members', 'checking'],
  faults: [...FOUNDATION, 'context', 'members'],
  init: FOUNDATION,
  verdict: FOUNDATION,
  print: [],
  report: [...FOUNDATION, 'print', 'verdict'],
  bundle: [...FOUNDATION, 'print', 'verdict', 'report'],
  proposals: [...FOUNDATION, 'print', 'verdict', 'report'],
  run: [...LOWER_ROOMS, 'verdict', 'report', 'bundle'],
  backends: [...LOWER_ROOMS, 'run'],
  gate: [...LOWER_ROOMS, 'report', 'run'],
  search: [...LOWER_ROOMS, 'report', 'run'],
  drill: [...LOWER_ROOMS, 'report', 'run'],
  audit: [...LOWER_ROOMS, 'report', 'run'],
  standing: [...LOWER_ROOMS, 'report', 'run', 'backends'],
  commands: [
    ...LOWER_ROOMS,
    'init',
    'verdict',
    'report',
    'bundle',
    'proposals',
    'run',
    'backends',
    'gate',
    'search',
    'drill',
    'audit',
    'standing',
  ],
};

/** The files through which the commands of a system use the orchestrator. */
export const ORCHESTRATOR_ENTRIES = ['orchestrator/index.ts', 'orchestrator/flags.ts'];

/** Second entries of upper rooms, for `list --runs`. A room's `index.ts` loads hundreds of modules. */
const LIGHT_ENTRIES = ['orchestrator/report/history/index.ts', 'orchestrator/run/observe/project_history.ts'];

const CORE_BASICS = ['basics/assert.ts', 'basics/binary.ts', 'basics/hash.ts', 'basics/prng.ts'];
const SHARED = ['api/', 'basics/'];

/** @param files those that may import what the room may, by default the room's own */
function roomLayer(room: string, files = `orchestrator/${room}/`): Layer {
  const others = ROOMS[room]!;
  return {
    files,
    may: [
      `orchestrator/${room}/`,
      ...others.map((other) => `orchestrator/${other}/${LOWER_ROOMS.includes(other) ? '' : 'index.ts'}`),
      ...LIGHT_ENTRIES.filter((entry) => others.some((other) => entry.startsWith(`orchestrator/${other}/`))),
      ...SHARED,
      'checkers/index.ts',
      'checkers/jepsen/index.ts',
      'tools/',
      'loadtests/lib/levels.ts',
      'loadtests/profiles.ts',
      'loadtests/step_tags.ts',
      'loadtests/workloads/list.ts',
      'loadtests/workloads/load.ts',
    ],
    testsMay: ['orchestrator/', 'checkers/', 'services/', 'package.json'],
    packages: 'all',
    why: `${room}/ imports only ${others.join(', ') || 'itself'}, an upper room by its index.ts, and knows a system only by its manifest`,
  };
}

interface Layer {
  /** Path prefix of the files that it is about; `<name>` stands for one folder, and is the same in `may`. */
  readonly files: string;
  /** Path prefixes of project files that they may import, beside their own folder `files`. */
  readonly may: readonly string[];
  /** Path prefixes of project files whose types they may import. */
  readonly mayTypes?: readonly string[];
  /** Path prefixes that their tests may import, too. */
  readonly testsMay?: readonly string[];
  /** Path prefixes within `files` that only tests may import. */
  readonly mayNot?: readonly string[];
  /** npm packages: all, or those that match. `node:` counts as a package. */
  readonly packages: 'all' | RegExp;
  readonly why: string;
}

/** The first layer whose files match decides. */
const LAYERS: readonly Layer[] = [
  { files: 'api/', may: [], packages: /^commander$/, why: 'the public types import nothing of the project' },
  { files: 'basics/', may: ['api/'], packages: 'all', why: 'the basics import only the public types' },
  { files: 'checkers/', may: SHARED, packages: /^node:/, why: 'the checkers know nothing of runs' },
  {
    files: 'services/<name>/core/',
    may: CORE_BASICS,
    packages: /^$/,
    why: 'a core imports its own files and four basics only',
  },
  {
    files: 'services/index.ts',
    may: [
      'services/<name>/system.ts',
      'simulator/command/flags.ts',
      'simulator/backend/backend.ts',
      'basics/bundle.ts',
    ],
    packages: /^$/,
    why: 'the registry knows manifests only',
  },
  {
    files: 'services/<name>/commands/',
    may: [...SHARED, ...ORCHESTRATOR_ENTRIES, 'services/<name>/', 'loadtests/', 'simulator/cluster/'],
    testsMay: ['orchestrator/', 'tools/'],
    packages: 'all',
    why: "a system's commands use the orchestrator through its entry files",
  },
  {
    files: 'services/<name>/model/',
    may: [...SHARED, 'simulator/', 'services/kit/', 'services/<name>/', 'loadtests/lib/operation.ts'],
    packages: /^$/,
    why: "a simulated process is made of the parts of its system's real one",
  },
  {
    files: 'services/<name>/',
    may: [...SHARED, 'services/kit/'],
    testsMay: ['tools/', 'package.json'],
    packages: 'all',
    why: 'a service imports the kit and itself only',
  },
  { files: 'tools/', may: ['basics/'], packages: 'all', why: 'tools import the basics only' },
  { files: 'loadtests/', may: [], packages: /^k6(\/|$)/, why: 'k6 resolves relative imports and its own modules only' },
  {
    files: 'grafana/generate.ts',
    may: ['grafana/', 'examples/'],
    packages: /^(@grafana\/grafana-foundation-sdk|node:)/,
    why: 'the generator knows the dashboards, those of the examples among them',
  },
  {
    files: 'grafana/',
    may: [],
    packages: /^(@grafana\/grafana-foundation-sdk|node:)/,
    why: 'dashboards import the foundation SDK and each other only',
  },
  {
    files: 'examples/<name>/loadtests/',
    may: ['loadtests/lib/', 'examples/<name>/keys.ts'],
    packages: /^k6(\/|$)/,
    why: "an example's scripts import what all scripts share, and k6's modules",
  },
  {
    files: 'examples/<name>/dashboard.ts',
    may: ['grafana/'],
    packages: /^@grafana\/grafana-foundation-sdk/,
    why: "an example's dashboard is built as all dashboards are",
  },
  {
    files: 'examples/',
    may: ['api/system.ts'],
    testsMay: ['basics/', 'orchestrator/', 'tools/'],
    packages: /^(node:|redis$|iovalkey$|cluster-key-slot$|pg$|@platformatic\/kafka$|@nats-io\/)/,
    why: "an example knows what anybody's own system may know: the manifest's type and its driver; its tests may run the program",
  },
  {
    files: 'dev/checks/kubernetes/',
    may: [...SHARED, 'tools/', 'orchestrator/model/kubernetes.ts', 'orchestrator/backends/kubernetes/stock_images.ts'],
    packages: 'all',
    why: "the tests' cluster knows only what Kubernetes is, and which images a run needs",
  },
  {
    files: 'dev/checks/',
    may: [...SHARED, 'tools/', 'services/index.ts'],
    packages: 'all',
    why: 'checks know the tree, not the program',
  },
  {
    files: 'benchmarks/counter/in_process/',
    may: [...SHARED, 'benchmarks/', 'services/kit/', 'services/counter/'],
    packages: 'all',
    why: 'what is measured inside one process is measured there',
  },
  {
    files: 'benchmarks/avalanche/in_process/',
    may: [
      ...SHARED,
      'benchmarks/',
      'services/kit/',
      'orchestrator/model/',
      'services/avalanche/',
      'simulator/avalanche/polling/',
    ],
    packages: 'all',
    why: 'the core, the transport and the archive are measured without a process around them',
  },
  {
    files: 'benchmarks/audit/',
    may: [...SHARED, 'tests/examples/testing/stand_in_images.ts'],
    packages: 'all',
    why: 'the audit is measured from outside, on the images of the tests',
  },
  {
    files: 'benchmarks/',
    may: [
      ...SHARED,
      'checkers/',
      'orchestrator/',
      'simulator/',
      'services/kit/',
      'tools/',
      'services/index.ts',
      'services/avalanche/model/',
      'examples/etcd/system.ts',
    ],
    packages: 'all',
    why: 'a benchmark measures the program from outside, and knows a system through its manifest only',
  },
  {
    files: 'simulator/kv/',
    may: [
      ...CORE_BASICS,
      'services/kit/errors.ts',
      'simulator/',
      'services/kv/core/',
      ...['errors', 'restore', 'wal_record', 'wal_replay', 'wal_segment'].map(
        (name) => `services/kv/storage/${name}.ts`,
      ),
      // These parts of the driver are pure, too: time, turns and the disk are handed to them.
      ...['engine', 'group_commit', 'reads', 'writes'].map((name) => `services/kv/driver/${name}.ts`),
    ],
    packages: /^$/,
    why: 'a simulated driver imports the engine and what is pure of its system',
  },
  {
    files: 'simulator/avalanche/',
    may: [...CORE_BASICS, 'simulator/', 'services/avalanche/core/', 'services/avalanche/host/'],
    mayTypes: ['services/avalanche/wire/envelope.ts'],
    packages: /^$/,
    why: 'a simulated process is the core and the host, which is handed its clock, disk and network',
  },
  {
    files: 'simulator/cluster/',
    may: [...CORE_BASICS, 'simulator/'],
    mayTypes: SHARED,
    packages: /^$/,
    why: 'simulated machines know no system',
  },
  {
    files: 'simulator/exhaustive/',
    may: [...CORE_BASICS, 'simulator/types.ts', 'simulator/space.ts', 'simulator/systems.ts'],
    packages: /^node:(module|worker_threads)$/,
    why: 'the exhaustive search knows a system through the registry only',
  },
  {
    files: 'simulator/command/',
    may: [...SHARED, ...ORCHESTRATOR_ENTRIES, 'simulator/'],
    testsMay: ['orchestrator/'],
    packages: 'all',
    why: '`gameday simulate` uses the orchestrator through its entry files',
  },
  {
    ...roomLayer('backends', 'simulator/backend/'),
    // `backends/list.ts` waits for this folder to load, so an import of that room would never finish.
    may: [...roomLayer('backends').may.filter((path) => path !== 'orchestrator/backends/'), 'simulator/cluster/'],
    why: "the simulator's backend imports the simulated machines, and the rooms below `backends/`",
  },
  {
    files: 'simulator/<name>/',
    may: [...CORE_BASICS, 'simulator/', 'services/<name>/core/'],
    packages: /^$/,
    why: 'a simulated driver imports the engine and what is pure of its system',
  },
  {
    files: 'simulator/systems.ts',
    may: ['simulator/'],
    packages: /^$/,
    why: 'the registry of simulated systems knows what is simulated only',
  },
  {
    files: 'simulator/coverage.ts',
    may: ['simulator/out_of_reach.ts'],
    packages: /^node:fs$/,
    why: 'it reads the source of a core after the seeds have run',
  },
  {
    files: 'simulator/',
    may: CORE_BASICS,
    mayNot: ['simulator/<name>/'],
    packages: /^node:(worker_threads|inspector\/promises)$/,
    why: 'the engine of the simulator knows no system',
  },
  {
    files: 'orchestrator/init/templates/',
    may: [],
    packages: /^(gameday$|k6|node:)/,
    why: 'a home can be moved: its files import each other, and packages',
  },
  {
    files: 'orchestrator/print/browser/',
    may: ['orchestrator/print/', 'orchestrator/model/format.ts'],
    packages: 'all',
    why: "a page's script is bundled, and cannot load a room",
  },
  {
    files: 'orchestrator/print/',
    may: ['basics/', 'checkers/index.ts', 'orchestrator/model/format.ts'],
    testsMay: ['orchestrator/', 'checkers/'],
    packages: /^(marked$|node:)/,
    why: 'a printer lays out a result and knows no run: compute it in report/, and put it into the document',
  },
  ...Object.keys(ROOMS).map((room) => roomLayer(room)),
  ...ORCHESTRATOR_ENTRIES.map((entry) => roomLayer('commands', entry)),
  {
    files: 'orchestrator/testing/',
    may: [
      ...SHARED,
      ...[...FOUNDATION, 'init'].map((room) => `orchestrator/${room}/`),
      'tools/',
      'services/lines/system.ts',
    ],
    packages: 'all',
    why: 'the tests of all rooms use it, so it knows the first rooms only',
  },
];

/** Packages that only the listed files may import. */
const RESERVED_PACKAGES: Readonly<Record<string, readonly string[]>> = {
  'prom-client': ['basics/metrics.ts', 'benchmarks/telemetry/no_metrics.ts'],
};

/** Returns a sentence for each import that the file may not have. */
export function forbiddenImports(path: string, { imports }: SourceFacts): string[] {
  const layer = LAYERS.map((candidate) => bind(candidate, path)).find((bound) => bound !== undefined);
  const problems: string[] = [];
  for (const { specifier, typeOnly } of imports) {
    const places = Object.hasOwn(RESERVED_PACKAGES, specifier) ? RESERVED_PACKAGES[specifier] : undefined;
    if (places && !places.includes(path)) problems.push(`imports ${specifier}, which only ${places[0]} may`);
    if (!layer) continue;
    const target = specifier.startsWith('.') ? posix.join(posix.dirname(path), specifier) : undefined;
    const isOf = (prefixes: readonly string[]) => target !== undefined && prefixes.some((it) => matches(target, it));
    const isAllowed = target
      ? (isTest(path) ? isOf([...layer.may, ...layer.testsMay]) : isOf(layer.may) && !isOf(layer.mayNot)) ||
        (typeOnly && isOf(layer.mayTypes))
      : isTest(path) || layer.packages === 'all' || layer.packages.test(specifier);
    if (!isAllowed) problems.push(`imports ${typeOnly ? 'the types of ' : ''}${target ?? specifier}: ${layer.why}`);
  }
  return problems;
}

/** Returns whether the file is a test, or is used only by tests. */
export function isTest(path: string): boolean {
  return /\.test\.ts$|\/testing\//.test(path);
}

/** Fills in `<name>`, and adds the layer's own folder to what it may import. Returns undefined if the layer is not about `path`. */
function bind(layer: Layer, path: string): Required<Layer> | undefined {
  const name = /<name>/.test(layer.files) ? path.split('/')[1] : undefined;
  const fill = (text: string) => (name ? text.replace('<name>', name) : text);
  const files = fill(layer.files);
  if (!path.startsWith(files)) return undefined;
  const { may, mayTypes = [], testsMay = [], mayNot = [] } = layer;
  return { ...layer, files, may: [files, ...may.map(fill)], mayTypes: mayTypes.map(fill), testsMay, mayNot };
}

function matches(target: string, prefix: string): boolean {
  const pattern = prefix.split('<name>').map((part) => part.replaceAll('.', '\\.'));
  return new RegExp(`^${pattern.join('[^/]+')}`).test(target);
}
