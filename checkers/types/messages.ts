/** The results of the checkers of logs and queues. */
import type { Occurrences } from './findings.ts';

/** The cases of one kind of mistake. */
export interface MessageFindings {
  readonly count: number;
  /** A sentence for each of the first cases. */
  readonly examples: readonly string[];
  /** The clients' appends behind the cases. For a message that was never sent, it is the take. */
  readonly occurrences?: Occurrences;
}

export interface MessageCounts {
  /** The appends and takes that were checked, and the messages in the copies of logs. */
  readonly operations: number;
  readonly acknowledged: number;
  /** The number of logs or queues. */
  readonly names: number;
  /** The number of different messages that were taken, or that a copy of their log holds. */
  readonly delivered: number;
  /** Messages that came more often than they were sent, where `at-least-once` allows that. */
  readonly repeated: number;
  /** Acknowledged messages that nobody got, and that takes with an unknown outcome may have removed. */
  readonly excused: number;
  /** Whether the order was judged. */
  readonly isOrdered: boolean;
  /**
   * Every acknowledged message that nobody got. It is set if some are lost and others are `excused`. `lost` then says
   * how many are certainly lost, but not which. Absent in the records of older versions.
   */
  readonly missing?: MessageFindings;
  readonly seconds: number;
}

export const MESSAGE_MISTAKES = ['lost', 'duplicated', 'neverSent', 'reordered', 'disagreeing'] as const;
export type MessageMistake = (typeof MESSAGE_MISTAKES)[number];

/** `disagreeing` counts logs, and the other mistakes count messages. */
export interface MessagesResult extends MessageCounts, Readonly<Record<MessageMistake, MessageFindings>> {
  readonly valid: boolean | 'unknown';
  /** Why the result is `unknown`; otherwise null. */
  readonly reason: string | null;
}

/** The result of one checker of messages, which has only the mistakes that this checker looks for. */
export interface MessagesRecord extends MessageCounts, Readonly<Partial<Record<MessageMistake, MessageFindings>>> {
  /** Why finding no mistake proves nothing; otherwise null. */
  readonly reason: string | null;
}
