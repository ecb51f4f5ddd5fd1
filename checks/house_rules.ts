/** The rules of the house as data, and the function that applies them to one file. `tidy.test.ts` runs it on every file. */
import { posix } from 'node:path';
import { readFacts, type SourceFacts } from './source.ts';

/** Names that a core and the simulator may not use, each with its replacement. A name ending in a dot stands for all of its members. */
const PURITY: readonly { readonly use: string; readonly instead: string }[] = [
  ...['Date.now', 'new Date()', 'Date()', 'performance'].map((use) => ({
    use,
    instead: 'time arrives as a tick, or as a timestamp in the input',
  })),
  ...['Math.random', 'crypto'].map((use) => ({ use, instead: 'draw from the injected Prng (basics/prng.ts)' })),
  ...['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'].map((use) => ({
    use,
    instead: 'count ticks; the driver owns the timers',
  })),
  ...['async', 'Promise'].map((use) => ({ use, instead: 'return the effect in the output; the driver waits for it' })),
  { use: 'process', instead: 'take the value through the constructor' },
  { use: 'console', instead: 'return what happened in the output; the driver logs it' },
  { use: 'fetch', instead: 'return a message in the output; the driver sends it' },
  { use: 'globalThis', instead: 'take what is needed through the constructor' },
];

const CORE_BASICS = ['basics/assert.ts', 'basics/binary.ts', 'basics/hash.ts', 'basics/prng.ts'];

/** The rooms of the orchestrator. Each imports only itself and those before it. */
const ROOMS = ['model', 'files', 'programs', 'home', 'verdict', 'report', 'run', 'backends', 'commands'] as const;

/** Folders of the orchestrator that need more of the project than the others do. */
const ALSO_IMPORTED: Readonly<Record<string, Pick<Layer, 'may' | 'mayTypes'>>> = {
  'backends/simulator/': { may: ['simulator/cluster/', 'simulator/cluster_models.ts'] },
  'commands/kv/': { may: ['loadtests/kv/defaults.ts'], mayTypes: ['services/kv/api.ts'] },
  'commands/avalanche/': { may: ['services/avalanche/core/parameters.ts', 'simulator/cluster/hardware.ts'] },
  'commands/': { may: ['simulator/'] },
};

function roomLayer(folder: string, { may, mayTypes }: Pick<Layer, 'may' | 'mayTypes'> = { may: [] }): Layer {
  const position = ROOMS.findIndex((room) => folder.startsWith(`${room}/`));
  const rooms = ROOMS.slice(0, position + 1);
  return {
    files: `orchestrator/${folder}`,
    may: [
      ...rooms.map((room) => `orchestrator/${room}/`),
      'orchestrator/testing/',
      'services/kit/',
      'tools/',
      'services/index.ts',
      'package.json',
      'loadtests/profiles.ts',
      'loadtests/workloads/list.ts',
      ...may,
    ],
    mayTypes,
    mayNot: ['orchestrator/testing/'],
    packages: 'all',
    why: `a room imports only ${rooms.join(', ')}, and knows a system through its manifest only`,
  };
}

interface Layer {
  /** Path prefix of the files that it is about; `<name>` stands for one folder, and is the same in `may`. */
  readonly files: string;
  /** Path prefixes of project files that they may import, beside their own folder `files`. */
  readonly may: readonly string[];
  /** Path prefixes of project files whose types they may import. */
  readonly mayTypes?: readonly string[];
  /** Path prefixes among those that only tests may import. */
  readonly mayNot?: readonly string[];
  /** npm packages: all, or those that match. `node:` counts as a package. */
  readonly packages: 'all' | RegExp;
  readonly why: string;
}

