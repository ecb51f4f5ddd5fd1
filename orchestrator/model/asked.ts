/** What the nodes that a fault struck were asked while it lasted, and what they answered. */

import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { nodeLabel } from './members.ts';

/** Requests by what became of them. Each attempt of an operation counts. */
export interface Answers {
  readonly answered: number;
  /** The answer was an error, or the connection broke. */
  readonly failed: number;
  /** There was no answer in time. */
  readonly unanswered: number;
  /** There was no connection to send them on. */
  readonly unsent: number;
}

export interface AskedNode {
  readonly node: number;
  readonly reads: Answers;
  readonly writes: Answers;
  /** The failed requests of a script, which does not record whether they were reads. Absent if there were none. */
  readonly requests?: Answers;
  /** Present if the system's claim could be broken by a read at this node during the fault. */
  readonly reading?: {
    /** For how long it could. */
    readonly neededMs: number;
    /** The part of that time in which the node held a read, or had got one within the last second. */
    readonly coveredMs: number;
  };
}

const KINDS = { reads: 'read', writes: 'write', requests: 'request' } as const;
const FAILURES = { failed: 'failed', unanswered: 'got no answer', unsent: 'found no connection' } as const;
/** More nodes than this are summed up. */
const NAMED_MAX = 3;

/**
 * Returns a clause for each node, or one for all if they are many: `node 2 answered 30 reads and no write; 4 writes got no
 * answer`. A node may occur several times, as for a fault that repeats.
 */
export function askedClauses(asked: readonly AskedNode[], labels?: readonly string[]): string[] {
  const nodes = [...new Set(asked.map(({ node }) => node))].sort((a, b) => a - b);
  if (nodes.length > NAMED_MAX) return [clause(`${nodes.length} nodes`, asked, 'were')];
  const of = (node: number) => asked.filter((each) => each.node === node);
  return nodes.map((node) => clause(nodeLabel(node, labels), of(node), 'was'));
}

function clause(subject: string, asked: readonly AskedNode[], be: string): string {
  const total = (kind: keyof typeof KINDS, outcome: keyof Answers) =>
    asked.reduce((sum, each) => sum + (each[kind]?.[outcome] ?? 0), 0);
  const failures = (Object.keys(FAILURES) as (keyof typeof FAILURES)[]).flatMap((outcome) => {
    const kinds = (Object.keys(KINDS) as (keyof typeof KINDS)[]).filter((kind) => total(kind, outcome) > 0);
    const counts = kinds.map((kind) => counted(total(kind, outcome), KINDS[kind]));
    return counts.length === 0 ? [] : [`${listText(counts)} ${FAILURES[outcome]}`];
  });
  const [reads, writes] = [total('reads', 'answered'), total('writes', 'answered')];
  if (reads + writes + failures.length === 0) return `${subject} ${be} sent no requests`;
  const some = (count: number, noun: string) => (count === 0 ? `no ${noun}` : counted(count, noun));
  const answered = reads + writes === 0 ? 'nothing' : `${some(reads, 'read')} and ${some(writes, 'write')}`;
  return `${subject} answered ${answered}${failures.length === 0 ? '' : ` (${failures.join(', ')})`}`;
}
