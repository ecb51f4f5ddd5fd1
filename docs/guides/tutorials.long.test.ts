// @needs fast-machine alertmanager

/**
 * The guides, carried out: every file is written, every change made and every `bash` block run in the order in which a
 * guide has them. What it shows as output has to be there, apart from the figures. An `sh` block is for the reader's own
 * service, and is not run.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, test } from '@jest/globals';
import { blocksOf, Reader } from '../testing/reader.ts';

/** From this heading on, a guide runs a program of conda-forge. */
const PART_WITH_CONDA = /^## Use your own store$/m;
const GUIDE_MS = 25 * 60_000;

describe.each(['soak.md', 'gate.md', 'on-call.md', 'replicated-store.md'])('%s', (page) => {
  const [plain = '', withConda] = readFileSync(join(import.meta.dirname, page), 'utf8').split(PART_WITH_CONDA);
  const reader = new Reader();
  afterAll(() => reader.remove());

  test('does what it says from the start', () => reader.follow(blocksOf(plain)), GUIDE_MS);
  if (withConda !== undefined)
    test('does what it says of a server', () => reader.follow(blocksOf(withConda)), GUIDE_MS);
});
