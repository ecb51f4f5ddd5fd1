/** Maelstrom's `pn-counter` and `g-counter`: reads may lag, but each final one is a sum that the adds can have. */
import { type Answer, byKey, byWhom, type Case, findingOf, type ModelInput, noteOn, ofKey } from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { integerOf } from './counter.ts';

/** Each add of unknown outcome may double the sums. */
const SUMS_MAX = 100_000;

export function checkFinalSums({ calls, unit }: ModelInput): Answer {
  const cases: Case[] = [];
  let doubt: string | undefined;
  for (const [key, ofCounter] of byKey(calls)) {
    const reads = ofCounter.filter(({ f, isFinal, outcome }) => f === 'read' && isFinal && outcome === 'ok');
    const sums = possibleSums(ofCounter.filter(({ f }) => f === 'add'));
    if (reads.length === 0) doubt ??= `${ofKey(key)}no read with :final? was answered`;
    else if (sums === undefined) doubt ??= `${ofKey(key)}the adds of unknown outcome allow too many sums`;
    for (const read of reads) {
      const value = integerOf(read, read.result);
      if (sums === undefined || sums.has(value)) continue;
      const why = sums.size === 1 ? `the adds make ${[...sums][0]}` : 'no choice of the unknown adds makes that';
      cases.push({ calls: [read], describe: () => `${ofKey(key)}${byWhom(read, unit)} read ${value}, but ${why}` });
    }
  }
  const early = calls.filter(({ f, isFinal }) => f === 'read' && !isFinal).length;
  return {
    findings: findingOf('impossible-read', cases, 'final read is not possible', 'final reads are not possible'),
    doubt,
    notes: noteOn(early, 'read without :final? is left out', 'reads without :final? are left out'),
  };
}

/** Undefined if there are too many. */
function possibleSums(adds: readonly Call[]): Set<bigint> | undefined {
  const amounts = (outcome: Call['outcome']) =>
    adds.filter((add) => add.outcome === outcome).map((add) => integerOf(add, add.argument));
  const sums = new Set([amounts('ok').reduce((sum, amount) => sum + amount, 0n)]);
  for (const amount of amounts('info')) {
    for (const sum of [...sums]) sums.add(sum + amount);
    if (sums.size > SUMS_MAX) return undefined;
  }
  return sums;
}
