/** Finds a team's files in its repository. All paths are absolute. */

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { orUndefined } from '../../basics/or_undefined.ts';
import { readCode } from '../files/javascript/code.ts';
import { readText } from '../files/read_text.ts';
import { DEFAULT_FILES, listedFiles } from '../inputs/compose/reading.ts';
import { isDashboardText } from '../inputs/kubernetes/monitoring_files.ts';
import { hasRules, isRuleText } from '../inputs/rules/documents.ts';
import { codeOf, filesOf, importsModule } from '../programs/k6/imports.ts';

/** The search skips third-party code, build output and the folders of tools. */
const SKIPPED =
  '**/{node_modules,vendor,third_party,dist,target,coverage,venv,.venv,.git,.gameday,.devcontainer,.next,.cache,.terraform}/**';
const DEPTH_MAX = 7;
const BYTES_MAX = 4 * 2 ** 20;
const DOCUMENT_BYTES_MAX = 64 * 2 ** 20;

const DEPENDENCY_FILES =
  'requirements*.txt,pyproject.toml,Pipfile,go.mod,pom.xml,build.gradle*,*.csproj,Gemfile,Cargo.toml';
const OTEL_SDK = /opentelemetry|registry-otlp/i;
/** Matches the libraries that serve a metrics page, such as `prom-client` and `prometheus_client`. */
const PROMETHEUS_CLIENT = /prom[-_](client|bundle)|fastify-metrics|prometheus/i;
/** The frameworks whose page is not at `/metrics`. */
const METRICS_PATHS = [
  [/spring-boot-starter-actuator/, '/actuator/prometheus'],
  [/quarkus-micrometer/, '/q/metrics'],
  [/micronaut-micrometer/, '/prometheus'],
] as const;

const COMPOSE_NAME = /^(docker-)?compose([.-].+)?\.ya?ml$|[.-]compose\.ya?ml$/;
const K6_MODULE = /^k6(\/|$)/;

export class Repository {
  readonly folder: string;
  readonly #files: readonly string[];

  constructor(folder: string) {
    this.folder = folder;
    const options = { cwd: folder, ignore: [SKIPPED], deep: DEPTH_MAX, dot: true, followSymbolicLinks: false };
    this.#files = globSync(['**/*.{yaml,yml,rules,json,har,js,mjs,ts}', `**/{${DEPENDENCY_FILES}}`], options)
      .sort((a, b) => depthOf(a) - depthOf(b) || (a < b ? -1 : 1))
      .map((file) => join(folder, file));
  }

  /** Returns the files that `COMPOSE_FILE` names for the root, or else for the folder of the highest Compose file. */
  listedComposeFiles(): string[] {
    const folders = [this.folder, ...this.allComposeFiles().slice(0, 1).map(dirname)];
    const lists = folders.map(listedFiles);
    return lists.find((files) => files.length > 0 && files.every((file) => existsSync(file))) ?? [];
  }

  allComposeFiles(): string[] {
    return this.#files.filter((file) => COMPOSE_NAME.test(basename(file)) && !file.includes('.override.'));
  }

  /**
   * Returns the Compose files that are closest to the root. If some have a default name, it returns those that `docker
   * compose` would take.
   */
  composeFiles(): string[] {
    const all = this.allComposeFiles();
    const highest = all.filter((file) => depthOf(file) === depthOf(all[0]!));
    const usual = DEFAULT_FILES.flatMap((name) => highest.filter((file) => basename(file) === name));
    const isFirstInFolder = (file: string) => usual.find((other) => join(other, '..') === join(file, '..')) === file;
    return usual.length > 0 ? usual.filter(isFirstInFolder) : highest;
  }

