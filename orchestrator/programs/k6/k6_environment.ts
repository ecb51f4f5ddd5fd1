/**
 * k6 takes options from `K6_…` variables, and they go before those of the script: `K6_VUS` and `K6_DURATION` would put another load
 * in the place of the scenario's, and `K6_NO_THRESHOLDS` would hide what it found. So those of the shell do not reach k6.
 */
import { memoryLimitBytes } from '../../../kit/memory_limit.ts';
import { trustForGo } from '../trust.ts';
import type { LoadInput } from './environment.ts';

/** How k6 connects, and which extensions it has, the shell may say; but not to whom it connects, as with `K6_HOSTS`. */
const KEPT =
  /^K6_(?:INSECURE_SKIP_TLS_VERIFY|TLS_CIPHER_SUITES|TLSAUTH|DNS|LOCAL_IPS|USER_AGENT|HTTP_DEBUG|BROWSER_\w+|SECRET_SOURCE\w*|PROVISION_\w+|AUTO_EXTENSION_RESOLUTION|BUILD_SERVICE_URL|DEPENDENCIES_MANIFEST)$/;

/** Names of the variables that are kept from k6, sorted. */
export function ignoredOptions(shell: NodeJS.ProcessEnv): string[] {
  return Object.keys(shell)
    .filter((name) => name.startsWith('K6_') && !KEPT.test(name) && shell[name] !== '')
    .sort();
}

/** The variables of k6's process: undefined takes one of the shell's away. */
export function k6Environment(
  shell: NodeJS.ProcessEnv,
  environment: Readonly<Record<string, string>>,
): Record<string, string | undefined> {
  return {
    ...Object.fromEntries(ignoredOptions(shell).map((name) => [name, undefined])),
    ...trustForGo(shell),
    ...rareCollections(shell),
    ...directly(shell, environment),
    ...environment,
  };
}

/**
 * With a thousand users a garbage collection costs k6 two seconds of CPU. On a busy machine the users wait meanwhile, and that counts as the
 * system's latency. So the heap may grow to five times what is in use, up to half of the memory.
 */
function rareCollections({ GOGC, GOMEMLIMIT }: NodeJS.ProcessEnv): Record<string, string> {
  return { GOGC: GOGC || '400', GOMEMLIMIT: GOMEMLIMIT || String(Math.floor(memoryLimitBytes() / 2)) };
}

/** k6 would ask a proxy of the shell for nodes elsewhere, which readiness checks, scrapes and checkers reach without it. */
function directly(
  shell: NodeJS.ProcessEnv,
  { GAMEDAY_LOAD = '{}' }: Readonly<Record<string, string>>,
): Record<string, string> {
  if (shell.NODE_USE_ENV_PROXY) return {};
  const { targets = [] } = JSON.parse(GAMEDAY_LOAD) as Partial<LoadInput>;
  const hosts = targets.map((url) => new URL(url).hostname.replace(/^\[|\]$/g, ''));
  return { NO_PROXY: [...new Set(hosts)].join(',') };
}
