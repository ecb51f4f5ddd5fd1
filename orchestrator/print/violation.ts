/** Describes a violation of linearizability as text. The drawing uses the same labels and moments. */
import { FINAL_READER, type Operation, type Violation } from '../../checkers/index.ts';

/** Longer values are shortened. A load script may write values of any length. */
const VALUE_LENGTH_MAX = 24;
const TICK_WIDTH = 3;

/**
 * Returns a label such as `read "b"`, `update "c", outcome unknown`, `delete found nothing`, `set "b" if "a", refused`.
 */
export function operationLabel(operation: Operation): string {
  const { outcome } = operation;
  if (outcome === 'absent') return `${operation.operation} found nothing`;
  if (outcome === 'refused') return `${requestLabel(operation)}, refused`;
  return outcome === 'unknown' ? `${requestLabel(operation)}, outcome unknown` : requestLabel(operation);
}

function requestLabel({ operation, value, expected }: Operation): string {
  const quoted = (text: string) => JSON.stringify(shortened(text));
  if (value === null) return operation;
  if (expected === undefined) return `${operation} ${quoted(value)}`;
  return `set ${quoted(value)} if ${expected === null ? 'absent' : quoted(expected)}`;
}

function shortened(value: string): string {
  const characters = [...value];
  if (characters.length <= VALUE_LENGTH_MAX) return value;
  const half = VALUE_LENGTH_MAX / 2;
  return `${characters.slice(0, half).join('')}…${characters.slice(1 - half).join('')}`;
}

/**
 * Returns the times at which an operation starts or ends, in ascending order. They may be a microsecond or a minute
 * apart, but only their order matters, so text and drawing space them evenly.
 */
export function eventTimes(window: readonly Operation[]): number[] {
  const times = window.flatMap(({ start, end }) => (end === null ? [start] : [start, end]));
  return [...new Set(times)].sort((a, b) => a - b);
}

/** Describes the entry's state before the operations. */
export function beforeText({ before }: Violation): string {
  return before === 'absent'
    ? 'Before these operations, the entry did not exist.'
    : 'Before these operations, the entry may have had any value.';
}

/**
 * The smallest window as a table with a line of time, for a terminal:
 *
 *     entry k: process 2 at node 1 read "a" after it had been replaced by "b" of process 1
 *         process  node  operation  from   to
 *         1        0     update "b"  0 ms  12 ms  ├──┤
 *       ✘ 2        1     read "a"   20 ms  21 ms        ├──┤
 */
export function describeViolation(violation: Violation): string {
  const { key, reason, window, impossible } = violation;
  const moments = eventTimes(window);
  const origin = moments[0] ?? 0;
  const at = (time: number | null) => (time === null ? 'never' : `${time - origin} ms`);
  const rows = window.map((operation) => [
    operation.process === FINAL_READER ? 'final' : `${operation.process}`,
    `${operation.node}`,
    operationLabel(operation),
    at(operation.start),
    at(operation.end),
  ]);
  const table = [['process', 'node', 'operation', 'from', 'to'], ...rows];
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  const lines = table.map((row, index) => {
    const mark = index === impossible + 1 ? '✘' : ' ';
    const cells = row.map((cell, column) =>
      column >= 3 ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!),
    );
    const operation = window[index - 1];
    return `  ${mark} ${cells.join('  ')}  ${operation === undefined ? '' : textBar(operation, moments)}`.trimEnd();
  });
  return [`entry ${key}: ${reason}`, ...lines, `    ${beforeText(violation)}`].join('\n');
}

function textBar({ start, end }: Operation, moments: readonly number[]): string {
  const from = moments.indexOf(start) * TICK_WIDTH;
  if (end === null) return `${' '.repeat(from)}├${'─'.repeat(moments.length * TICK_WIDTH - from)}→`;
  const to = moments.indexOf(end) * TICK_WIDTH;
  return `${' '.repeat(from)}${from === to ? '│' : `├${'─'.repeat(to - from - 1)}┤`}`;
}
