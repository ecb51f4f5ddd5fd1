/**
 * Operations as one line of text: `update b 11-14`, `read absent 5-6`, `delete ok 7-8`, `delete 7-?` (outcome unknown).
 * A compare-and-set is `swap a b 3-4`, or `refused a b 3-4`; it may expect `absent`.
 */
import type { Operation, OperationKind } from '../../types/findings.ts';

/** By process 0 at node 0 on the key `k`. */
export function operation(line: string): Operation {
  const words = line.split(' ');
  const kind = words[0] as OperationKind;
  const [start, end] = words.at(-1)!.split('-');
  const times = { start: Number(start), end: end === '?' ? null : Number(end) };
  const what = words.length === 3 ? words[1]! : null;
  const isUnknown = end === '?';
  if (words.length === 4)
    return {
      process: 0,
      operation: 'compare_and_set',
      key: 'k',
      value: words[2]!,
      expected: words[1] === 'absent' ? null : words[1]!,
      ...times,
      outcome: isUnknown ? 'unknown' : words[0] === 'refused' ? 'refused' : 'ok',
      node: 0,
    };
  const outcome = isUnknown ? 'unknown' : what === 'absent' ? 'absent' : 'ok';
  return {
    process: 0,
    operation: kind,
    key: 'k',
    value: kind === 'delete' || kind === 'clear' || outcome === 'absent' ? null : what,
    ...times,
    outcome,
    node: 0,
  };
}
