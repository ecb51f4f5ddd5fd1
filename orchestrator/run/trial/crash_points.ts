import { messageOf } from '../../../basics/message_of.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { type Place, whyNot } from '../../model/capabilities.ts';
import { errorRecord, errorText, GamedayError } from '../../model/error.ts';
import { obtainCallWatcher } from '../../programs/call_watcher/availability.ts';

/**
 * Says why trials can have neither crash points, nor `io_error`, nor `recordsCalls`. Undefined if they can. It builds the
 * watcher if need be, so call it first outside the namespaces, where downloads work.
 */
export async function whyNoCrashPoints(place: Place, options: ObtainOptions = {}): Promise<string | undefined> {
  const lack = whyNot(place, 'crashPoints');
  if (lack !== undefined) return lack;
  try {
    await obtainCallWatcher(options);
    return undefined;
  } catch (error) {
    options.signal?.throwIfAborted();
    return error instanceof GamedayError ? errorText(errorRecord(error)) : messageOf(error);
  }
}
