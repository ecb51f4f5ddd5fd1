/** The final reads of queues: takes until every node that serves them says that they are empty. */
import { setTimeout as delay } from 'node:timers/promises';
import { counted } from '../../../basics/counted.ts';
import { groupBy } from '../../../basics/group_by.ts';
import type { Operation } from '../../../checkers/index.ts';
import { checkQueue, eachOperation } from '../../../checkers/index.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import { attempt, forEachFew, type MessageNodes, nodesAtBridge, POLL_MS } from './message_nodes.ts';
import { EQUAL_WITHIN_MS } from './replicas/terms.ts';
import { Waited } from './waited.ts';

/** The share of the wait that messages get which a take with an unknown outcome may have removed. */
const EXCUSED_WAIT_SHARE = 0.1;
/** A queue that gives more than so many messages for each operation of the load never gets empty. */
const TAKES_PER_OPERATION_MAX = 3;

type Input = Pick<FinalReaderInput, 'history' | 'claims' | 'terms' | 'signal'>;

export function drainQueues(input: FinalReaderInput): Promise<FinalReads> {
  return drainQueuesAt(nodesAtBridge(input), input);
}

/** A queue that could not be emptied does not end with a take that finds nothing, so none of its messages counts as lost. */
export async function drainQueuesAt(nodes: MessageNodes, input: Input, pollMs = POLL_MS): Promise<FinalReads> {
  const byName = groupBy(eachOperation(input.history), ({ key }) => key!);
  const drains = [...byName].map(([name, operations]) => new Drain(name, operations, nodes, input));
  for (let open = drains; ; ) {
    await forEachFew(open, (drain) => drain.takeAll());
    open = open.filter((drain) => !drain.isOver());
    if (open.length === 0) break;
    await delay(pollMs, undefined, { signal: input.signal });
  }
  const operations = drains.flatMap(({ takes, empty }) => takes.concat(empty ?? []));
  const taken = operations.filter(({ outcome }) => outcome === 'ok').length;
  const problem = drains.find((drain) => drain.problem !== undefined)?.problem;
  const text = `the drain after the load took ${counted(taken, 'message')}`;
  return { operations, text: problem === undefined ? text : `${text}, and did not end (${problem})` };
}

class Drain {
  /** Without those that found nothing. */
  readonly takes: Operation[] = [];
  /** The last take, if every node had nothing in the last round. */
  empty: Operation | undefined;
  /** Why the last round did not find the queue empty. */
  problem: string | undefined;
  readonly #name: string;
  readonly #ofLoad: readonly Operation[];
  readonly #nodes: MessageNodes;
  readonly #input: Input;
  #takesLeft: number;
  /** For the next message. */
  readonly #waited = new Waited();
  /** The same, but only since a node last failed: a queue that has just recovered may not give its messages yet. */
  readonly #answered = new Waited();

  constructor(name: string, ofLoad: readonly Operation[], nodes: MessageNodes, input: Input) {
    this.#name = name;
    this.#ofLoad = ofLoad;
    this.#nodes = nodes;
    this.#input = input;
    this.#takesLeft = TAKES_PER_OPERATION_MAX * ofLoad.length;
  }

  /** One round: takes at each node until it has nothing, or fails. */
  async takeAll(): Promise<void> {
    this.#waited.look();
    this.#answered.look();
    this.problem = undefined;
    let empty: Operation | undefined;
    for (const node of await this.#nodes.serving()) {
      const end = await this.#takeAllAt(node);
      if (typeof end === 'string') this.problem = end;
      else empty = end;
    }
    this.empty = this.problem === undefined ? empty : undefined;
    if (this.problem !== undefined) this.#answered.change();
  }

  /** A queue may hold a message back for a while, such as one that it gave to a client whose connection broke. */
  isOver(): boolean {
    const { claims, terms } = this.#input;
    const stuckAfterMs = Math.max(terms.stuckAfterMs, EQUAL_WITHIN_MS);
    const stillMs = Math.min(this.#waited.stillMs, this.#answered.stillMs);
    if (this.#takesLeft === 0 || stillMs >= stuckAfterMs) return true;
    if (this.problem !== undefined) return this.#waited.stillMs >= stuckAfterMs;
    const { lost, excused } = checkQueue([...this.#ofLoad, ...this.takes], {
      ...claims,
      ordered: false,
      isDrained: true,
    });
    if (lost.count > 0) return false;
    return excused === 0 || stillMs >= EXCUSED_WAIT_SHARE * stuckAfterMs;
  }

  /** @returns the take that found nothing, or why there is none */
  async #takeAllAt(node: number): Promise<Operation | string> {
    const asked = { operation: 'take', key: this.#name, value: null, node } as const;
    for (; this.#takesLeft > 0; this.#takesLeft--) {
      const { line, problem } = await attempt(asked, () => this.#nodes.take(node, this.#name));
      this.#input.signal.throwIfAborted();
      if (line?.outcome === 'absent') return line;
      if (line !== undefined) this.takes.push(line);
      if (problem !== undefined) return problem;
      this.#waited.change();
    }
    return `node ${node} gives far more messages than were sent`;
  }
}
