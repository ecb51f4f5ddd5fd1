/** Lists and reads the files of a run that go into a bundle. */
import { createReadStream } from 'node:fs';
import { globSync } from 'tinyglobby';
import { OWN_FILES_FOLDER } from '../inputs/system_files.ts';
import { RUN_FILES } from '../model/record.ts';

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
    'resume.json',
    'k6-samples.json',
    `${RUN_FILES.prometheus}/targets/**`,
  ];
  return filesIn(runDirectory, patterns, ignore);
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
export async function* piecesOf(file: string): AsyncIterable<string> {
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
