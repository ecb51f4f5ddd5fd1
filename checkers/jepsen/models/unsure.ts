/**
 * Many workloads call their operations `read`, `write` or `add`. These are the signs that a history is of another one
 * than the model that was taken from those names. A finding of that model then says nothing about the system.
 */
import { placeOf, writtenBy } from '../model.ts';
import type { Call } from '../reading/calls.ts';
import type { Recording } from '../reading/read.ts';
import { elementsOf, isMap, isPair, isVector, shownValue, textOf, type Value } from '../reading/value.ts';
import type { ModelName } from '../settings.ts';

type Form = Pick<Recording, 'unit' | 'format'>;

/** Says why the operations may not be those of the model, or returns undefined if nothing speaks against it. */
export function whyUnsure(model: ModelName, calls: readonly Call[], form: Form): string | undefined {
  if (model === 'cas-register') return oddAnswer(calls, form) ?? oddRegister(calls, form);
  if (model === 'set' || model === 'set-full') return oddAnswer(calls, form) ?? oddElement(calls, form);
  if (model === 'queue') return oddElement(calls, form);
  if (model === 'mutex') return reentry(calls, form);
  // Maelstrom's counters have the same operations, and only their :final? tells them apart.
  if (model === 'counter' && form.format === 'log')
    return 'a log does not show whether reads may lag, as in pn-counter, which needs history.edn';
  return undefined;
}

/** A write or an add that is answered with another value has done more than store its own. */
function oddAnswer(calls: readonly Call[], { unit }: Form): string | undefined {
  const call = calls.find(
    ({ f, argument, result }) =>
      (f === 'write' || f === 'add') && result !== null && textOf(result) !== textOf(argument),
  );
  return (
    call &&
    `:${call.f} of ${shownValue(call.argument)} is answered with ${shownValue(call.result)} (${placeOf(call, unit)})`
  );
}

function oddRegister(calls: readonly Call[], { unit }: Form): string | undefined {
  const written = calls.flatMap((call) => {
    if (call.f === 'write') return [writtenBy(call)];
    return call.f === 'cas' && isPair(call.argument) ? [call.argument[1]] : [];
  });
  const texts = new Set(written.map(textOf));
  const shapes = new Set(written.map(shapeOf));
  // Some of Knossos' files repeat the value of a read in its invocation.
  const areLookups = calls.every(({ f, argument }) => f !== 'cas' && (f !== 'read' || argument !== null));
  for (const call of calls) {
    const { f, argument, result } = call;
    if (f !== 'read') continue;
    if (argument !== null && (areLookups || typeof argument === 'object'))
      return `a read has the argument ${shownValue(argument)} (${placeOf(call, unit)}), but a register read takes none`;
    if (result === null || texts.has(textOf(result)) || (typeof result !== 'object' && shapes.has(shapeOf(result))))
      continue;
    return `a read returns the ${shapeOf(result)} ${shownValue(result)} (${placeOf(call, unit)}), and no write has that value`;
  }
  return undefined;
}

/** Finds an element or a message of another shape than all that were put in. */
function oddElement(calls: readonly Call[], { unit }: Form): string | undefined {
  const puts = ({ f }: Call) => f === 'add' || f === 'enqueue';
  const shapes = new Set(calls.filter(puts).map(({ argument }) => shapeOf(argument)));
  for (const call of calls) {
    if (puts(call) || call.result === null) continue;
    const values = call.f === 'dequeue' ? [call.result] : (elementsOf(call.result) ?? []);
    const odd = values.find((value) => !shapes.has(shapeOf(value)));
    if (odd !== undefined)
      return `:${call.f} returns the ${shapeOf(odd)} ${shownValue(odd)} (${placeOf(call, unit)}), and nothing of that kind was put in`;
  }
  return undefined;
}

function reentry(calls: readonly Call[], { unit }: Form): string | undefined {
  const holders = new Set<string>();
  for (const call of calls) {
    const holder = `${call.client} ${call.key}`;
    if (call.f === 'release') holders.delete(holder);
    else if (call.outcome === 'ok' && holders.has(holder))
      return `a process acquires the lock that it holds (${placeOf(call, unit)}), as a reentrant lock or a semaphore allows`;
    else if (call.outcome === 'ok') holders.add(holder);
  }
  return undefined;
}

function shapeOf(value: Value): string {
  if (value === null) return 'value';
  if (typeof value === 'string') return value.startsWith('"') ? 'text' : /^[-+]?\d/.test(value) ? 'number' : 'name';
  if (typeof value !== 'object') return typeof value;
  return isVector(value) ? 'vector' : isMap(value) ? 'map' : 'set';
}
