/** The words for what the checkers of logs and queues find. */
import { counted, grouped } from '../../basics/counted.ts';
import { processName } from '../history/final_reads.ts';
import type { MessageMistake } from '../types/messages.ts';
import type { Late } from './sent.ts';

const QUOTED_MAX = 100;

/** Quotes a message or a name, and shortens it, because a damaged message may have any length. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text);
}

export function times(count: number): string {
  return ['never', 'once', 'twice'][count] ?? `${grouped(count)} times`;
}

/** Returns a clause such as `"a" was acknowledged before "b" was sent`. */
export function sentBeforeText({ late, early }: Late): string {
  const { process } = late.append;
  const [first, second] = [quoted(late.message), quoted(early.message)];
  if (process !== early.append.process) return `${first} was acknowledged before ${second} was sent`;
  return `${processName(process)} sent ${second} after ${first} was acknowledged`;
}

/** Returns a clause such as `3 messages are duplicated`. */
export function mistakeText(mistake: MessageMistake, count: number): string {
  const messagesAre = counted(count, 'message is', 'messages are');
  return {
    lost: `${counted(count, 'acknowledged message is', 'acknowledged messages are')} lost`,
    duplicated: `${messagesAre} duplicated`,
    neverSent: `${counted(count, 'message was', 'messages were')} never sent`,
    reordered: `${messagesAre} out of order`,
    disagreeing: `the nodes disagree on ${counted(count, 'log')}`,
  }[mistake];
}

/** Returns a clause such as `at least 5 of them are lost, and takes with an unknown outcome may have removed 26`. */
export function certainText(lost: number, excused: number): string {
  const removed = `takes with an unknown outcome may have removed ${grouped(excused)}`;
  return `at least ${grouped(lost)} of them ${lost === 1 ? 'is' : 'are'} lost, and ${removed}`;
}

/**
 * Returns a clause about the messages that takes of unknown outcome may have removed. It is empty if there are none.
 */
export function excusedText(excused: number): string {
  return excused === 0 ? '' : `${counted(excused, 'missing message')} may have gone to takes with an unknown outcome`;
}
