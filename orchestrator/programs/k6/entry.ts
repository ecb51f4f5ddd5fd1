/**
 * Generates a wrapper module that k6 runs in place of a user's script if the script's metrics would not show the
 * addresses of its requests, or if the run changes where or for how long it sends them.
 */
import { join, sep } from 'node:path';
import { importSpecifier } from '../../../tools/k6/interface.ts';
import { sourcesOf } from './imports.ts';
import { machineIps } from './machine_addresses.ts';
import { blockingOptions } from './named_hosts.ts';

/**
 * Matches source that may hide addresses: request names, disabled tags, host overrides, and modules that are not
 * inspected here and may do any of these.
 */
const HIDES_ADDRESSES = /\bname\b|\bsystemTags\b|\bhosts\b|\bhttp\.url\b|\burl`|require\(|from\s*['"]https?:/;

/** The default export of a CommonJS module is the object with all its exports. */
const DEFAULT_EXPORT = "export default typeof script.default === 'object' ? script.default?.default : script.default;";

/** What a run changes in a script, without editing it. */
export interface ScriptChanges {
  /** Whether each virtual user gets one of the addresses in `GAMEDAY_ADDRESSES`. */
  readonly isSpread?: boolean;
  /** Additions to k6's option `hosts`. The requests are then counted under the addresses that the script wrote. */
  readonly hosts?: Readonly<Record<string, string>> | undefined;
  /** Hosts to which k6 refuses to connect. */
  readonly blocked?: readonly string[];
  /** The value of the tag `segment`, which keeps apart the series of k6 processes that overlap. */
  readonly segment?: string | undefined;
  /** Set if the run will end the load, and judge the script's thresholds and teardown() itself. */
  readonly endsAtRecovery?: true | undefined;
  /** Executors that replace the script's own. */
  readonly scenarios?: Readonly<Record<string, object>> | undefined;
}

/**
 * Returns the source of the wrapper, or undefined if the script can run as it is. Gameday's own scripts need none, since they
 * count their requests by node.
 * @param root Gameday's folder
 * @param workingDirectory the folder for the files that `handleSummary` writes
 */
export function entryFor(
  script: string,
  root: string,
  workingDirectory: string,
  changes: ScriptChanges = {},
): string | undefined {
  const own = join(root, 'loadtests');
  if (script.startsWith(own + sep)) return undefined;
  const isChanged = Object.values(changes).some(Boolean);
  if (!isChanged && !sourcesOf(script).some((source) => HIDES_ADDRESSES.test(source))) return undefined;
  const tagger = importSpecifier(join(own, 'addresses.ts'));
  const itself = importSpecifier(script);
  return `${addressImports(changes, root)}import { keepOutcomeTags, tagAsWritten } from ${tagger};
import * as script from ${itself};
${changes.endsAtRecovery ? ownChecks(own) : ''}
keepOutcomeTags(script.options);
${changes.hosts ? 'tagAsWritten();\n' : ''}${changedOptions(changes)}
export * from ${itself};
${DEFAULT_EXPORT}

const placed = (path) => (/^(stdout$|stderr$|\\/)/.test(path) ? path : ${JSON.stringify(workingDirectory + sep)} + path);

export async function handleSummary(data) {
  const files = await script.handleSummary?.(data);
  return files && Object.fromEntries(Object.entries(files).map(([path, content]) => [placed(path), content]));
}
`;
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

/** Returns the imports with which a wrapper leads the module `script` to the cluster. They must come before the script's. */
export function addressImports({ isSpread, hosts }: ScriptChanges, root: string): string {
  const module = (name: string) => importSpecifier(join(root, 'loadtests', name));
  const spreader = isSpread ? `import ${module('spread.ts')};\n` : '';
  return spreader + (hosts ? `import { mergeHosts } from ${module('hosts.ts')};\n` : '');
}

/** Returns the source of the options that go with `addressImports`. */
export function addressOptions({ hosts, blocked }: ScriptChanges): string[] {
  const merged =
    hosts && `hosts: mergeHosts(script.options?.hosts, ${JSON.stringify(hosts)}, ${JSON.stringify(machineIps())})`;
  return [...blockingOptions(blocked), ...(merged ? [merged] : [])];
}

function changedOptions(changes: ScriptChanges): string {
  const { scenarios, segment, endsAtRecovery } = changes;
  const fields = [
    ...addressOptions(changes),
    ...(segment ? [`tags: { ...script.options?.tags, segment: '${segment}' }`] : []),
    ...(endsAtRecovery ? ['systemTags: withIterations(script.options)'] : []),
    // k6 refuses `scenarios` beside their short forms.
    ...(scenarios
      ? [`vus: null, duration: null, stages: null, iterations: null, scenarios: ${JSON.stringify(scenarios)}`]
      : []),
  ];
  return fields.length === 0 ? '' : `export const options = { ...script.options, ${fields.join(', ')} };\n`;
}
