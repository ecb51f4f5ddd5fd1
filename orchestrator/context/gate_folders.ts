/** The temporary folders of a gate, which `down --all` removes if the gate was killed. */

import { mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { textOrEmpty } from '../../basics/or_undefined.ts';
import { makeFolder } from '../files/data_directory.ts';
import { tidyAway } from '../files/housekeeping.ts';

const SCRATCH = 'scratch';
const PATH_FILE = 'checkouts.txt';
/** Only a folder of this name is ever removed, whatever the file says. */
const CHECKOUTS = /\/gameday-gate-\w{6}$/;

export function makeGateFolders(gate: string): { readonly scratch: string; readonly checkouts: string } {
  const scratch = join(gate, SCRATCH);
  makeFolder(scratch);
  const checkouts = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-gate-')));
  // An exit handler removes the folders, because it runs even after a second Ctrl-C.
  process.once('exit', () => tidyAway(scratch, checkouts));
  writeFileSync(join(scratch, PATH_FILE), checkouts);
  return { scratch, checkouts };
}

export function removeGateFolders(gate: string): void {
  const checkouts = textOrEmpty(join(gate, SCRATCH, PATH_FILE));
  if (CHECKOUTS.test(checkouts)) tidyAway(checkouts, join(gate, SCRATCH));
}
