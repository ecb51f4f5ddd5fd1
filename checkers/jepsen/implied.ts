/** Derives settings from the form of a history. They apply where neither the caller nor the history gives one. */
import type { Recording } from './reading/read.ts';
import type { Settings } from './settings.ts';

export function impliedSettings({ isBareLog, calls, invocations }: Recording): Settings {
  // A client that does not say why a read or a write failed may not say so for a compare-and-set either.
  const namesErrors = () => calls.every(({ f, outcome, error }) => f === 'cas' || outcome !== 'fail' || error !== null);
  return {
    ...(isBareLog && namesErrors() && { failedCas: 'mismatch' }),
    // Without invocations there is no real time to judge.
    ...(invocations === 0 && { isolation: 'serializable' }),
  };
}
