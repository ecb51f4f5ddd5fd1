/** Finds a team's files in its repository. All paths are absolute. */

import { statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { readText } from '../../files/read_text.ts';
import { filesOf, sourcesOf } from '../../programs/k6/imports.ts';
import { DEFAULT_FILES } from '../compose/reading.ts';

/** Folders of other people's code, of build output and of tools. */
const SKIPPED =
  '**/{node_modules,vendor,third_party,dist,target,coverage,venv,.venv,.git,.gameday,.devcontainer,.next,.cache,.terraform}/**';
const DEPTH_MAX = 7;
const BYTES_MAX = 4 * 2 ** 20;

const COMPOSE_NAME = /^(docker-)?compose([.-].+)?\.ya?ml$|[.-]compose\.ya?ml$/;
const IMPORTS_K6 = /(from\s*|require\()['"]k6(\/[\w/-]+)?['"]/;
const IS_ENTRY = /\bexport\s+(default\b|(const|let|var)\s+options\b|\{[^}]*\b(default|options)\b)|\bexports\.default\b/;
const HAS_GROUPS = /^[\s{]*"?groups"?:/m;
const HAS_RULE = /(^[\s-]*|[{,]\s*)"?(alert|record)"?:/m;
/** Helm's templates, rules inside a ConfigMap, and the rules of Grafana and Loki are not Prometheus' to read. */
const OTHER_RULES =
  /\{\{[^}]*(\s\$?\.(Values|Release|Chart)\b|\binclude ")|^kind:\s*ConfigMap|^apiVersion:\s*1\s*$|\}\s*\|[=~]\s*["`]/m;

export class Repository {
  readonly folder: string;
  readonly #files: readonly string[];

  constructor(folder: string) {
    this.folder = folder;
    const options = { cwd: folder, ignore: [SKIPPED], deep: DEPTH_MAX, dot: true, followSymbolicLinks: false };
    this.#files = globSync('**/*.{yaml,yml,rules,js,mjs,ts}', options)
      .sort((a, b) => depthOf(a) - depthOf(b) || (a < b ? -1 : 1))
      .map((file) => join(folder, file));
  }

  /** The Compose files that lie highest up. If some have a default name, those that `docker compose` would take. */
  composeFiles(): string[] {
    const all = this.#files.filter((file) => COMPOSE_NAME.test(basename(file)) && !file.includes('.override.'));
    const highest = all.filter((file) => depthOf(file) === depthOf(all[0]!));
    const usual = DEFAULT_FILES.flatMap((name) => highest.filter((file) => basename(file) === name));
    const isFirstInFolder = (file: string) => usual.find((other) => join(other, '..') === join(file, '..')) === file;
    return usual.length > 0 ? usual.filter(isFirstInFolder) : highest;
  }

  /** The scripts that k6 can run, without the modules that they import. */
  scripts(): string[] {
    const modules = this.#files.filter((file) => /\.(js|mjs|ts)$/.test(file) && !file.endsWith('.d.ts'));
    const texts = new Map(modules.map((file) => [file, textOf(file)]));
    // Following the imports of every module of a large repository would take long.
    const likely = modules.filter(
      (file) => IMPORTS_K6.test(texts.get(file)!) || /\bexport .*\boptions\b/.test(texts.get(file)!),
    );
    const entries = likely.filter((file) => IS_ENTRY.test(texts.get(file)!) && isK6Script(file));
    const imported = new Set(entries.flatMap((file) => filesOf(file).slice(1)));
    return entries.filter((file) => !imported.has(file));
  }

  /** All files that have rules. */
  filesWithRules(): string[] {
    return this.#yaml((text) => HAS_GROUPS.test(text) && HAS_RULE.test(text));
  }

  /** Those of them that Prometheus reads. */
  ruleFiles(): string[] {
    return this.filesWithRules().filter((file) => !OTHER_RULES.test(textOf(file)));
  }

  prometheusFiles(): string[] {
    return this.#yaml((text) => /^scrape_configs:/m.test(text) && !/^(positions|clients):/m.test(text));
  }

  #yaml(matches: (text: string) => boolean): string[] {
    return this.#files.filter((file) => /\.(ya?ml|rules)$/.test(file) && matches(textOf(file)));
  }
}

function isK6Script(file: string): boolean {
  try {
    return sourcesOf(file).some((source) => IMPORTS_K6.test(source));
  } catch {
    // It imports a folder, which k6 cannot.
    return false;
  }
}

function depthOf(file: string): number {
  return file.split(sep).length;
}

/** Empty for a file that is too large, or that this user may not read. */
function textOf(file: string): string {
  try {
    return statSync(file).size > BYTES_MAX ? '' : readText(file);
  } catch {
    return '';
  }
}
