import { hkdfSync, randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { until } from '../../../basics/until.ts';
import { derive } from '../../kit/derive.ts';
import { replaceFile } from '../../kit/durable_files.ts';
import { makeSyncedDirectory } from '../../kit/synced_directory.ts';
import type { NodeIndex } from '../core/types.ts';
import { PUBLIC_KEY_BYTES } from './algorithm.ts';
import { readText, refuseOldArchive, refuseOtherValidators, ValidatorsError } from './continuity.ts';
import { SEED_BYTES, SigningKeys, type ValidatorKeys } from './keys.ts';
import { ThreadShare } from './thread_share.ts';

/** All validators by their index. Process p hosts those from p·V to p·V + V − 1. */
export interface Validators {
  readonly publicKeys: readonly Uint8Array[];
  readonly stakes: readonly number[];
  readonly processOf: (index: NodeIndex) => number;
  /** Those of this process: the first one is `first`. */
  readonly own: readonly ValidatorKeys[];
  readonly first: NodeIndex;
}

export interface ValidatorsOptions {
  readonly process: number;
  readonly processes: number;
  /** Number of nodes per process (V), the same at all processes. */
  readonly hostNodes: number;
  /** This process's own directory. It holds the secret of the process's keys. */
  readonly dataDirectory: string;
  /** The directory that all processes share. It holds the public keys and stakes. */
  readonly sharedDirectory: string;
  /** How long to wait for the other processes. */
  readonly withinMs: number;
  /** Stakes of this process's validators: integers ≥ 0, by default 1 each. */
  readonly stakes?: readonly number[];
  readonly share?: ThreadShare;
}

/** The JSON file in which a process publishes its validators to the other processes. */
interface Published {
  readonly validators: readonly { readonly publicKey: string; readonly stake: number }[];
}

/**
 * Makes the keys of this process, or loads them, tells the others and waits for theirs. Who the validators are is fixed at the first start.
 * @throws ValidatorsError, and an Error when a process does not come in time
 */
export async function openValidators(options: ValidatorsOptions): Promise<Validators> {
  const { process, processes, hostNodes, stakes, withinMs } = options;
  const directory = `${options.sharedDirectory}/validators`;
  const share = options.share ?? new ThreadShare();
  const secret = await obtainSecret(options.dataDirectory);
  const own = keysOf(secret, hostNodes, share);
  await publish(`${directory}/${process}.json`, published(own, stakes));
  await refuseOldArchive(`${options.dataDirectory}/archive`, `${directory}/${process}.starts`);
  const all = await collect(directory, processes, withinMs);
  const odd = all.findIndex(({ validators }) => validators.length !== hostNodes);
  if (odd >= 0)
    throw new ValidatorsError(
      `process ${odd} hosts ${all[odd]!.validators.length} nodes and process ${process} hosts ${hostNodes}: requires the same number`,
    );
  const validators = all.flatMap((it) => it.validators);
  await refuseOtherValidators(options.dataDirectory, JSON.stringify(validators));
  return {
    publicKeys: validators.map(({ publicKey }) => new Uint8Array(Buffer.from(publicKey, 'base64'))),
    stakes: validators.map(({ stake }) => stake),
    processOf: (index) => Math.floor(index / hostNodes),
    own,
    first: process * hostNodes,
  };
}

/**
 * For processes that share no directory: writes this one's secret, and what all would have told it, as they follow from a secret of the
 * cluster. Whoever knows that secret can sign for every validator.
 */
export async function deriveValidators(
  { process, processes, hostNodes, dataDirectory, sharedDirectory }: Omit<ValidatorsOptions, 'withinMs'>,
  clusterSecret: string,
): Promise<void> {
  const secretOf = (each: number) => derive(clusterSecret, `validators of process ${each}`, SEED_BYTES);
  await obtainSecret(dataDirectory, secretOf(process));
  for (let each = 0; each < processes; each += 1) {
    const path = `${sharedDirectory}/validators/${each}.json`;
    if (!existsSync(path)) await publish(path, published(keysOf(secretOf(each), hostNodes)));
  }
}

function keysOf(secret: Uint8Array, count: number, share?: ThreadShare): SigningKeys[] {
  return Array.from({ length: count }, (_, place) => new SigningKeys(seedOf(secret, place), share));
}

function published(keys: readonly ValidatorKeys[], stakes: readonly number[] = []): Published {
  return {
    validators: keys.map(({ publicKey }, i) => ({
      publicKey: Buffer.from(publicKey).toString('base64'),
      stake: stakes[i] ?? 1,
    })),
  };
}

/** All keys of a process follow from one secret: there is one thing to keep. It is `secret` unless there is one. */
async function obtainSecret(directory: string, secret: Buffer = randomBytes(SEED_BYTES)): Promise<Uint8Array> {
  const path = `${directory}/validators.secret`;
  const existing = await readText(path);
  if (existing !== null) {
    if (!/^[0-9a-f]{64}$/.test(existing)) throw new ValidatorsError(`${path} is damaged: restore it from a backup`);
    return Buffer.from(existing, 'hex');
  }
  makeSyncedDirectory(directory);
  await replaceFile(path, secret.toString('hex'), 0o600);
  return secret;
}

function seedOf(secret: Uint8Array, place: number): Uint8Array {
  return new Uint8Array(hkdfSync('sha256', secret, '', `gameday.avalanche.validator.${place}`, SEED_BYTES));
}

async function publish(path: string, content: Published): Promise<void> {
  const text = JSON.stringify(content);
  const existing = await readText(path);
  if (existing === text) return;
  // Others know the old keys. And one that has lost its data could contradict what it has signed.
  if (existing !== null)
    throw new ValidatorsError(
      `${path} does not match the validators of this process: it lost its data, or its settings have changed. ` +
        'Restore them; to start over, delete the data directories of all processes and the shared directory',
    );
  makeSyncedDirectory(dirname(path));
  await replaceFile(path, text, 0o644);
}

async function collect(directory: string, processes: number, withinMs: number): Promise<Published[]> {
  const found = new Map<number, Published>();
  const missing = () => Array.from({ length: processes }, (_, it) => it).filter((it) => !found.has(it));
  await until(
    async () => {
      for (const process of missing()) {
        const path = `${directory}/${process}.json`;
        const text = await readText(path);
        if (text !== null) found.set(process, parse(path, text));
      }
      return found.size === processes;
    },
    { withinMs, everyMs: 20, what: () => `the start of process ${missing().join(', ')} (validators in ${directory})` },
  );
  return Array.from({ length: processes }, (_, process) => found.get(process)!);
}

function parse(path: string, text: string): Published {
  const { validators } = JSON.parse(text) as Published;
  const isRight = validators.every(
    ({ publicKey, stake }) =>
      Buffer.from(publicKey, 'base64').length === PUBLIC_KEY_BYTES && Number.isSafeInteger(stake) && stake >= 0,
  );
  if (!isRight) throw new ValidatorsError(`${path} does not contain public keys and stakes`);
  return { validators };
}
