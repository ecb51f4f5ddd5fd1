/**
 * The keys that a system holds before a workload begins, such as those of its set-up. They are not judged, while any
 * other entry that the load did not write is wrong. They lie in a file, so that a resumed run has them too.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { RUN_FILES } from '../model/record.ts';
import { entriesAtBridge } from '../programs/bridge_api.ts';

const FILE = join(RUN_FILES.load, 'earlier-keys.json');
const READ_MS_MAX = 10_000;

/**
 * Reads every node and stores the keys.
 * @param urls of the nodes at the bridge
 * @returns the reason if no node could be read
 */
export async function noteEarlierKeys(
  runDirectory: string,
  urls: readonly string[],
  signal: AbortSignal,
): Promise<string | undefined> {
  const keys = new Set<string>();
  const limited = withTimeLimit(signal, READ_MS_MAX);
  const reads = await Promise.allSettled(
    urls.map(async (url) => {
      for await (const { key } of entriesAtBridge(url, limited)) keys.add(key);
    }),
  );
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
