/** The final reads of queues. They take messages until every node that serves a queue says that it is empty. */
import { setTimeout as delay } from 'node:timers/promises';
import { counted } from '../../basics/counted.ts';
import { checkQueue, eachOperation, nodeName, type Operation } from '../../checkers/index.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import { attempt, forEachFew, type MessageNodes, nodesAtBridge, POLL_MS } from './message_nodes.ts';
import { EQUAL_WITHIN_MS } from './replicas/terms.ts';
import { WaitTimer } from './wait_timer.ts';

/** If takes of unknown outcome can explain all missing messages, the drain waits only this share of the usual time. */
const EXCUSED_WAIT_SHARE = 0.1;
/** A queue that gives more than this many messages for each operation of the load is taken to be endless. */
const TAKES_PER_OPERATION_MAX = 3;

type Input = Pick<FinalReaderInput, 'history' | 'claims' | 'terms' | 'signal' | 'names'>;

export function drainQueues(input: FinalReaderInput): Promise<FinalReads> {
  return drainQueuesAt(nodesAtBridge(input), input);
}

/**
 * Drains the queues. The takes of a queue that could not be emptied do not end with one that finds nothing, so none of
 * its messages counts as lost.
 */
export async function drainQueuesAt(nodes: MessageNodes, input: Input, pollMs = POLL_MS): Promise<FinalReads> {
  const byName = Map.groupBy(eachOperation(input.history), ({ key }) => key!);
  const drains = [...byName]
    .filter(([name]) => input.names?.has(name) ?? true)
    .map(([name, operations]) => new Drain(name, operations, nodes, input));
  for (let open = drains; ;) {
    await forEachFew(open, (drain) => drain.takeAll());
    open = open.filter((drain) => !drain.isOver());
    if (open.length === 0) break;
    await delay(pollMs, undefined, { signal: input.signal });
  }
  const operations = drains.flatMap(({ takes, empty }) => takes.concat(empty ?? []));
  const taken = operations.filter(({ outcome }) => outcome === 'ok').length;
  const problem = drains.find((drain) => drain.problem !== undefined)?.problem;
  const text = `draining the queues after the load returned ${counted(taken, 'message')}`;
  return { operations, text: problem === undefined ? text : `${text}, and did not finish (${problem})` };
}

class Drain {
  /** The takes of the drain, without those that found nothing. */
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
  /** The time since the last message came. */
  readonly #waited = new WaitTimer();
  /** The time since a node last failed. A queue that has just recovered may not deliver its messages yet. */
  readonly #answered = new WaitTimer();

  constructor(name: string, ofLoad: readonly Operation[], nodes: MessageNodes, input: Input) {
    this.#name = name;
    this.#ofLoad = ofLoad;
    this.#nodes = nodes;
    this.#input = input;
    this.#takesLeft = TAKES_PER_OPERATION_MAX * ofLoad.length;
  }

  /** Takes messages at each node until the node has none or fails. */
  async takeAll(): Promise<void> {
    this.#waited.poll();
    this.#answered.poll();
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

  /**
   * Whether the drain may end. It waits, because a queue may hold a message back, such as one that it gave to a client
   * whose connection broke.
   */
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

  /** Empties the queue at one node. Returns the take that found nothing, or the reason why there is none. */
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
    return `${nodeName(node)} returns far more messages than were sent`;
  }
}
