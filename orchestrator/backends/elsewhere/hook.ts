/** Calls the hooks of the manifest's `elsewhere`. */

import { messageOf } from '../../../basics/message_of.ts';
import { within } from '../../../basics/within.ts';

/** The timeout of a hook, which may have to reach its node by ssh or through an API. */
const HOOK_MS = 30_000;
/** The timeout of a hook after an interruption. One injection, one heal and the end of all children must fit into seven seconds. */
const HOOK_INTERRUPTED_MS = 1500;

/** Runs a hook within its timeout and `extraMs`. After an interruption it has only `HOOK_INTERRUPTED_MS` more. */
export async function callHook(
  what: string,
  work: () => Promise<unknown>,
  signal: AbortSignal,
  extraMs = 0,
): Promise<unknown> {
  const aborter = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const shortenTimeout = (): void => {
    const late = new Error(`${what} has not finished ${HOOK_INTERRUPTED_MS / 1000} s after the run was interrupted`);
    timer = setTimeout(() => aborter.abort(late), HOOK_INTERRUPTED_MS);
  };
  if (signal.aborted) shortenTimeout();
  else signal.addEventListener('abort', shortenTimeout, { once: true });
  const ended = Promise.allSettled([(async () => work())()]);
  try {
    const [result] = await within(HOOK_MS + extraMs, what, () => ended, aborter.signal).catch((late: unknown) => {
      throw new Error(`${messageOf(late)}, and may still take effect: check that no node is left down or cut off`);
    });
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', shortenTimeout);
  }
}
