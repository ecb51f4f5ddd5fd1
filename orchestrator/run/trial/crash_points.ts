import { messageOf } from '../../../basics/message_of.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { errorRecord, errorText, GamedayError } from '../../model/error.ts';
import { obtainCallWatcher } from '../../programs/call_watcher/availability.ts';
import type { Backend } from '../backend.ts';

/**
 * Says why trials can have neither crash points, nor `io_error`, nor `recordsCalls`. Undefined if they can. It builds the
 * watcher if need be, so call it first outside the namespaces, where downloads work.
 */
export async function whyNoCrashPoints(
  backend: Pick<Backend, 'name' | 'features'>,
  options: ObtainOptions = {},
): Promise<string | undefined> {
  if (!backend.features.includes('calls')) return `the backend ${backend.name} does not see the calls of nodes`;
  try {
    await obtainCallWatcher(options);
    return undefined;
  } catch (error) {
    options.signal?.throwIfAborted();
    return error instanceof GamedayError ? errorText(errorRecord(error)) : messageOf(error);
  }
}
