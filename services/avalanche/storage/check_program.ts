/**
 * Checks the archive of a process that is stopped: `node services/avalanche/storage/check_program.ts <data directory> <shared directory>`. Prints what
 * it has found as JSON; exit code 1 when something is damaged, 4 when the archive cannot be opened.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Checks } from '../host/checks.ts';
import type { Validators } from '../signatures/validators.ts';
import { Verifier } from '../signatures/verifier.ts';
import { Archive } from './archive.ts';
import { type CheckResult, checkArchive } from './check.ts';

/** @param directory in which each process has published its validators, see `signatures/validators.ts` */
async function readValidators(directory: string): Promise<Pick<Validators, 'publicKeys' | 'stakes' | 'processOf'>> {
  const names = (await readdir(directory)).filter((name) => /^\d+\.json$/.test(name));
  const inOrder = names.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  const texts = await Promise.all(inOrder.map((name) => readFile(join(directory, name), 'utf8')));
  const validators = texts.flatMap(
    (text) => (JSON.parse(text) as { validators: { publicKey: string; stake: number }[] }).validators,
  );
  return {
    publicKeys: validators.map(({ publicKey }) => new Uint8Array(Buffer.from(publicKey, 'base64'))),
    processOf: (index) => Math.floor(index / (validators.length / texts.length)),
    stakes: validators.map(({ stake }) => stake),
  };
}

async function check(dataDirectory: string, sharedDirectory: string): Promise<CheckResult> {
  const validators = await readValidators(join(sharedDirectory, 'validators'));
  const directory = join(dataDirectory, 'archive');
  // Opening makes one where there is none.
  await readdir(directory);
  const archive = await Archive.open(directory);
  try {
    return await checkArchive(archive, new Checks(new Verifier(), validators), validators.stakes);
  } finally {
    await archive.close();
  }
}

const [dataDirectory, sharedDirectory] = process.argv.slice(2);
if (dataDirectory === undefined || sharedDirectory === undefined) {
  console.error('usage: node services/avalanche/storage/check_program.ts <data directory> <shared directory>');
  process.exitCode = 2;
} else
  try {
    const result = await check(dataDirectory, sharedDirectory);
    console.log(JSON.stringify(result, null, 2));
    process.exitCode = result.problemCount === 0 ? 0 : 1;
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 4;
  }
