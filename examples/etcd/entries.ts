/** Reads ranges of etcd's keys, and what a member's keys add up to. */
import { createHash } from 'node:crypto';
import { type Ask, decoded, type EtcdHashKv, type EtcdRange, encoded, Refusal } from './gateway.ts';
import { ENTRIES, ENTRIES_END } from './keys.ts';

const PAGE_ENTRIES = 1000;
/** As the start and the end of a range, this byte means all keys. */
const EVERY_KEY = '\0';

/** All pages at the revision of the first one, so that they are one state. */
async function* pagesOf(ask: Ask, first: string, end: string, serializable: boolean): AsyncIterable<EtcdRange> {
  let from: Buffer = Buffer.from(first);
  let revision = '0';
  let limit = PAGE_ENTRIES;
  for (;;) {
    const request = { key: encoded(from), range_end: encoded(end), limit, revision, serializable };
    const page = await ask<EtcdRange>('kv/range', request).catch((error: unknown) => {
      if (limit === 1 || !isTooLarge(error)) throw error;
    });
    if (page === undefined) {
      limit = Math.ceil(limit / 4);
      continue;
    }
    yield page;
    const last = page.kvs?.at(-1);
    if (!page.more || last === undefined) return;
    // Each page's header has the revision of the moment, not the one that was asked for.
    if (revision === '0') revision = page.header.revision;
    from = Buffer.concat([Buffer.from(last.key, 'base64'), Buffer.alloc(1)]);
  }
}

/** The gateway of etcd 3.4 passes on no answer of more than 4 MiB. */
function isTooLarge(error: unknown): boolean {
  return error instanceof Refusal && error.message.includes('message larger than max');
}

/** The load's entries, by linearizable reads. */
export async function* entriesOf(ask: Ask): AsyncIterable<{ readonly key: string; readonly value: string }> {
  for await (const { kvs = [] } of pagesOf(ask, ENTRIES, ENTRIES_END, false))
    for (const { key, value } of kvs) yield { key: decoded(key).slice(ENTRIES.length), value: decoded(value) };
}

interface KeysHash {
  readonly revision: number;
  readonly hash: string;
}

/** The member's own hash, which covers every key, value and revision since the last compaction. */
export async function hashOfKeys(ask: Ask): Promise<KeysHash> {
  const answer = await ask<EtcdHashKv>('maintenance/hashkv', { revision: '0' }).catch((error: unknown) => {
    if (error instanceof Refusal && error.status === 404) return undefined;
    throw error;
  });
  // etcd 3.5 lacks the route, or does not say which revision it has hashed.
  if (answer?.hash_revision === undefined) return hashByReading(ask);
  const { hash, hash_revision, compact_revision } = answer;
  return { revision: Number(hash_revision), hash: `${hash} since revision ${compact_revision}` };
}

/** Covers the member's own copy of each key, with its value and revisions. */
async function hashByReading(ask: Ask): Promise<KeysHash> {
  const hash = createHash('sha256');
  let revision: number | undefined;
  for await (const { header, kvs = [] } of pagesOf(ask, EVERY_KEY, EVERY_KEY, true)) {
    revision ??= Number(header.revision);
    for (const { key, value, create_revision, mod_revision, version } of kvs)
      hash.update(`${key} ${value} ${create_revision} ${mod_revision} ${version}\n`);
  }
  return { revision: revision!, hash: hash.digest('hex').slice(0, 16) };
}
