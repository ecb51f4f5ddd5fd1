/** The faults of `--strategy random`: kills and partitions of any node, at random times. The benchmark compares with it. */
import type { Prng } from '../../../basics/prng.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import { type Fault, TAIL_MS } from '../design.ts';
import type { FaultChoice } from '../space.ts';
import { between } from './settings.ts';

const KINDS: readonly FaultKind[] = ['kill', 'partition'];

/** It plans 40 faults a minute, about as many as strike in the guided search. */
export function drawRandomFaults(allowed: readonly FaultChoice[], durationMs: number, random: Prng): Fault[] {
  const kinds = KINDS.filter((kind) => allowed.some((each) => each.kind === kind));
  const faults: Fault[] = [];
  for (let atMs = 1000; kinds.length > 0 && atMs < durationMs - TAIL_MS - 200; atMs += between(random, 200, 2800)) {
    const kind = random.pick(kinds);
    const lastsMs = Math.min(between(random, 100, 3000), durationMs - TAIL_MS - atMs);
    faults.push({ name: `${kind}-${faults.length + 1}`, kind, target: 'any', settings: {}, lastsMs, atMs });
  }
  return faults;
}
