/** Finds the keys of `jepsen.independent`, which makes each value a pair of a key and the value proper. */
import type { Call } from './calls.ts';
import { isPair, isVector, textOf, type Value } from './value.ts';

/** If every operation has such a pair, moves its key to `key`. */
export function separateKeys(calls: readonly Call[]): void {
  // Only a key can stand beside the two values of a compare-and-set. Then a read may be invoked without its key.
  const isCertain = calls.some(
    ({ f, argument }) => f === 'cas' && isPair(argument) && !isVector(argument[0]) && isPair(argument[1]),
  );
  if (!calls.every((call) => hasKey(call, isCertain))) return;
  for (const call of calls) {
    const pair = call.argument ?? call.result;
    if (!isPair(pair)) continue;
    call.key = textOf(pair[0]);
    call.argument = valueIn(call.argument);
    call.result = valueIn(call.result);
  }
}

function hasKey({ f, key, argument, result }: Call, isCertain: boolean): boolean {
  if (key !== '') return false;
  if (argument === null) return isCertain && f === 'read' && (result === null || isPair(result));
  if (!isPair(argument)) return false;
  if (f === 'cas' && !isPair(argument[1])) return false;
  // A transaction of two steps is a pair, too.
  if ((f === 'txn' || f === null) && isVector(argument[0])) return false;
  return result === null || (isPair(result) && textOf(result[0]) === textOf(argument[0]));
}

function valueIn(pair: Value): Value {
  return isPair(pair) ? pair[1] : null;
}
