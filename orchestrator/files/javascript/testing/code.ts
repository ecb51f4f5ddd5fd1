import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Code, readCode } from '../code.ts';

/** Returns the code of a file with this source and name. */
export function codeOfSource(source: string, name: string): Code {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'gameday-code-'));
  writeFileSync(join(folder.path, name), source);
  return readCode(join(folder.path, name));
}