/** The first layer whose files match decides. */
const LAYERS: readonly Layer[] = [
  {
    files: 'services/<name>/core/',
    may: CORE_BASICS,
    packages: /^$/,
    why: "a core imports its own files and the kit's basics only",
  },
  {
    files: 'services/index.ts',
    may: ['services/<name>/system.ts', 'api/system.ts'],
    packages: /^$/,
    why: 'the registry knows manifests only',
  },
  {
    files: 'services/<name>/',
    may: ['services/kit/', 'package.json', 'tools/'],
    mayNot: ['tools/'],
    packages: 'all',
    why: 'a service imports the kit and itself only',
  },
  { files: 'services/kit/', may: [], packages: 'all', why: 'the kit imports nothing of the project' },
  {
    files: 'tools/',
    may: [...CORE_BASICS, 'basics/text_stream.ts', 'basics/time_limit.ts', 'basics/until.ts'],
    mayNot: ['basics/until.ts'],
    packages: 'all',
    why: "tools import the kit's basics only",
  },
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
    may: ['api/system.ts', 'services/kit/testing/', 'basics/until.ts', 'orchestrator/', 'tools/'],
    mayNot: ['services/kit/testing/', 'basics/until.ts', 'orchestrator/', 'tools/'],
    packages: /^(node:|redis$|pg$|@nats-io\/)/,
    why: "an example knows what anybody's own system may know: the manifest's type and its driver; its tests may run the program",
  },
  {
    files: 'checks/',
    may: ['tools/', 'services/kit/', 'services/index.ts'],
    packages: 'all',
    why: 'checks know the tree, not the program',
  },
  {
    files: 'benchmarks/counter/in_process/',
    may: ['benchmarks/', 'services/kit/', 'services/counter/'],
    packages: 'all',
    why: 'what is measured inside one process is measured there',
  },
  {
    files: 'benchmarks/avalanche/in_process/',
    may: ['benchmarks/', 'services/kit/', 'orchestrator/model/', 'services/avalanche/', 'simulator/avalanche/polling/'],
    packages: 'all',
    why: 'the core, the transport and the archive are measured without a process around them',
  },
  {
    files: 'benchmarks/',
    may: ['orchestrator/', 'simulator/', 'services/kit/', 'tools/', 'services/index.ts'],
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
    files: 'simulator/cluster/',
    may: [...CORE_BASICS, 'simulator/'],
    mayTypes: ['services/kit/'],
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
    files: 'simulator/<name>/cluster/',
    may: ['services/kit/', 'simulator/', 'services/<name>/', 'loadtests/lib/operation.ts'],
    packages: /^$/,
    why: "a simulated process is made of the parts of its system's real one",
  },
  {
    files: 'simulator/<name>/',
    may: [...CORE_BASICS, 'simulator/', 'services/<name>/core/'],
    packages: /^$/,
    why: 'a simulated driver imports the engine and what is pure of its system',
  },
  ...['simulator/systems.ts', 'simulator/cluster_models.ts'].map((files) => ({
    files,
    may: ['simulator/'],
    packages: /^$/,
    why: 'the registry of simulated systems knows what is simulated only',
  })),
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
    files: 'orchestrator/inputs/init/templates/',
    may: [],
    packages: /^(gameday$|k6|node:)/,
    why: 'a home can be moved: its files import each other, and packages',
  },
  ...Object.entries(ALSO_IMPORTED).map(([folder, more]) => roomLayer(folder, more)),
  ...ROOMS.map((room) => roomLayer(`${room}/`)),
  {
    files: 'orchestrator/testing/lines/',
    may: ['services/kit/', 'services/lines/system.ts'],
    packages: /^node:/,
    why: "it presents the store of the drills as a user's system",
  },
  {
    files: 'orchestrator/testing/',
    may: [
      'orchestrator/model/',
      'orchestrator/programs/',
      'orchestrator/inputs/',
      'services/kit/',
      'tools/',
      'services/index.ts',
    ],
    packages: 'all',
    why: 'the tests of all rooms use it, so it knows the first rooms only',
  },
];

/** Packages with one place. */
const ONE_PLACE: readonly { readonly specifier: string; readonly place: string }[] = [
  { specifier: 'prom-client', place: 'basics/metrics.ts' },
];

/** Files of the simulator that use the machine's clock or threads, each with its reason. */
const IMPURE_FILES: Readonly<Record<string, string>> = {
  'simulator/fleet.ts': 'runs seeds on all cores; what a seed does does not depend on it',
  'simulator/seed_worker.ts': 'the thread that the fleet starts',
  'simulator/exhaustive/search.ts': 'runs searches on all cores; what a search finds does not depend on it',
  'simulator/exhaustive/worker.ts': 'the thread that a search starts',
  'simulator/kv/measure.ts': 'measures the simulator by the clock',
};

/** Files of the orchestrator that use the process's own streams or hand them on, each with its reason. */
const RAW_OUTPUT: Readonly<Record<string, string>> = {
  'orchestrator/commands/command_line.ts': 'makes the terminal',
  'orchestrator/commands/main.ts': 'waits until the output is written',
  'orchestrator/commands/run/enclosure/outside.ts': 'the same command in namespaces gets the terminal',
  'orchestrator/commands/script.ts': "the user's own script gets the terminal",
  'orchestrator/backends/processes/previous_version.ts': "git's errors about Gameday's own clone",
  'orchestrator/backends/kubernetes/pods/node_main.ts': "writes a pod's log",
  'orchestrator/backends/kubernetes/pods/runner_main.ts': 'answers the orchestrator',
  'orchestrator/run/bridge/program/main.ts': "writes the bridge's log",
  'orchestrator/run/load/speed_program.ts': 'answers the orchestrator',
  'orchestrator/report/page/generate.ts': 'a script for developers',
};

const LINES_MAX = 500;

/** Files over the limit, each with its reason. */
const LONG_FILES: Readonly<Record<string, string>> = {};

const VAGUE_NAME = /^(utils?|helpers?|common|managers?)$/i;

