/**
 * Finds what the runner needs of this machine: Gameday itself, the rules, the manifest and the script, and the files, packages and environment
 * variables that their code names. A project may also hold hidden or unrelated files, which stay here.
 */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { IS_CLONE } from '../../../basics/installation.ts';
import { isFile } from '../../../basics/or_undefined.ts';
import { K6_LIBRARY } from '../../files/home_library.ts';
import { readCode } from '../../files/javascript/code.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';

const OF_GAMEDAY = [
  '{api,basics,checkers,orchestrator,tools,services,simulator,loadtests,alerts,prometheus,scenarios}/**',
];
const NOT_OF_GAMEDAY = ['**/{testing,testdata,templates}/**', '**/*.{md,go,sum}'];
/** Only the command and the nodes of the four systems use these packages. They are large, or built for this machine. */
const PACKAGES_NOT_SENT = new Set([
  ...['postman-collection', 'openapi-sampler', '@zip.js', 'tar', '@peculiar'],
  ...['gun', '@opentelemetry', '@nats-io', '@node-rs', 'fastify', 'pino'],
]);
const NOT_OF_PACKAGE = ['**/*.{md,map}', '**/*.d.{ts,mts,cts}'];
/** Code may compute the names of these, so all are sent. */
const OF_HOME = ['**/*.{ts,mts,cts,js,mjs,cjs}', 'loadtests/**', `${K6_LIBRARY}/*`];
const ENDINGS = ['', '.js', '.ts', '.mjs', '.cjs', '.json', '/index.js', '/index.ts'];
/** Matches a text that is a file's name, or has one in quotes or after a computed folder. */
const FILE_NAME = /(?:^|["']|\}\/?)([\p{L}\w ./@-]*\.\w+)(?:["']|$)/gu;
/** An absolute path, or a hidden file such as `.env`, which a manifest may name only to start processes or containers. */
const NOT_SENT = /^\/|(^|\/)\.[^./]/;
/** These describe this machine, and would mislead the runner's programs. */
const OF_MACHINE = /^(PATH|HOME|PWD|TMPDIR|NODE_OPTIONS|KUBECONFIG|\w+_PROXY)$/i;

/** All paths are absolute. */
export class RunnerInputs {
  /** A folder among them is sent without its contents. */
  readonly files = new Set<string>();
  /** The real folder of each package that is installed as a link, as by pnpm or in a workspace. */
  readonly links: Record<string, string> = {};
  /** The files that are sent only because code has their names in quotes. One of them may be a key. */
  readonly quoted = new Set<string>();
  readonly variables: Record<string, string> = {};
  readonly #home: string;
  readonly #environment: NodeJS.ProcessEnv;
  readonly #followed = new Set<string>();

  /** @param manifestFile undefined for Gameday's own systems */
  constructor(
    root: string,
    { home, manifest, scenario }: LoadedScenario,
    manifestFile: string | undefined,
    environment = process.env,
  ) {
    this.#home = home;
    this.#environment = environment;
    this.#addGameday(root);
    if (scenario.load.workload === undefined) this.#followModule(scriptFile(home, scenario.load));
    for (const path of Object.values(manifest.files).flat()) if (path) this.files.add(join(home, path));
    if (manifestFile === undefined) return;
    this.#addMatches(home, OF_HOME);
    const ofScript = new Set(this.files);
    this.#followModule(manifestFile);
    // The runner does not read the files from which the chart is rendered, and they may hold secrets.
    const { path = [], values = [] } = manifest.kubernetes ?? {};
    const ofChart = new Set([path, values].flat().map((name) => resolve(home, name)));
    for (const file of ofChart.difference(ofScript)) for (const set of [this.files, this.quoted]) set.delete(file);
  }

  #addGameday(root: string): void {
    this.#addMatches(root, OF_GAMEDAY, NOT_OF_GAMEDAY);
    // In the npm package, the root is `dist/`.
    const files = [root, dirname(root)].map((folder) => join(folder, 'package.json')).slice(0, IS_CLONE ? 1 : 2);
    for (const file of files.filter(isFile)) this.files.add(file);
    const { dependencies } = JSON.parse(readFileSync(files.at(-1)!, 'utf8'));
    for (const name of Object.keys(dependencies))
      if (!PACKAGES_NOT_SENT.has(name.split('/')[0]!)) this.#followPackage(root, name);
  }

  #addMatches(cwd: string, patterns: readonly string[], leftOut: readonly string[] = []): void {
    const ignore = ['**/node_modules', '**/*.test.*', ...leftOut];
    for (const file of globSync(patterns, { cwd, ignore })) this.files.add(join(cwd, file));
  }

  #followModule(file: string | undefined): void {
    if (file === undefined || this.#followed.has(file)) return;
    this.#followed.add(file);
    const folder = dirname(file);
    const { texts, imports, variables } = readCode(file);
    const found = [...imports.map(({ path }) => path), ...texts].flatMap((text) => [...text.matchAll(FILE_NAME)]);
    const names = found.map(([, name]) => name!).filter((name) => !NOT_SENT.test(name));
    const named = names.flatMap((name) => [resolve(folder, name), resolve(this.#home, name)]).filter(isFile);
    for (const path of named) if (!this.files.has(path) && !/\.[cm]?[jt]s$/.test(path)) this.quoted.add(path);
    // The nearest package.json says which kind of module the file is.
    for (const path of [file, nearest(folder, 'package.json') ?? file, ...named]) this.files.add(path);
    for (const { path: name } of imports) {
      const spellings = [...ENDINGS.map((ending) => name + ending), name.replace(/js$/, 'ts')];
      if (name.startsWith('.')) this.#followModule(spellings.map((each) => resolve(folder, each)).find(isFile));
      else this.#followPackage(folder, name.split('/', name.startsWith('@') ? 2 : 1).join('/'));
    }
    for (const { name } of variables) {
      const value = this.#environment[name];
      if (typeof value === 'string' && !OF_MACHINE.test(name)) this.variables[name] = value;
    }
  }

  /** Adds an installed package and those that it depends on. The runner has its own `gameday`. */
  #followPackage(from: string, name: string): void {
    const file = name === 'gameday' ? undefined : nearest(from, join('node_modules', name, 'package.json'));
    if (file === undefined) return;
    const folder = realpathSync(dirname(file));
    if (folder !== dirname(file)) this.links[dirname(file)] = folder;
    if (this.#followed.has(folder)) return;
    this.#followed.add(folder);
    this.#addMatches(folder, ['**'], NOT_OF_PACKAGE);
    const { dependencies, optionalDependencies, peerDependencies } = JSON.parse(readFileSync(file, 'utf8'));
    for (const each of Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies }))
      this.#followPackage(folder, each);
  }
}

/** Looks for a path in the folder and in those above it. */
function nearest(folder: string, path: string): string | undefined {
  if (existsSync(join(folder, path))) return join(folder, path);
  return folder === dirname(folder) ? undefined : nearest(dirname(folder), path);
}