  /** Returns the scripts that k6 can run, without the modules that they import. */
  scripts(): string[] {
    const modules = this.#files.filter((file) => /\.(js|mjs|ts)$/.test(file) && !file.endsWith('.d.ts'));
    // Parsing every module of a large repository would take long.
    const likely = modules.filter((file) => /['"]k6['"/]|\bexport .*\boptions\b/.test(readOrEmpty(file)));
    const entries = likely.filter((file) => orUndefined(() => isK6Script(file)));
    const imported = new Set(entries.flatMap((file) => filesOf(file).slice(1)));
    return entries.filter((file) => !imported.has(file));
  }

  yamlFiles(): string[] {
    return this.#files.filter((file) => /\.ya?ml$/.test(file));
  }

  filesWithRules(): string[] {
    return this.#yaml(hasRules);
  }

  /** Returns the files with rules that Prometheus can read. */
  ruleFiles(): string[] {
    return this.#yaml(isRuleText);
  }

  prometheusFiles(): string[] {
    return this.#yaml((text) => /^(scrape_configs|otlp):/m.test(text) && !/^(positions|clients):/m.test(text));
  }

  /** Says which ways to export metrics the lists of dependencies show, and where their framework has its page. */
  metricsLibraries(): { readonly canPush: boolean; readonly canServe: boolean; readonly usualPath: string } {
    const isList = (file: string) =>
      basename(file) === 'package.json' || !/\.(ya?ml|rules|json|har|m?js|ts)$/.test(file);
    const lists = this.#files.filter(isList).map(readOrEmpty);
    const has = (library: RegExp) => lists.some((text) => library.test(text));
    const [, usualPath = '/metrics'] = METRICS_PATHS.find(([library]) => has(library)) ?? [];
    return { canPush: has(OTEL_SDK), canServe: has(PROMETHEUS_CLIENT), usualPath };
  }

  /** Whether a library or the code shows that the application has a metrics page. */
  mayServeMetrics(): boolean {
    const modules = this.#files.filter((file) => /\.(js|mjs|ts)$/.test(file));
    return this.metricsLibraries().canServe || modules.some((file) => /['"`]\/metrics['"`]/.test(readOrEmpty(file)));
  }

  /** @param kindOf returns -1 for a text that is not wanted */
  documents(kindOf: (text: string) => number): { readonly file: string; readonly kind: number }[] {
    const files = this.#files.filter((file) => /\.(ya?ml|json|har)$/.test(file));
    return files
      .map((file) => ({ file, kind: kindOf(readUpTo(file, DOCUMENT_BYTES_MAX)) }))
      .filter(({ kind }) => kind >= 0);
  }

  dashboardFiles(): string[] {
    return this.#files.filter((file) => file.endsWith('.json') && isDashboard(file));
  }

  #yaml(matches: (text: string) => boolean): string[] {
    return this.#files.filter((file) => /\.(ya?ml|rules)$/.test(file) && matches(readOrEmpty(file)));
  }
}

export function isDashboard(file: string): boolean {
  return isDashboardText(readOrEmpty(file));
}

/** A broken script counts, so that its mistake is reported. Throws if a file cannot be read. */
function isK6Script(file: string): boolean {
  const { exports, syntaxErrors } = readCode(file);
  if (syntaxErrors.length > 0) return /['"]k6['"/]/.test(readOrEmpty(file));
  return exports.some(({ name }) => name === 'default' || name === 'options') && importsModule(codeOf(file), K6_MODULE);
}

/** Returns the top folder of the Git repository in which a file lies. */
export function gitTopAbove(path: string): string | undefined {
  const folder = dirname(path);
  if (folder === dirname(folder)) return undefined;
  return existsSync(join(folder, '.git')) ? folder : gitTopAbove(folder);
}

function depthOf(file: string): number {
  return file.split(sep).length;
}

/** Returns an empty text for a file that is too large, or that this user may not read. */
export function readOrEmpty(file: string): string {
  return readUpTo(file, BYTES_MAX);
}

function readUpTo(file: string, bytes: number): string {
  return orUndefined(() => (statSync(file).size > bytes ? '' : readText(file))) ?? '';
}
