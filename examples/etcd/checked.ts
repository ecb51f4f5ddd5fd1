/** How the checkers look at etcd after the load of a script: every entry, and the hash of a member's keys. */
import type { SystemCheckers } from '../../api/system.ts';
import { entriesOf, hashOfKeys } from './entries.ts';
import { type Ask, ask } from './gateway.ts';

const ANSWER_MS_MAX = 5000;

function askerOf(nodeUrl: string, signal: AbortSignal): Ask {
  return (call, body) => ask(nodeUrl, call, body, AbortSignal.any([signal, AbortSignal.timeout(ANSWER_MS_MAX)]));
}

export const checkers = {
  model: 'register',
  readAll: (nodeUrl, signal) => entriesOf(askerOf(nodeUrl, signal)),
  /** The revision stands for the index, because it can be had together with the hash while writes go on. */
  async state(nodeUrl, signal) {
    const { revision, hash } = await hashOfKeys(askerOf(nodeUrl, signal));
    return { appliedIndex: revision, hash };
  },
} satisfies SystemCheckers;
