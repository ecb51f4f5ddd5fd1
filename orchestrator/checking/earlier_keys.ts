/**
 * The keys that a system holds before the load begins, such as those of its set-up. They are not judged, while any
 * other entry that the load did not write is wrong. They lie in a file, so that a resumed run has them too.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SystemCheckers } from '../../api/checkers.ts';
import { messageOf } from '../../basics/message_of.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { within } from '../../basics/within.ts';
import { RUN_FILES } from '../model/record.ts';
import { entriesAtBridge } from '../programs/bridge_api.ts';

const FILE = join(RUN_FILES.load, 'earlier-keys.json');
const READ_MS_MAX = 10_000;

/** Reads every node and stores the keys. Returns the reason if no node could be read. */
export async function noteEarlierKeys(
  runDirectory: string,
  urls: readonly string[],
  signal: AbortSignal,
  readAll: SystemCheckers['readAll'] = entriesAtBridge,
): Promise<string | undefined> {
  const keys = new Set<string>();
  const limited = withTimeLimit(signal, READ_MS_MAX);
  const read = async (url: string) => {
    for await (const { key } of readAll(url, limited)) keys.add(key);
  };
  // A manifest's function may ignore the signal.
  const reads = await Promise.allSettled(urls.map((url) => within(READ_MS_MAX, 'the read', () => read(url), limited)));
  signal.throwIfAborted();
  if (reads.every((read) => read.status === 'rejected'))
    return limited.aborted ? `no answer within ${READ_MS_MAX / 1000} s` : messageOf(reads[0]!.reason);
  const file = join(runDirectory, FILE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify([...keys]));
  return undefined;
}

/** Returns the stored keys, or undefined if they were not read. */
export function earlierKeys(runDirectory: string): ReadonlySet<string> | undefined {
  const file = join(runDirectory, FILE);
  return existsSync(file) ? new Set(JSON.parse(readFileSync(file, 'utf8')) as string[]) : undefined;
}
