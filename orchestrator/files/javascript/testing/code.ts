import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import { type Code, readCode } from '../code.ts';

const folder = temporaryFolder();

/** Returns the code of a file with this source and name. */
export function codeOfSource(source: string, name: string): Code {
  writeFileSync(join(folder, name), source);
  return readCode(join(folder, name));
}
