/** Collects what the checkers of logs and queues find, and turns it into a result. */
import type { Claims } from '../../api/claims.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import type { Mark, Operation } from '../types/findings.ts';
import {
  MESSAGE_MISTAKES,
  type MessageFindings,
  type MessageMistake,
  type MessagesRecord,
  type MessagesResult,
} from '../types/messages.ts';

const DESCRIBED_MAX = 20;

const MARKS: Readonly<Record<MessageMistake, string>> = {
  lost: 'lost message',
  duplicated: 'duplicated message',
  neverSent: 'message that was never sent',
  reordered: 'message out of order',
  disagreeing: 'message on which logs differ',
};

export type MessageClaims = Pick<Claims, 'delivery' | 'ordered' | 'convergesWithinSeconds'>;

interface Case {
  /** The operations that date the case: appends, or the takes of a message that was never sent. */
  readonly operations: readonly Operation[];
  describe(): string;
}

/** An acknowledged message that never left its queue. */
export interface Missing extends Case {
  /** False if its queue had a take with an unknown outcome, which may have removed this very message. */
  readonly isCertain: boolean;
}

export class Inspection {
  readonly isOrdered: boolean;
  readonly allowsRepeats: boolean;
  readonly mustAgree: boolean;
  readonly counts = { operations: 0, acknowledged: 0, names: 0, delivered: 0, repeated: 0, excused: 0 };
  readonly cases: Readonly<Record<MessageMistake, Case[]>> = {
    lost: [],
    duplicated: [],
    neverSent: [],
    reordered: [],
    disagreeing: [],
  };
  /** The messages that drained queues never gave, whether lost or excused. */
  readonly missing: Missing[] = [];
  /** Why finding nothing does not show that nothing is wrong. */
  doubt: string | null = null;
  readonly #begin = performance.now();

  constructor({ delivery = 'exactly-once', ordered = true, convergesWithinSeconds }: MessageClaims) {
    this.isOrdered = ordered;
    this.allowsRepeats = delivery === 'at-least-once';
    this.mustAgree = convergesWithinSeconds !== 'never';
  }

  /** Notes a message that came more often than it was sent. */
  repeat(repeated: Case): void {
    if (this.allowsRepeats) this.counts.repeated += 1;
    else this.cases.duplicated.push(repeated);
  }

  /** Marks the operations of all cases of these mistakes. */
  mark(mistakes: readonly MessageMistake[], mark: Mark): void {
    for (const mistake of mistakes) {
      if (mistake === 'lost') this.#markLoss(mark);
      else
        for (const each of this.cases[mistake])
          for (const operation of ofClients(each)) mark(MARKS[mistake], operation, each.describe);
    }
  }

  /** Whether messages are lost, but fewer than are missing, so that nothing shows which. */
  get isLossOpen(): boolean {
    return this.cases.lost.length > 0 && this.counts.excused > 0;
  }

  result(): MessagesResult {
    const record = this.record(MESSAGE_MISTAKES) as Required<MessagesRecord>;
    return { valid: record.reason === null ? !this.has(MESSAGE_MISTAKES) : 'unknown', ...record };
  }

  /** Returns the part of the result that concerns these mistakes. */
  record(mistakes: readonly MessageMistake[]): MessagesRecord {
    return {
      reason: this.has(mistakes) ? null : this.doubt,
      ...this.counts,
      isOrdered: this.isOrdered,
      ...Object.fromEntries(mistakes.map((mistake) => [mistake, findingsOf(this.cases[mistake])])),
      ...(mistakes.includes('lost') && this.isLossOpen && { missing: findingsOf(this.missing) }),
      seconds: (performance.now() - this.#begin) / 1000,
    };
  }

  has(mistakes: readonly MessageMistake[]): boolean {
    return mistakes.some((mistake) => this.cases[mistake].length > 0);
  }

  /** Marks every missing message if any is lost. Each append says in `isCertain` whether it is known to be one. */
  #markLoss(mark: Mark): void {
    const cases: readonly (Case & Partial<Missing>)[] = this.isLossOpen ? this.missing : this.cases.lost;
    for (const each of cases) {
      const { isCertain = true, describe } = each;
      const appends = ofClients(each).map((append) => ({ ...append, isCertain }));
      for (const append of appends) mark(isCertain ? MARKS.lost : 'missing message', append, describe);
    }
  }
}

function findingsOf(cases: readonly Case[]): MessageFindings {
  const examples = cases.slice(0, DESCRIBED_MAX).map((each) => each.describe());
  const occurrences = occurrencesOf(cases.flatMap(ofClients));
  return { count: cases.length, examples, ...(occurrences && { occurrences }) };
}

function ofClients({ operations }: Case): Operation[] {
  return operations.filter(({ process }) => process !== FINAL_READER);
}
