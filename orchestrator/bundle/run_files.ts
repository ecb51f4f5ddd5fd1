/** Lists, reads and copies the files of a run that go into a bundle or an artifact of CI. */
import { createReadStream, createWriteStream } from 'node:fs';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { globSync } from 'tinyglobby';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import { type MaskKind, mask } from '../../basics/secrets/mask.ts';
import { OWN_FILES_FOLDER } from '../inputs/system_files.ts';
import { GamedayError } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import type { StartedCommand } from '../programs/process/started_commands.ts';
import { OVERVIEW_FILES } from '../report/index.ts';

const PIECE_BYTES = 2 ** 20;
/** A longer line is split, since a string cannot have any length. */
const LINE_BYTES_MAX = 2 ** 26;

/** Returns paths relative to the run directory. The record and the reports are not among them, since they are written anew. */
export function bundledFiles(runDirectory: string): string[] {
  const folders = [RUN_FILES.logs, RUN_FILES.history, RUN_FILES.prometheus, OWN_FILES_FOLDER];
  const patterns = [...folders.map((folder) => `${folder}/**`), '*.ndjson', '*.json', RUN_FILES.kubernetes];
  const ignore = [
    RUN_FILES.record,
    RUN_FILES.processes,
    RUN_FILES.result,
    OVERVIEW_FILES.json,
    'resume.json',
    'k6-samples.json',
    `${RUN_FILES.prometheus}/targets/**`,
  ];
  return filesIn(runDirectory, patterns, ignore);
}

/**
 * Copies the nodes' data as they are: a mask would break their checksums. What lies beside their folders stays out: the
 * cluster's secret, and the files of set-up and membership commands, such as keys. So do the commands' configuration files.
 * @throws USAGE if the run has no data
 */
export async function copyData(
  from: string,
  to: string,
  commands: readonly StartedCommand[],
  signal: AbortSignal,
): Promise<void> {
  const configurations = commands.flatMap(({ files = {} }) => Object.keys(files));
  const data = filesIn(from, [`${RUN_FILES.nodes}/*/**`], [`${RUN_FILES.nodes}/{set-up,membership}/**`]).filter(
    (file) => file.split('/').length > 2 && !configurations.some((name) => file.endsWith(`/${name}`)),
  );
  if (data.length === 0) throw new GamedayError('USAGE', '--with-data: the run kept no node data, so omit the flag');
  for (const file of data) {
    signal.throwIfAborted();
    await mkdir(dirname(join(to, file)), { recursive: true });
    await copyFile(join(from, file), join(to, file));
  }
}

/** Lists regular files. It follows no link. */
export function filesIn(
  folder: string,
  patterns: readonly string[] = ['**'],
  ignore: readonly string[] = [],
): string[] {
  return globSync(patterns, { cwd: folder, ignore, dot: true, followSymbolicLinks: false }).sort();
}

/** Reads a file of any size in pieces of whole lines. They are Latin-1, so that any bytes survive. */
async function* piecesOf(file: string): AsyncIterable<string> {
  let rest = '';
  for await (const chunk of createReadStream(file, { encoding: 'latin1', highWaterMark: PIECE_BYTES })) {
    const text = rest + chunk;
    const end = text.length > LINE_BYTES_MAX ? text.length : safeEnd(text);
    yield text.slice(0, end);
    rest = text.slice(end);
  }
  yield rest;
}

/** A private key has several lines, and is recognised only as a whole. */
function safeEnd(text: string): number {
  const end = text.lastIndexOf('\n') + 1;
  const begin = text.lastIndexOf('-----BEGIN', end);
  return begin > text.lastIndexOf('-----END', end - 1) ? text.lastIndexOf('\n', begin) + 1 : end;
}

/** @param file relative to both folders */
export async function copyMasked(file: string, from: string, to: string, signal?: AbortSignal): Promise<void> {
  const source = join(from, file);
  const copy = join(to, file);
  const kind = kindOfRunFile(file);
  await mkdir(dirname(copy), { recursive: true });
  const data = file.endsWith('.json') ? jsonOrUndefined(source) : undefined;
  if (data !== undefined) return writeFile(copy, `${JSON.stringify(mask(data, kind), null, 2)}\n`);
  async function* masked() {
    for await (const piece of piecesOf(source)) yield Buffer.from(mask(piece, kind), 'latin1');
  }
  await pipeline(masked, createWriteStream(copy), { signal });
}

function kindOfRunFile(file: string): MaskKind {
  const [top] = file.split('/');
  if (top === RUN_FILES.history) return 'history';
  if (file === `${RUN_FILES.logs}/marks.ndjson`) return 'values';
  if (top === RUN_FILES.logs || file === RUN_FILES.spans) return 'message';
  // k6's summary has what the script's `setup` returned, which is often the token of a login.
  if (file.startsWith('k6-summary') || file.endsWith('.ndjson')) return 'record';
  return file === RUN_FILES.kubernetes ? 'text' : 'output';
}
