/** Maelstrom's `pn-counter` and `g-counter`: reads may lag, but each final one is a sum that the adds can have. */
import {
  type Answer,
  byKey,
  type Case,
  describeCaller,
  keyPrefix,
  type ModelInput,
  noteOn,
  summarizeCases,
} from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { initialSum, toInteger } from './counter.ts';

/** Each add of unknown outcome may double the sums. */
const SUMS_MAX = 100_000;

export function checkFinalSums({ calls, unit, settings, limits }: ModelInput): Answer {
  const deadline = performance.now() + limits.timeLimitMs;
  const cases: Case[] = [];
  let doubt: string | undefined;
  for (const [key, ofCounter] of byKey(calls)) {
    const reads = ofCounter.filter(({ f, isFinal, outcome }) => f === 'read' && isFinal && outcome === 'ok');
    const sums = possibleSums(
      ofCounter.filter(({ f }) => f === 'add'),
      initialSum(settings) ?? 0n,
      deadline,
    );
    if (reads.length === 0) doubt ??= `${keyPrefix(key)}no read with :final? was answered`;
    else if (sums === undefined) doubt ??= `${keyPrefix(key)}the adds of unknown outcome allow too many sums`;
    for (const read of reads) {
      const value = toInteger(read, read.result);
      if (sums === undefined || sums.has(value)) continue;
      const why =
        sums.size === 1 ? `the adds sum to ${[...sums][0]}` : 'no combination of the unknown adds has that sum';
      cases.push({
        calls: [read],
        describe: () => `${keyPrefix(key)}${describeCaller(read, unit)} read ${value}, but ${why}`,
      });
    }
  }
  const early = calls.filter(({ f, isFinal }) => f === 'read' && !isFinal).length;
  return {
    findings: summarizeCases('impossible-read', cases, 'final read is not possible', 'final reads are not possible'),
    doubt,
    notes: noteOn(early, 'read without :final? is left out', 'reads without :final? are left out'),
  };
}

/** Returns every sum that the adds can have, or undefined if there are too many to list in time. */
function possibleSums(adds: readonly Call[], initial: bigint, deadline: number): Set<bigint> | undefined {
  const amounts = (outcome: Call['outcome']) =>
    adds.filter((add) => add.outcome === outcome).map((add) => toInteger(add, add.argument));
  const sums = new Set([amounts('ok').reduce((sum, amount) => sum + amount, initial)]);
  for (const amount of amounts('info')) {
    for (const sum of [...sums]) sums.add(sum + amount);
    if (sums.size > SUMS_MAX || performance.now() > deadline) return undefined;
  }
  return sums;
}
