/** The rules of the house as data, and the function that applies them to one file. `tidy.test.ts` runs it on every file. */
import { forbiddenImports, isTest, ORCHESTRATOR_ENTRIES, ROOMS } from './import_rules.ts';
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

/** Files of the simulator that use the machine's clock or threads, each with its reason. */
const IMPURE_FILES: Readonly<Record<string, string>> = {
  'simulator/fleet.ts': 'runs seeds on all cores; what a seed does does not depend on it',
  'simulator/microtasks.ts': 'waits for promises, whose order depends on no clock',
  'simulator/seed_worker.ts': 'the thread that the fleet starts',
  'simulator/exhaustive/search.ts': 'runs searches on all cores; what a search finds does not depend on it',
  'simulator/exhaustive/worker.ts': 'the thread that a search starts',
  'simulator/kv/measure.ts': 'measures the simulator by the clock',
};

/** The host of QR-Avalanche uses promises, so the simulator's files that run it may. Only virtual events resolve them. */
const WITH_PROMISES = /^simulator\/(run|shrink|simulated_system|avalanche\/(system|process\/\w+|node))\.ts$/;

/** Files of the orchestrator that use the process's own streams or hand them on, each with its reason. */
const RAW_OUTPUT: Readonly<Record<string, string>> = {
  'orchestrator/commands/command_line.ts': 'makes the terminal',
  'orchestrator/commands/main.ts': 'waits until the output is written',
  'orchestrator/run/namespaces/parent.ts': 'the same command in namespaces gets the terminal',
  'orchestrator/commands/script.ts': "the user's own script gets the terminal",
  'orchestrator/backends/kubernetes/pods/node_main.ts': "writes a pod's log",
  'orchestrator/backends/kubernetes/pods/runner_main.ts': "writes a pod's log",
  'orchestrator/backends/kubernetes/pods/link_main.ts': 'answers the orchestrator',
  'orchestrator/run/prometheus/proxy/main.ts': 'answers the orchestrator',
  'orchestrator/members/bridge/program/main.ts': "writes the bridge's log",
  'orchestrator/members/bridge/program/hook_main.ts': "writes a hook's log",
  'orchestrator/load/speed_program.ts': 'answers the orchestrator',
  'orchestrator/print/page/generate.ts': 'a script for developers',
};

/** Code that makes a vote of QR-Avalanche, and the paths in `services/avalanche/` that may have it beside `core/voter/`. */
const VOTING: readonly { readonly code: RegExp; readonly places: readonly string[] }[] = [
  { code: /\b(ballotBy|inNameOf)\b/, places: ['core/statements.ts', 'core/byzantine/'] },
  { code: /digest\.(ballot|proposal)\b/i, places: ['core/statements.ts', 'core/byzantine/', 'wire/'] },
  { code: /\breportBy\b|digest\.report\b/i, places: ['core/statements.ts', 'core/byzantine/', 'wire/', 'model/'] },
  { code: /\bas Write\b/, places: ['model/'] },
  { code: /\bas (Cast|Votes)\b/, places: [] },
  { code: /\bnew Ballots\b/, places: ['core/consensus.ts', 'model/'] },
];

/** The usual names of PromQL and of a rule's description. */
const PROMQL = String.raw`(?:\w+\.)*(?:expr|expression\.text|selector\.text|description|textOf\([^()]*\))`;
const TEXT_MATCH = new RegExp(
  String.raw`\.(?:test|exec)\(${PROMQL}\)|\b${PROMQL}\.(?:includes|match|matchAll|search|startsWith|endsWith)\(`,
);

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
    ...pastTheVoter(path, source),
    ...pastTheParser(path, source),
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
  return /^(?!dev\/types\/|docs\/|tests\/).*-[^/]*\.ts$/.test(path) ? ['write its name in snake_case'] : [];
}

function outsideRooms(path: string): string[] {
  const [top, room] = path.split('/');
  const rooms = Object.keys(ROOMS);
  const isPlaced = [...rooms, 'testing'].includes(room!) || ORCHESTRATOR_ENTRIES.includes(path);
  return top === 'orchestrator' && !isPlaced ? [`it belongs into one of the rooms: ${rooms.join(', ')}`] : [];
}

function tooLong(path: string, source: string): string[] {
  const lines = source.split('\n').length - 1;
  if (!/\.(ts|mjs|cjs)$/.test(path) || lines <= LINES_MAX || LONG_FILES[path]) return [];
  return [`${lines} lines, more than ${LINES_MAX}: give each subject a file, or list the reason in LONG_FILES`];
}

function impure(path: string, { uses }: SourceFacts): string[] {
  const isSimulated = /^(simulator\/(?!command\/|backend\/)|services\/\w+\/model\/)/.test(path);
  const who = path.includes('/core/') ? 'a core' : isSimulated ? 'the simulator' : null;
  if (who === null || isTest(path) || IMPURE_FILES[path]) return [];
  const allowed = WITH_PROMISES.test(path) ? ['async', 'await', 'Promise'] : [];
  return PURITY.filter(({ use }) => uses.has(use) && !allowed.includes(use)).map(
    ({ use, instead }) => `${who} may not use ${use}: ${instead}`,
  );
}

function pastTheVoter(path: string, source: string): string[] {
  const isIn = (place: string) => path.startsWith(`services/avalanche/${place}`);
  if (!isIn('') || isIn('core/voter/') || isTest(path) || !path.endsWith('.ts')) return [];
  return VOTING.filter(({ places }) => !places.some(isIn))
    .flatMap(({ code }) => code.exec(source)?.[0] ?? [])
    .map((use) => `uses ${use}: ask the process's voter (core/voter/), which checks that a vote is safe`);
}

/** A comment, a label's value or a part of a longer name must not decide a verdict. */
function pastTheParser(path: string, source: string): string[] {
  const isJudging = /^orchestrator\/(verdict|model|dependencies|gate|drill|report\/team)\/.*\.ts$/.test(path);
  const use = isJudging && !isTest(path) ? TEXT_MATCH.exec(source)?.[0] : undefined;
  return use === undefined
    ? []
    : [`matches a rule as text, with ${use}: ask inputs/rules/analysis.ts, or the parser's tree`];
}

/** The terminal of a command shows control characters as text. Nothing may go around it. */
function pastTheTerminal(path: string, source: string): string[] {
  const isCommand = /^(orchestrator|simulator\/command|services\/\w+\/commands)\/.*\.ts$/.test(path);
  if (!isCommand || isTest(path) || path.includes('/templates/') || RAW_OUTPUT[path]) return [];
  const use = /\bprocess\.std(out|err)\b|\bconsole\.\w+(?=\()|'inherit'|'picocolors'/.exec(source)?.[0];
  return use === undefined ? [] : [`uses ${use}: write to the command's terminal, and paint with its colours`];
}
