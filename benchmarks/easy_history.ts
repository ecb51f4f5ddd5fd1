/** Makes a history as Jepsen's usual test of a compare-and-set register records it, from a store that is correct. */
import { Prng } from '../basics/prng.ts';

const CLIENTS = 10;
const VALUES = 5;

interface Running {
  readonly f: 'read' | 'write' | 'cas';
  readonly key: number;
  readonly from: number;
  readonly to: number;
  /** The type and the value of its completion, once it has taken effect. */
  outcome?: readonly [type: string, value: string];
}

/** Returns the text of a `history.edn`. With as many operations for each key as in all, it has no keys. */
export function easyHistory(operations: number, operationsPerKey: number): string {
  const random = new Prng(1);
  const registers = new Map<number, number>();
  const running: (Running | undefined)[] = [];
  const lines: string[] = [];
  const record = (process: number, { f, key }: Running, type: string, value: string) => {
    const index = lines.length;
    const keyed = operationsPerKey < operations ? `[${key} ${value}]` : value;
    lines.push(
      `{:index ${index}, :time ${index * 250_017}, :type :${type}, :process ${process}, :f :${f}, :value ${keyed}}\n`,
    );
  };
  for (let begun = 0; lines.length < 2 * operations;) {
    const process = random.integer(0, CLIENTS);
    const operation = running[process];
    if (operation?.outcome !== undefined) {
      record(process, operation, ...operation.outcome);
      running[process] = undefined;
    } else if (operation !== undefined) operation.outcome = perform(operation, registers);
    else if (begun < operations) {
      const f = (['read', 'read', 'write', 'cas'] as const)[random.integer(0, 4)]!;
      const key = Math.floor(begun++ / operationsPerKey);
      const next = { f, key, from: random.integer(0, VALUES), to: random.integer(0, VALUES) };
      record(process, next, 'invoke', argumentOf(next));
      running[process] = next;
    }
  }
  return lines.join('');
}

function perform(operation: Running, registers: Map<number, number>): readonly [string, string] {
  const { f, key, from, to } = operation;
  if (f === 'read') return ['ok', String(registers.get(key) ?? 'nil')];
  if (f === 'cas' && registers.get(key) !== from) return ['fail', argumentOf(operation)];
  registers.set(key, to);
  return ['ok', argumentOf(operation)];
}

function argumentOf({ f, from, to }: Running): string {
  return f === 'read' ? 'nil' : f === 'write' ? String(to) : `[${from} ${to}]`;
}
