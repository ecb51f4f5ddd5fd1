/** The key prefixes that the load uses in etcd. This file imports nothing, because both k6 and Node load it. */

/** The prefix of the entries, whose operations the history records. */
export const ENTRIES = 'entries/';
/** The first key after all keys that begin with `ENTRIES`. */
export const ENTRIES_END = 'entries0';
/** The prefix of the markers. Each holds the number of one client's last executed write. See loadtests/client.ts. */
export const MARKERS = 'markers/';
