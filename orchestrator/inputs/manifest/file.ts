/** Imports, validates and completes a manifest. */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { System, SystemManifest } from '../../../api/system.ts';
import { GamedayError } from '../../model/error.ts';
import { pathFrom } from '../../model/shell_word.ts';
import { learnManifest } from '../secrets/system.ts';
import { completeManifest } from './complete.ts';
import { withConnection } from './connected.ts';
import { withHookFile } from './hooks.ts';
import { withOwnCheckers } from './own_checkers.ts';
import { manifestProblems } from './schema.ts';
import { importUserModule } from './user_module.ts';

/** The error for a file that is no manifest, or an incomplete one. Each problem is one sentence. */
export function manifestError(file: string, problems: readonly string[]): GamedayError {
  return new GamedayError('MANIFEST_INVALID', problems.map((problem) => `${file}: ${problem}`).join('\n'));
}

const REFERENCE = join(import.meta.dirname, '../../../docs/reference/manifest.md');

/**
 * @param word as on the command line, relative to the working directory
 * @param home by default the folder of the file
 * @throws MANIFEST_INVALID
 */
export async function loadManifestFile(
  word: string,
  workingDirectory: string,
  home = dirname(resolve(workingDirectory, word)),
): Promise<{ readonly file: string; readonly manifest: SystemManifest }> {
  const file = resolve(workingDirectory, word);
  if (!existsSync(file)) throw manifestError(word, ['it does not exist; `gameday init` writes a manifest']);
  if (statSync(file).isDirectory()) {
    const inside = existsSync(join(file, 'system.ts'))
      ? `: give ${join(word, 'system.ts')}`
      : ': give the path of a file';
    throw manifestError(word, [`is a folder${inside}`]);
  }
  const module = await importFile(file, word);
  learnManifest(file, module.default);
  const reference = `${pathFrom(workingDirectory, REFERENCE)} explains the fields`;
  if (module.default === undefined) {
    const others = Object.keys(module);
    const has = others.length === 0 ? 'it exports nothing' : `it exports ${others.join(', ')}`;
    throw manifestError(word, [
      `has no default export (${has}): write \`export default { version: 1, … }\`; ${reference}`,
    ]);
  }
  const problems = manifestProblems(module.default, home);
  if (problems.length > 0) throw manifestError(word, [...problems.slice(0, -1), `${problems.at(-1)}; ${reference}`]);
  const complete = completeManifest(module.default as System, home);
  return { file, manifest: withConnection(withOwnCheckers(withHookFile(complete, file), file), file) };
}

async function importFile(file: string, word: string): Promise<{ readonly default?: unknown }> {
  try {
    return await importUserModule(file);
  } catch (error) {
    learnManifest(file, undefined);
    throw manifestError(word, [describe(error, file)]);
  }
}

function describe(error: unknown, file: string): string {
  if (!(error instanceof Error)) return `failed to load: ${String(error)}`;
  const { code } = error as NodeJS.ErrnoException;
  const [, isSyntax, line] = /^(ParseError: )?(.*)/.exec(error.message)!; // as jiti begins it
  if (code === 'ERR_MODULE_NOT_FOUND' || code === 'MODULE_NOT_FOUND') return describeMissingImport(error, file);
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION')
    return 'is not a module: expected a TypeScript or JavaScript file such as system.ts; `gameday init` writes one';
  if (code === 'ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX')
    return `uses TypeScript that Node cannot run directly (enums, namespaces, parameter properties): ${line}`;
  if (isSyntax !== undefined || error instanceof SyntaxError || code === 'ERR_INVALID_TYPESCRIPT_SYNTAX')
    return `is not valid TypeScript or JavaScript${placeIn(error, file)}: ${line}`;
  return `failed to load${placeIn(error, file)}: ${line}`;
}

/** Describes an import that cannot be resolved. Node names the importer in the message, CommonJS and jiti in `requireStack`. */
function describeMissingImport(error: Error & { readonly requireStack?: readonly string[] }, file: string): string {
  const { message, requireStack = [file] } = error;
  const [, wanted = message] = /'([^']+)'/.exec(message) ?? [];
  const importer = / imported from (.+)/.exec(message)?.[1] ?? requireStack[0]!;
  const lines = existsSync(importer) ? readFileSync(importer, 'utf8').split('\n') : [];
  const line = lines.findIndex((text) => /['"]/.test(text) && text.includes(basename(wanted))) + 1;
  const place = `${relative(dirname(file), importer)}${line === 0 ? '' : `:${line}`}`;
  if (/^[./]/.test(wanted))
    return `has an import that does not exist at ${place}: ${isAbsolute(wanted) ? pathFrom(dirname(file), wanted) : wanted}`;
  return `needs a package that is not installed, at ${place}: run \`npm install ${wanted}\``;
}

/** ` at system.ts:12`, from the stack, when the mistake is in the file or beside it. */
function placeIn({ stack = '' }: Error, file: string): string {
  const folder = dirname(file);
  // The stack has the folder as a path, or as a URL with percent-encoded characters.
  for (const start of [`${folder}/`, `${pathToFileURL(folder).pathname}/`]) {
    const place = /^([^:\n]+):(\d+)/.exec(stack.split(start)[1] ?? '');
    if (place !== null) return ` at ${decodeURI(place[1]!)}:${place[2]}`;
  }
  return '';
}