/** Everything that is wrong with a file: one sentence each, which names the file and says what to do. */
export function violations(path: string, source: string): string[] {
  const facts = path.endsWith('.ts') ? readFacts(source) : { imports: [], uses: new Set<string>() };
  return [
    ...vagueNames(path),
    ...dashedName(path),
    ...outsideRooms(path),
    ...tooLong(path, source),
    ...impure(path, facts),
    ...pastTheTerminal(path, source),
    ...forbiddenImports(path, facts),
  ].map((problem) => `${path}: ${problem}`);
}

function vagueNames(path: string): string[] {
  const words = path.split(/[/._-]|(?<=[a-z])(?=[A-Z])/);
  return words
    .filter((word) => VAGUE_NAME.test(word))
    .map((word) => `"${word}" says nothing about its subject: name it after what it holds`);
}

/** Declarations are named after their package, tests of pages after the page, and example scripts as users type them. */
function dashedName(path: string): string[] {
  return /^(?!types\/|docs\/|tests\/).*-[^/]*\.ts$/.test(path) ? ['write its name in snake_case'] : [];
}

function outsideRooms(path: string): string[] {
  const [top, room] = path.split('/');
  const isOutside = top === 'orchestrator' && ![...ROOMS, 'testing'].includes(room!);
  return isOutside ? [`it belongs into one of the rooms: ${ROOMS.join(', ')}`] : [];
}

function tooLong(path: string, source: string): string[] {
  const lines = source.split('\n').length - 1;
  if (!/\.(ts|mjs|cjs)$/.test(path) || lines <= LINES_MAX || LONG_FILES[path]) return [];
  return [`${lines} lines, more than ${LINES_MAX}: give each subject a file, or list the reason in LONG_FILES`];
}

function impure(path: string, { uses }: SourceFacts): string[] {
  const who = path.includes('/core/') ? 'a core' : path.startsWith('simulator/') ? 'the simulator' : null;
  if (who === null || isTest(path) || IMPURE_FILES[path]) return [];
  return PURITY.filter(({ use }) => uses.has(use)).map(({ use, instead }) => `${who} may not use ${use}: ${instead}`);
}

/** The terminal of a command shows control characters as text. Nothing may go around it. */
function pastTheTerminal(path: string, source: string): string[] {
  if (!/^orchestrator\/.*\.ts$/.test(path) || isTest(path) || path.includes('/templates/') || RAW_OUTPUT[path])
    return [];
  const use = /\bprocess\.std(out|err)\b|\bconsole\.\w+(?=\()|'inherit'|'picocolors'/.exec(source)?.[0];
  return use === undefined ? [] : [`uses ${use}: write to the command's terminal, and paint with its colours`];
}

function forbiddenImports(path: string, { imports }: SourceFacts): string[] {
  const layer = LAYERS.map((candidate) => bind(candidate, path)).find((bound) => bound !== undefined);
  const problems: string[] = [];
  for (const { specifier, typeOnly } of imports) {
    const place = ONE_PLACE.find((entry) => entry.specifier === specifier)?.place;
    if (place && place !== path) problems.push(`imports ${specifier}, which only ${place} may`);
    if (!layer) continue;
    const target = specifier.startsWith('.') ? posix.join(posix.dirname(path), specifier) : undefined;
    const isOf = (prefixes: readonly string[]) => target !== undefined && prefixes.some((it) => matches(target, it));
    const isAllowed = target
      ? (isOf(layer.may) && (isTest(path) || !isOf(layer.mayNot))) || (typeOnly && isOf(layer.mayTypes))
      : isTest(path) || layer.packages === 'all' || layer.packages.test(specifier);
    if (!isAllowed) problems.push(`imports ${typeOnly ? 'the types of ' : ''}${target ?? specifier}: ${layer.why}`);
  }
  return problems;
}

/** Tests and what only they use may reach for packages; the project's layers hold for them, too. */
function isTest(path: string): boolean {
  return /\.test\.ts$|\/testing\//.test(path);
}

/** The layer with `<name>` filled in, and with the file's own folder among what it may import; undefined if not about `path`. */
function bind(layer: Layer, path: string): Required<Layer> | undefined {
  const name = /<name>/.test(layer.files) ? path.split('/')[1] : undefined;
  const fill = (text: string) => (name ? text.replace('<name>', name) : text);
  const files = fill(layer.files);
  if (!path.startsWith(files)) return undefined;
  const { may, mayTypes = [], mayNot = [] } = layer;
  return { ...layer, files, may: [files, ...may.map(fill)], mayTypes: mayTypes.map(fill), mayNot };
}

function matches(target: string, prefix: string): boolean {
  const pattern = prefix.split('<name>').map((part) => part.replaceAll('.', '\\.'));
  return new RegExp(`^${pattern.join('[^/]+')}`).test(target);
}
