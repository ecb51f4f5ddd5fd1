/** Reduces the tags of requests to what may be stored: no credentials, queries or ids, and a bounded number of values. */
import { createHash } from 'node:crypto';
import { type ScriptThreshold, withBareUrls } from '../k6_thresholds.ts';
import type { Tags } from '../traffic.ts';

/** Matches a number, a word with a long number, a UUID or a hash, a token, an e-mail address, and the gap of `http.url`. */
export const IS_ID = /^\d+$|\d{3}|^(?=.*\d)(?:[\da-f-]{8,}|.{20,})$|@|%40|^\$\{\}$/i;
/** An id is stored as `http.url` writes it. */
const ID = `\${}`;
/** Matches the tags whose text is stored. A tag of the script's own may hold anything, such as a session's token. */
const READABLE =
  /^(name|url|method|status|expected_response|error(_code)?|group|scenario|check|operation|outcome|node|shard|gameday_\w+)$/;
/** How many different ones are kept: values of a tag, its digests, words after one beginning of a path, and such lists. */
const MOST = { values: 1000, digests: 50, words: 101, lists: 2000 };

/** The digest is too short to give a value away, and tells the few values of one tag apart. */
const digestOf = (value: string) => createHash('sha256').update(value).digest('hex').slice(0, 4);

/** Whether a threshold with these tags selects the requests. A value that is not stored as it was is known by its digest. */
export function isSelected(wanted: ScriptThreshold['tags'], tags: Tags): boolean {
  return wanted.every(([name, value]) =>
    `#${name}` in tags ? tags[`#${name}`] === digestOf(value) : (tags[name] ?? '') === value,
  );
}

export class TagFilter {
  readonly #seen = new Map<string, Set<string>>();

  apply(tags: Tags): Tags {
    const kept: Record<string, string> = {};
    for (const [name, value] of Object.entries(tags)) {
      if (!value) continue;
      if (READABLE.test(name)) kept[name] = this.#text(name, value);
      if (kept[name] !== value && name !== 'error' && this.#admits(`#${name}`, value, MOST.digests))
        kept[`#${name}`] = digestOf(value);
    }
    return kept;
  }

  #text(name: string, value: string): string {
    const bare = withBareUrls(value).replace(/\?\S*=\S*/g, '');
    const [, origin, path = ''] = /^((?:http|ws)s?:\/\/[^/]*)(.*)/is.exec(bare) ?? [];
    if (origin !== undefined) return origin + path.split('/').reduce((start, word) => this.#joined(start, word));
    // Go's errors end with their cause. What comes before it has ports and URLs.
    const text = name === 'error' ? bare.split(': ').at(-1)! : bare;
    return this.#admits(name, text, MOST.values) ? text : '(other)';
  }

  #joined(start: string, word: string): string {
    return `${start}/${!IS_ID.test(word) && this.#admits(start, word, MOST.words) ? word : ID}`;
  }

  #admits(list: string, value: string, most: number): boolean {
    const hasRoom = !list.startsWith('/') || this.#seen.size < MOST.lists;
    if (hasRoom && !this.#seen.has(list)) this.#seen.set(list, new Set());
    const seen = this.#seen.get(list);
    if (seen !== undefined && seen.size < most) seen.add(value);
    return seen?.has(value) === true;
  }
}
