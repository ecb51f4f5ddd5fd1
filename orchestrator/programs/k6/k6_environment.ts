/**
 * Keeps the shell's `K6_…` variables from k6, because they override the script's options. `K6_VUS` and `K6_DURATION`
 * would replace the scenario's load, and `K6_NO_THRESHOLDS` would hide failures.
 */
import { memoryLimitBytes } from '../../../basics/memory_limit.ts';
import type { LoadInput } from './environment.ts';

/**
 * Matches the variables that are passed on: those for how k6 connects and which extensions it has. Those that change where it
 * connects, such as `K6_HOSTS`, are withheld.
 */
const KEPT =
  /^K6_(?:INSECURE_SKIP_TLS_VERIFY|TLS_CIPHER_SUITES|TLSAUTH|DNS|LOCAL_IPS|USER_AGENT|HTTP_DEBUG|BROWSER_\w+|SECRET_SOURCE\w*|PROVISION_\w+|AUTO_EXTENSION_RESOLUTION|BUILD_SERVICE_URL|DEPENDENCIES_MANIFEST)$/;

/** Returns the sorted names of the shell's variables that are withheld from k6. */
export function ignoredOptions(shell: NodeJS.ProcessEnv): string[] {
  return Object.keys(shell)
    .filter((name) => name.startsWith('K6_') && !KEPT.test(name) && shell[name] !== '')
    .sort();
}

/** Returns the environment of k6's process. An undefined value removes a variable of the shell. */
export function k6Environment(
  shell: NodeJS.ProcessEnv,
  environment: Readonly<Record<string, string>>,
): Record<string, string | undefined> {
  return {
    ...Object.fromEntries(ignoredOptions(shell).map((name) => [name, undefined])),
    ...rareCollections(shell),
    ...environment,
    ...proxyBypass(shell, environment),
  };
}

/**
 * Makes garbage collection rare: the heap may grow to five times its live size, up to half of the memory. With a
 * thousand virtual users a collection costs two seconds of CPU, which on a busy machine counts as the system's latency.
 */
function rareCollections({ GOGC, GOMEMLIMIT }: NodeJS.ProcessEnv): Record<string, string> {
  return { GOGC: GOGC || '400', GOMEMLIMIT: GOMEMLIMIT || String(Math.floor(memoryLimitBytes() / 2)) };
}

/**
 * Makes k6 bypass the shell's proxy for the nodes, as readiness checks, scrapes and checkers do. It also bypasses it for the hosts
 * that a run redirects, since the proxy would connect to the real ones. A manifest's `NO_PROXY` replaces only the nodes.
 */
function proxyBypass(
  shell: NodeJS.ProcessEnv,
  { GAMEDAY_LOAD = '{}', GAMEDAY_DIRECT_HOSTS, NO_PROXY }: Readonly<Record<string, string>>,
): Record<string, string> {
  if (NO_PROXY !== undefined) return { NO_PROXY: [NO_PROXY, GAMEDAY_DIRECT_HOSTS].filter(Boolean).join(',') };
  if (shell.NODE_USE_ENV_PROXY) return GAMEDAY_DIRECT_HOSTS ? { NO_PROXY: GAMEDAY_DIRECT_HOSTS } : {};
  const { targets = [] } = JSON.parse(GAMEDAY_LOAD) as Partial<LoadInput>;
  const hosts = targets.map((url) => new URL(url).hostname.replace(/^\[|\]$/g, ''));
  return { NO_PROXY: [...new Set(hosts), ...(GAMEDAY_DIRECT_HOSTS?.split(',') ?? [])].join(',') };
}
