/** Finds the keys of `jepsen.independent`, which makes each value a pair of a key and the value proper. */
import type { Call } from './calls.ts';
import { SyntaxProblem } from './edn.ts';
import { elementsOf, isPair, isVector, shownValue, textOf, type Value } from './value.ts';

export interface KeysGuess {
  readonly keys: 'independent' | 'none';
  /** False if the pairs may be meant the other way. */
  readonly isCertain: boolean;
}

export function guessKeys(calls: readonly Call[]): KeysGuess {
  if (!calls.every(mayHaveKey) || !calls.some(({ argument }) => argument !== null))
    return { keys: 'none', isCertain: true };
  // Only a key can stand beside the two values of a compare-and-set. Then a read may be invoked without its key.
  const hasKeyedCas = calls.some(({ f, argument }) => f === 'cas' && isPair(argument) && !isVector(argument[0]));
  if (!calls.every((call) => hasKey(call, hasKeyedCas))) return { keys: 'none', isCertain: false };
  const asksForKey = ({ argument }: Call) => isPair(argument) && argument[0] !== null && argument[1] === null;
  return { keys: 'independent', isCertain: hasKeyedCas || calls.some(asksForKey) };
}

/**
 * Moves the key of each call to `key`, and returns the calls without the reads that name none.
 * @throws SyntaxProblem for another call without a key
 */
export function separateKeys(calls: readonly Call[]): Call[] {
  return calls.filter((call) => {
    const { f, argument, result } = call;
    const pair = argument ?? result;
    if (pair === null && f === 'read') return false;
    if (!isPair(pair) || !keepsKey(call)) {
      const shown = isPair(pair)
        ? `${shownValue(pair)} is answered with ${shownValue(result)}`
        : `the value is ${shownValue(pair)}`;
      throw new SyntaxProblem(`${shown}, and independent keys need [key value] with one key`, call.line);
    }
    call.key = textOf(pair[0]);
    call.argument = valueIn(argument);
    call.result = valueIn(result);
    return true;
  });
}

function mayHaveKey({ f, key, argument, result }: Call): boolean {
  if (key !== '') return false;
  if (argument === null) return result === null || isPair(result);
  if (!isPair(argument) || (!isPair(result) && elementsOf(result) !== undefined)) return false;
  if (f === 'cas') return isPair(argument[1]);
  // A transaction of two steps is a pair, too.
  return !((f === 'txn' || f === null) && isVector(argument[0])) && !(isStep(argument[0]) && isStep(argument[1]));
}

function isStep(value: Value): boolean {
  return isVector(value) && value.length === 3 && typeof value[0] === 'string';
}

function hasKey(call: Call, mayReadWithout: boolean): boolean {
  return call.argument === null ? mayReadWithout && call.f === 'read' : keepsKey(call);
}

function keepsKey({ argument, result }: Call): boolean {
  if (result === null || !isPair(argument)) return true;
  return isPair(result) && (result[0] === argument[0] || textOf(result[0]) === textOf(argument[0]));
}

function valueIn(pair: Value): Value {
  return isPair(pair) ? pair[1] : null;
}
