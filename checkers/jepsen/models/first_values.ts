/** What a register may have held at first, where nobody has said it. */
import { writtenBy } from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { isPair, textOf } from '../reading/value.ts';

/** Tests begin with these so often that it is no coincidence if an early write has one, too. */
const USUAL = ['0', '""', 'false'];

export interface FirstValues {
  /** Each value other than nil, in EDN, that was seen before a write was acknowledged, and may not be a write's. */
  readonly possible: readonly string[];
  /** The first of them that no write explains. */
  readonly unexplained: string | undefined;
}

/**
 * @param calls those of one register, in the order of their starts
 * @param prefersNil if so, the register begins empty as in Knossos, unless it shows a value that no write accounts for
 */
export function firstValuesOf(calls: readonly Call[], prefersNil: boolean): FirstValues {
  const replacedAt = calls.reduce(
    (end, call) => (call.f !== 'read' && call.outcome === 'ok' ? Math.min(end, call.end) : end),
    Number.POSITIVE_INFINITY,
  );
  const early = calls.filter(({ start }) => start < replacedAt);
  const possible = new Set<string>();
  let unexplained: string | undefined;
  for (const call of early) {
    const value = seenBy(call);
    if (value === undefined || value === 'nil' || possible.has(value)) continue;
    const writes = early.filter((write) => write.start < call.end && newValueOf(write) === value);
    const haveFailed = writes.every(({ outcome }) => outcome === 'fail');
    // A write that may have happened explains the value, and to see just what a failed one carried is a dirty read.
    const isExplained = !haveFailed || writes.some(({ f }) => f === 'write');
    if (prefersNil && isExplained && !USUAL.includes(value)) continue;
    possible.add(value);
    if (haveFailed && call.outcome === 'ok') unexplained ??= value;
  }
  return { possible: [...possible], unexplained };
}

/** Returns what the call has found in the register, or may have. */
function seenBy({ f, outcome, argument, result }: Call): string | undefined {
  if (f === 'read') return outcome === 'ok' ? textOf(result) : undefined;
  return f === 'cas' && outcome !== 'fail' && isPair(argument) ? textOf(argument[0]) : undefined;
}

export function newValueOf(call: Call): string | undefined {
  if (call.f === 'write') return textOf(writtenBy(call));
  return call.f === 'cas' && isPair(call.argument) ? textOf(call.argument[1]) : undefined;
}
