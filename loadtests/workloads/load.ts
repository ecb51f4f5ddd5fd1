/** What the clients of a ready-made workload do. k6 runs this through `main.ts`, and the bridge runs it in a trial. */
import { LOAD_DEFAULTS, type LoadInput, readLoadInput } from '../lib/environment.ts';
import type { Steps } from '../lib/steps.ts';
import { leadersOf } from './leader_route.ts';
import { workloadNamed } from './list.ts';
import { type Choice, choicesOf, choose, ownMix, ownReadShare } from './mix.ts';
import { Reader } from './reader.ts';
import { readerChoices, readerRate } from './reader_plan.ts';
import { type Host, WorkloadUser } from './user.ts';
import type { Workload } from './workload.ts';

export type { ClientMetrics, LoadListener, Runtime } from '../lib/client.ts';
export type { Steps } from '../lib/steps.ts';
export { type Bridge, type CallLimits, type CallReply, errorOfCall, NOT_SENT } from './bridge.ts';
export type { Host };

/** What the set-up hands to the clients. Each gets a copy of its own. */
export interface Start {
  /** The nodes that lead before the load; null if clients send to any node. */
  readonly leaders: readonly number[] | null;
  readonly choices: readonly Choice[];
  readonly shared: unknown;
}

export class WorkloadLoad {
  readonly input: LoadInput & { readonly keys: number };
  /** The rate of each node's reader; 0 if there are none. */
  readonly readsPerSecond: number;
  readonly #workload: Workload;

  /** @param environment has `GAMEDAY_LOAD`, which names the workload */
  constructor(environment: Readonly<Record<string, string>>) {
    const { workload: name } = readLoadInput(environment);
    const workload = workloadNamed(name);
    if (workload === undefined) throw new Error(`GAMEDAY_LOAD: workload = ${name}: there is no such workload`);
    const given = readLoadInput(environment, { ...LOAD_DEFAULTS, readShare: ownReadShare(workload) });
    this.input = { ...given, keys: given.keys ?? workload.keys ?? 0 };
    this.readsPerSecond = readerRate(workload, given, given.targets.length);
    this.#workload = workload;
  }

  *setUp(host: Host): Steps<Start> {
    const { input } = this;
    // The question makes the bridge poll all nodes for some seconds.
    const found = input.sendTo === 'any' ? [] : leadersOf(host.bridge.roles());
    const { sendTo = found.length > 0 ? 'leader' : 'any', mix = ownMix(this.#workload, input.readShare) } = input;
    const leaders = sendTo === 'leader' ? found : null;
    const choices = choicesOf(this.#workload, mix, host.bridge.methods());
    const first = new WorkloadUser(input, 0, leaders, host);
    first.begin();
    return { leaders, choices, shared: yield* this.#workload.setUp(first, choices) };
  }

  /** Makes the client with that number, from 1. The result runs one of its iterations. */
  client(number: number, { leaders, choices, shared }: Start, host: Host): () => Steps {
    const store = new WorkloadUser(this.input, number, leaders, host);
    return () =>
      store.stepsOfIteration(() => this.#workload.operate(store, shared, choose(choices, store.random.float())));
  }

  /** The whole life of one node's reader. It lasts even without reads, because a counted load counts finished iterations. */
  reader(node: number, { leaders, choices, shared }: Start, host: Host): Steps {
    const store = new Reader(this.input, node, leaders, host);
    const reads = readerChoices(this.#workload, choices);
    const read = () => this.#workload.operate(store, shared, choose(reads, store.random.float()));
    return store.readUntilEnd(this.readsPerSecond, reads.length > 0 ? read : undefined);
  }
}
