/**
 * Generates the wrapper module that k6 runs in place of a user's script. It keeps the script to the system under test, shows the
 * addresses of its requests in the metrics, changes where and for how long it sends them, and counts the iterations that it completes.
 */
import { join, sep } from 'node:path';
import { importSpecifier } from '../../../tools/k6/interface.ts';
import { codeOf, mayLoadMore } from './imports.ts';

/** The default export of a CommonJS module is the object with all its exports. */
const DEFAULT_EXPORT = "export default typeof script.default === 'object' ? script.default?.default : script.default;";

/** Additions to k6's options of the same names. */
export interface FenceOptions {
  readonly hosts: Readonly<Record<string, string>>;
  readonly blockHostnames?: readonly string[];
  readonly blacklistIPs?: readonly string[];
  /** The hosts that k6 may reach on all ports. */
  readonly open: readonly string[];
  /** Each `host:port` outside the run that it may reach. For these, the script's own `hosts` come first. */
  readonly openPorts: readonly string[];
  /** The wildcards for whose names a browser ignores `hosts`. */
  readonly exempt?: readonly string[] | undefined;
  /** The address that stands for all that it may not reach. */
  readonly sink: string;
}

/** What a run changes in a script, without editing it. */
export interface ScriptChanges {
  /** Whether each virtual user gets one of the addresses in `GAMEDAY_ADDRESSES`. */
  readonly isSpread?: boolean;
  readonly fence?: FenceOptions | undefined;
  /** Set if the run knows itself where each address leads. The requests are then counted under those that the script wrote. */
  readonly isRouted?: boolean;
  /** The value of the tag `segment`, which keeps apart the series of k6 processes that overlap. */
  readonly segment?: string | undefined;
  /** Set if the run will end the load, and judge the script's thresholds and teardown() itself. */
  readonly endsAtRecovery?: true | undefined;
  /** Executors that replace the script's own. */
  readonly scenarios?: Readonly<Record<string, object>> | undefined;
  /** Set if the run sets the rate, so that the script's own caps on it must go. */
  readonly isAtRate?: boolean;
  /** Other options that replace the script's own. */
  readonly options?: object | undefined;
  /** What setup() has returned in an earlier k6 process. It is not called again. */
  readonly prepared?: { readonly data?: unknown } | undefined;
  /** Set for a step before the load. Its summary is only for the run. */
  readonly isStep?: boolean;
}

/** Gameday's own scripts call only the nodes, and count their requests by node. */
export function isOwnScript(script: string, root: string): boolean {
  return script.startsWith(join(root, 'loadtests') + sep);
}

/**
 * Returns the source of the wrapper, or undefined for one of Gameday's own scripts.
 * @param root Gameday's folder
 * @param workingDirectory the folder for the files that `handleSummary` writes
 */
export function entryFor(
  script: string,
  root: string,
  workingDirectory: string,
  changes: ScriptChanges = {},
): string | undefined {
  if (isOwnScript(script, root)) return undefined;
  const own = join(root, 'loadtests');
  const itself = importSpecifier(script);
  const { isSpread, isRouted, segment, endsAtRecovery, scenarios, prepared, isStep } = changes;
  // Tags cost k6 time with each request.
  const isTagged = [isSpread, isRouted, segment, endsAtRecovery, scenarios].some(Boolean) || mayHideAddresses(script);
  const tagger = `import { keepOutcomeTags, tagBy } from ${importSpecifier(join(own, 'addresses.ts'))};\n`;
  const tagging = `keepOutcomeTags(script.options);\ntagBy(${changes.isRouted ? '{}' : 'script.options?.hosts'});\n`;
  return `import ${importSpecifier(join(own, 'waiting.ts'))};
${addressImports(changes, root)}${isTagged ? tagger : ''}import * as script from ${itself};
import { counted } from ${importSpecifier(join(own, 'iterations.ts'))};
${changes.endsAtRecovery ? ownChecks(own) : ''}
${isTagged ? tagging : ''}const load = counted(script, ${changedOptions(changes)});
export * from ${itself};
export const options = load.options, gamedayExec = load.exec;
export default load.default;
${prepared ? `export const setup = () => JSON.parse(${JSON.stringify(JSON.stringify(prepared))}).data;\n` : ''}
const placed = (path) => (/^(stdout$|stderr$|\\/)/.test(path) ? path : ${JSON.stringify(workingDirectory + sep)} + path);

export async function handleSummary(data) {
  const files = ${isStep ? '{}' : 'await script.handleSummary?.(data)'};
  return files && Object.fromEntries(Object.entries(files).map(([path, content]) => [placed(path), content]));
}
`;
}

/** Request names, disabled tags and host overrides hide addresses, and modules that are not read here may use any of these. */
function mayHideAddresses(script: string): boolean {
  const { lines, calls } = codeOf(script);
  const hasOption = lines.flat().some((word) => ['name', 'systemTags', 'hosts'].includes(word));
  return hasOption || calls.some(({ name }) => name === 'url') || mayLoadMore(script);
}

function ownChecks(loadtests: string): string {
  return `import { watchTeardown, withIterations } from ${importSpecifier(join(loadtests, 'own_checks.ts'))};

export const teardown = (data) => watchTeardown(script.teardown, data);
`;
}

/** Returns the source of a wrapper that drops the option `vus` unless `duration`, `iterations` or `stages` go with it. */
export function entryWithoutLoneUsers(script: string): string {
  return `import * as script from ${importSpecifier(script)};

const own = script.options ?? {};
export const options = own.duration || own.iterations || own.stages ? { vus: 1, ...own } : { ...own, vus: null };
export * from ${importSpecifier(script)};
${DEFAULT_EXPORT}
`;
}

/** Returns the imports with which a wrapper redirects the module `script` to the cluster. They must come before the script's. */
export function addressImports({ isSpread, fence }: ScriptChanges, root: string): string {
  const module = (name: string) => importSpecifier(join(root, 'loadtests', name));
  const spreader = isSpread ? `import ${module('spread.ts')};\n` : '';
  return spreader + (fence ? `import { fenced } from ${module('hosts.ts')};\n` : '');
}

/** Returns the source of the options that go with `addressImports`. k6 takes them from its first reading, which has no virtual user. */
export function addressOptions({ fence }: ScriptChanges): string[] {
  return fence ? [`...(__VU === 0 && fenced(script.options, ${JSON.stringify(fence)}))`] : [];
}

function changedOptions(changes: ScriptChanges): string {
  const { scenarios, segment, endsAtRecovery, isAtRate, isStep, options } = changes;
  const fields = [
    ...addressOptions(changes),
    ...(segment ? [`tags: { ...script.options?.tags, segment: '${segment}' }`] : []),
    ...(endsAtRecovery ? ['systemTags: withIterations(script.options)'] : []),
    ...(isAtRate ? ['rps: null, minIterationDuration: null'] : []),
    ...(isStep ? ['summaryTrendStats: null'] : []),
    ...(options ? [`...${JSON.stringify(options)}`] : []),
    // k6 refuses `scenarios` beside their short forms.
    ...(scenarios
      ? [`vus: null, duration: null, stages: null, iterations: null, scenarios: ${JSON.stringify(scenarios)}`]
      : []),
  ];
  return fields.length === 0 ? 'script.options' : `{ ...script.options, ${fields.join(', ')} }`;
}
