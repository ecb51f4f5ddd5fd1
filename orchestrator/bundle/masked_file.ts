/** Copies a file of a run without its secrets, for a bundle or an artifact of CI. */
import { createWriteStream } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { type MaskKind, mask } from '../../basics/secrets/mask.ts';
import { jsonOrUndefined } from '../files/or_undefined.ts';
import { RUN_FILES } from '../model/record.ts';
import { piecesOf } from './run_files.ts';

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
  if (top === RUN_FILES.logs || file.endsWith('.ndjson')) return 'message';
  // k6's summary has what the script's `setup` returned, which is often the token of a login.
  if (file.startsWith('k6-summary')) return 'message';
  return file === RUN_FILES.kubernetes ? 'text' : 'output';
}
