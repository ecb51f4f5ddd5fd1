/** Finds the file that is a node's program, and the other files that it refers to. All returned paths have their links resolved. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, resolve } from 'node:path';
import type { NodeCommand } from '../../../api/system.ts';
import type { Invocation } from './serving.ts';

/** Matches interpreters and other executables that run what their arguments name. */
const RUNNERS = new RegExp(
  `^(?:${[
    'node(?:js)?',
    'deno',
    'bun',
    'tsx',
    'ts-node',
    'npm',
    'npx',
    'pnpm',
    'yarn',
    'python',
    'pypy',
    'uv',
    'poetry',
    'gunicorn',
    'uvicorn',
    'ruby',
    'bundle',
    'perl',
    'php',
    'lua(?:jit)?',
    'java',
    'dotnet',
    'mono',
    'beam\\.smp',
    'go',
    'cargo',
    'make',
    'julia',
    'R',
    'dart',
    '(?:ba|da|z|k)?sh',
    'busybox',
    'env',
    'nice',
    'taskset',
    'stdbuf',
  ].join('|')})[\\d.]*$`,
);
/** Matches the options of a runner whose value is loaded in addition to the program. */
const SIDE_OPTION = /^(?:-r|--require|--import|--loader|--env-file|--config)$/;
/** Matches installed scripts that start the program of the folder in which they run. */
const LAUNCHERS = /^(?:flask|django|gunicorn|uvicorn|hypercorn|puma|rackup|(?:npm|npx)-cli\.js|(?:yarn|pnpm)\.c?js)$/;
/** A script in these folders is the program only if no other one follows it. */
const INSTALLED = /\/(?:node_modules|site-packages|dist-packages|gems)\//;
const NO_CODE = /^\/(?:dev|proc)\/|\.(?:json|ya?ml|toml|conf|cfg|ini|env|properties|xml|txt|md|pem|log)$/;
const SCRIPT_BYTES_MAX = 2 ** 20;

export interface Program {
  /** The executable, or the script that it runs. */
  readonly path: string;
  /** Files and folders in the program's command lines and in the environment of `start`, and absolute paths in its scripts. */
  readonly named: readonly string[];
}

/**
 * @param chain the listening process and its ancestors, if they are known
 * @param home the folder in which `start` was run
 * @param data the folder with the nodes' data
 */
export function identifyProgram(start: NodeCommand, chain: readonly Invocation[], home: string, data: string): Program {
  const started = { executable: findExecutable(start, home), arguments: start.arguments, workingDirectory: home };
  const all = [...chain, started];
  const serving = all[0]!;
  const scriptsOf = (each: Invocation) => (isRunner(each) ? codeIn(each).filter((path) => !path.startsWith(data)) : []);
  const scripts = all.flatMap((each) => scriptsOf(each).find((path) => !INSTALLED.test(path)) ?? []);
  const own = scriptsOf(serving);
  // A runner without a script has set its title, or takes its program from its folder: `npm start`, `java Main`, `node -e`.
  const path =
    own.find((each) => !INSTALLED.test(each)) ??
    (runsItself(serving) ? serving.executable : (own[0] ?? scripts[0] ?? realpathSync(serving.workingDirectory)));
  const named = [
    ...all.flatMap((each) => each.arguments.flatMap((word) => pathsIn(word, each.workingDirectory))),
    ...Object.entries(start.environment).flatMap(([name, value]) => (name === 'PWD' ? [] : pathsIn(value, home))),
    ...scripts.flatMap(absolutePathsIn),
    serving.workingDirectory,
  ];
  return { path, named: [...new Set(named)] };
}

function isRunner({ executable }: Invocation): boolean {
  return RUNNERS.test(basename(executable)) || LAUNCHERS.test(basename(executable));
}

/** Whether the program is the executable, or a module that is installed with it. */
function runsItself(invocation: Invocation): boolean {
  const [, module] = /(?:^| )-m (\S+)/.exec(invocation.arguments.join(' ')) ?? [];
  return !isRunner(invocation) || (module !== undefined && !LAUNCHERS.test(module));
}

function findExecutable({ command, environment }: NodeCommand, home: string): string {
  const folders = command.includes('/') ? [''] : (environment.PATH ?? process.env.PATH ?? '').split(delimiter);
  const found = folders.map((folder) => resolve(home, folder, command)).find(existsSync);
  return found === undefined ? command : realpathSync(found);
}

/** Returns the files and folders among a runner's arguments that may be code, in their order. */
function codeIn({ arguments: words, workingDirectory }: Invocation): string[] {
  return words
    .filter((word, index) => !word.startsWith('-') && !SIDE_OPTION.test(words[index - 1] ?? ''))
    .flatMap((word) => [...pathsIn(word, workingDirectory), ...moduleFiles(word, workingDirectory)])
    .filter((path) => !NO_CODE.test(path) && !RUNNERS.test(basename(path)) && !LAUNCHERS.test(basename(path)));
}

/** Returns the files that `server`, `shop.server` or `shop.server:app` may stand for. */
function moduleFiles(word: string, folder: string): string[] {
  const name = /^[a-z_][\w.]*(?=:|$)/i.exec(word)?.[0].replaceAll('.', '/');
  if (name === undefined) return [];
  const files = ['', 'src'].flatMap((root) => ['', '.py', '.js'].map((end) => resolve(folder, root, name + end)));
  return existing(files);
}

/** Returns the existing paths in an argument: the whole word, or parts as in `--config=a.json`, `a.jar:b.jar` or a shell command. */
function pathsIn(word: string, folder: string): string[] {
  const parts = [word, word.replace(/^[\w.-]+=/, ''), ...word.split(/[\s=:;,'"]+/)];
  return existing(parts.filter((part) => /[^/]/.test(part)).map((part) => resolve(folder, part.replace(/\/\*$/, ''))));
}

function absolutePathsIn(script: string): string[] {
  const stat = statSync(script);
  if (!stat.isFile() || stat.size > SCRIPT_BYTES_MAX) return [];
  const text = readFileSync(script, 'utf8').replaceAll('file://', '');
  const found = text.matchAll(/(?<=['"`])\/[^'"`\n]+|(?<=[\s=])\/[^\s'"`;]+/g);
  return existing([...found].map(([path]) => path));
}

function existing(paths: readonly string[]): string[] {
  return paths.filter((path) => existsSync(path)).map((path) => realpathSync(path));
}
