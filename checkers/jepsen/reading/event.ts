import type { Turn } from '../../types/transactions.ts';
import type { Value } from './value.ts';

export const EVENT_TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
export type EventType = (typeof EVENT_TYPES)[number];

/** One entry of a history: the invocation of an operation, or its completion. A field that the entry lacks is null. */
export interface Event {
  readonly line: number;
  readonly type: EventType;
  readonly process: Value;
  /** The name of the operation, such as `read`. */
  readonly f: string | null;
  readonly value: Value;
  readonly key: Value;
  readonly error: Value;
  readonly index: Value;
  /** In any unit. NaN if the entry has none. */
  readonly time: number;
  /** Maelstrom's `:final?`, on a read after the system has had time to settle. */
  readonly isFinal: boolean;
  /** Set in an exported run, on a write that needs its register to hold a value. */
  readonly ifPresent: boolean;
  /** Set in an exported run: the client behind the process, or `FINAL_READER`. */
  readonly runClient: number | null;
  /** Set in an exported run: the connection that carried a transaction, and its turn there. */
  readonly runSession: Turn | null;
}

export type TakeEvent = (event: Event) => void;

export function isEventType(name: string): name is EventType {
  return name === 'invoke' || name === 'ok' || name === 'fail' || name === 'info';
}
