/** Makes the calls of a load, whether they arrive by HTTP or come from a workload inside the bridge. */
import { UNKNOWN_NODE } from '../../../model/shards.ts';
import type { DrivenNode } from './driven_node.ts';
import { BadCall, type MethodCall, Unsupported } from './methods.ts';
import { CallError, type Outcome } from './pool.ts';
import { SessionOrder } from './session_order.ts';
import type { Sharding } from './shards/sharding.ts';

const STATUSES: Readonly<Record<Outcome, number>> = { unsent: 503, rejected: 502, late: 504 };

export interface CallWishes {
  readonly timeoutMs: number;
  /** Whether the call goes over the connections of the node's reader. */
  readonly isReader: boolean;
  /** In a system with shards, whether the call goes to the leader of its shard. */
  readonly toLeader: boolean;
}

/** What a client learns of its call besides the answer. It is filled in as the call goes on, so a failed call has a part of it. */
export interface CallNotes {
  /** In a system with shards: the node that got the call. */
  node?: number;
  shard?: string;
  session?: readonly [session: number, turn: number];
  /** Whether the node that was asked said at the last poll that it leads. */
  leads?: boolean;
}

export class LoadCalls {
  readonly #sharding: Sharding | undefined;
  readonly #sessions = new SessionOrder();

  constructor(sharding: Sharding | undefined) {
    this.#sharding = sharding;
  }

  async make(asked: DrivenNode, call: MethodCall, wishes: CallWishes, notes: CallNotes): Promise<unknown> {
    const answer = await this.#inShard(asked, call, wishes, notes);
    if (call.name === 'transaction') notes.session = this.#sessions.next(call.connection!);
    notes.leads = asked.leads;
    return answer;
  }

  async #inShard(asked: DrivenNode, call: MethodCall, wishes: CallWishes, notes: CallNotes): Promise<unknown> {
    const perform = (node: DrivenNode) => node.call(call, wishes.timeoutMs, wishes.isReader);
    if (this.#sharding === undefined) return perform(asked);
    const { router } = this.#sharding;
    notes.node = UNKNOWN_NODE;
    const shards = [...new Set(router.shardsOf(call.keys))];
    if (shards.length === 1) notes.shard = shards[0]!;
    const { node, index } = await router.route(asked, call, shards, wishes);
    notes.node = index;
    return router.watch(node, () => perform(node));
  }
}

/** Returns the HTTP status that says what became of a failed call. */
export function statusOfCall(error: unknown): number {
  if (error instanceof CallError) return STATUSES[error.outcome];
  if (error instanceof BadCall) return 400;
  return error instanceof Unsupported ? 501 : 500;
}
