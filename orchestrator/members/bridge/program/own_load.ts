/**
 * Runs a ready-made workload inside the bridge, for a trial. The clients are those that k6 runs, and write the same history. Without
 * k6, and an HTTP request for each operation, a trial costs much less CPU time.
 */
import { appendFileSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { messageOf } from '../../../../basics/message_of.ts';
import { mask } from '../../../../basics/secrets/mask.ts';
import { openModel } from '../../../../loadtests/profiles.ts';
import {
  type Bridge,
  type CallLimits,
  type CallReply,
  type ClientMetrics,
  errorOfCall,
  type Host,
  type LoadListener,
  NOT_SENT,
  type Start,
  type Steps,
  WorkloadLoad,
} from '../../../../loadtests/workloads/load.ts';
import type { LoadNews } from '../../../model/bridge.ts';
import type { DrivenNode } from './driven_node.ts';
import { type CallNotes, LoadCalls, statusOfCall } from './load_calls.ts';
import { MethodCall } from './methods.ts';
import type { Sharding } from './shards/sharding.ts';

/** A client that never has to wait would otherwise keep the bridge from answering. */
const BUSY_MS_MAX = 10;
const ASK_ROLES_MS = 1000;
/** A fault that waits for a write sees it this much later at most. */
const WRITE_MS = 100;

export class OwnLoad {
  readonly #nodes: readonly DrivenNode[];
  readonly #sharding: Sharding | undefined;
  readonly #calls: LoadCalls;
  readonly #history: number;
  readonly #counts = { iterations_begun: 0, iterations_ended: 0, operations_succeeded: 0, history_lines: 0 };
  readonly #ended = Promise.withResolvers<void>();
  #unwritten = '';
  #isOver = false;
  #hasRun = false;
  #startMs = 0;
  #iterations = 0;

  constructor(nodes: readonly DrivenNode[], sharding: Sharding | undefined, historyFile: string) {
    this.#nodes = nodes;
    this.#sharding = sharding;
    this.#calls = new LoadCalls(sharding);
    mkdirSync(dirname(historyFile), { recursive: true });
    this.#history = openSync(historyFile, 'a');
  }

  /** @param input the value of `GAMEDAY_LOAD` */
  async run(input: string, tell: (news: LoadNews) => unknown): Promise<void> {
    if (this.#hasRun) throw new Error('the bridge has run its load already');
    this.#hasRun = true;
    const load = new WorkloadLoad({ GAMEDAY_LOAD: input });
    // The clients take the roles from the last poll, and a node is polled only while somebody asks.
    const askRoles = () => load.input.sendTo === 'any' || Promise.all(this.#nodes.map((node) => node.role()));
    using _asking = setInterval(askRoles, ASK_ROLES_MS);
    using _writing = setInterval(() => this.#write(), WRITE_MS);
    try {
      await askRoles();
      const start = (await this.#drive(load.setUp(this.#host(load))))!;
      this.#startMs = Date.now();
      tell({ beganAt: this.#startMs });
      const { clients } = load.input;
      const readers = load.readsPerSecond === 0 ? [] : [...this.#nodes.keys()];
      const all = Promise.all([
        ...readers.map((node) => this.#drive(load.reader(node, structuredClone(start), this.#host(load)))),
        clients === undefined ? this.#atRate(load, start) : this.#inLoop(load, start, clients),
      ]);
      await Promise.race([all, this.#ended.promise]);
    } finally {
      this.end();
    }
    this.#write();
    tell({ counts: this.#counts });
  }

  /** If a write fails, the checkers notice that the history has fewer lines than were counted. */
  #write(): void {
    const lines = this.#unwritten;
    this.#unwritten = '';
    if (lines !== '') appendFileSync(this.#history, lines);
  }

  /** Ends the load at once. As in k6, the operations under way are dropped, and the history has announced their writes. */
  end(): void {
    this.#isOver = true;
    this.#ended.resolve();
  }

  /** Begins each operation when it is due, with a client that is free. */
  async #atRate(load: WorkloadLoad, start: Start): Promise<void> {
    const { ratePerSecond, durationSeconds } = load.input;
    const { preAllocatedVUs, maxVUs } = openModel(load.input);
    const free: (() => Promise<void>)[] = [];
    const running = new Set<Promise<unknown>>();
    const began = performance.now();
    for (let due = 0, made = 0; due < ratePerSecond * durationSeconds && !this.#isOver; due += 1) {
      const waitMs = began + (1000 * due) / ratePerSecond - performance.now();
      if (waitMs > 0) await delay(waitMs);
      // As in k6, several clients take turns even if one would do. An operation for which none is left is dropped.
      const isNew = made < (free.length === 0 ? maxVUs : preAllocatedVUs);
      const client = isNew ? this.#client(load, start, ++made) : free.shift();
      if (client === undefined) continue;
      const iteration = client().then(() => {
        running.delete(iteration);
        free.push(client);
      }, this.#ended.reject);
      running.add(iteration);
    }
    await Promise.all(running);
  }

  async #inLoop(load: WorkloadLoad, start: Start, clients: number): Promise<void> {
    const endsAt = performance.now() + 1000 * load.input.durationSeconds;
    let restedAt = 0;
    const loop = async (client: () => Promise<void>) => {
      while (performance.now() < endsAt && !this.#isOver) {
        await client();
        if (performance.now() - restedAt < BUSY_MS_MAX) continue;
        await nextTurn();
        restedAt = performance.now();
      }
    };
    await Promise.all(Array.from({ length: clients }, (_, place) => loop(this.#client(load, start, place + 1))));
  }

  /** Returns a function that runs the client's next iteration. */
  #client(load: WorkloadLoad, start: Start, number: number): () => Promise<void> {
    let iteration = 0;
    const next = load.client(
      number,
      structuredClone(start),
      this.#host(load, () => iteration),
    );
    return async () => {
      iteration = this.#iterations++;
      await this.#drive(next());
    };
  }

  /** Resolves with undefined if the load has ended first. */
  async #drive<Result>(steps: Steps<Result>): Promise<Result | undefined> {
    for (let value: unknown; !this.#isOver;) {
      const step = steps.next(value);
      if (step.done) return step.value;
      value = await step.value;
    }
    return undefined;
  }

  #host({ input }: WorkloadLoad, iteration = () => 0): Host {
    const nodes = this.#nodes;
    const bridge: Bridge = {
      call: (node, calls, limits) => Promise.all(calls.map((call) => this.#call(nodes[node]!, call, limits))),
      roles: () => nodes.map((node) => node.lastRole()),
      shards: (keys) => this.#sharding?.router.shardsOf(keys as string[]) ?? [],
      methods: () => {
        const methods = nodes.find(({ knownMethods }) => knownMethods)?.knownMethods;
        return methods === undefined ? [] : (this.#sharding?.router.withOthers(methods) ?? methods).calls;
      },
    };
    const runtime: Host['runtime'] = {
      log: (line) => {
        this.#unwritten += `${line}\n`;
      },
      sleep: (seconds) => delay(1000 * seconds),
      newMetrics: (listener) => this.#metrics(listener),
      isMember: input.membersUrl === undefined ? undefined : (node) => !nodes[node]!.isOutside,
      monotonic: () => performance.now(),
      startSeconds: () => this.#startMs / 1000,
      iteration,
      completed: () => this.#counts.iterations_ended,
    };
    return { bridge, runtime };
  }

  async #call(node: DrivenNode, sent: Parameters<Bridge['call']>[1][number], limits: CallLimits): Promise<CallReply> {
    const { timeoutSeconds, valueBytes, isReader = false, toLeader = false } = limits;
    const wishes = { timeoutMs: Math.max(1, Math.round(1000 * timeoutSeconds)), isReader, toLeader };
    const notes: CallNotes = {};
    const began = performance.now();
    const reply = (status: number, answer: unknown, error?: string): CallReply => {
      const seconds = (performance.now() - began) / 1000;
      const isUnsent = status === NOT_SENT;
      return { ...notes, status, errorCode: 0, seconds, definite: isUnsent, isUnsent, answer, error };
    };
    try {
      // The driver gets a copy, as it does by HTTP, and so cannot change what the history records.
      const call = new MethodCall(sent.method, JSON.parse(JSON.stringify(sent.arguments)), valueBytes);
      return reply(200, await this.#calls.make(node, call, wishes, notes));
    } catch (error) {
      return reply(statusOfCall(error), null, errorOfCall(mask(messageOf(error))));
    }
  }

  /** Counts only what shows whether the history is complete. */
  #metrics(listener: LoadListener): ClientMetrics {
    const counts = this.#counts;
    return {
      initialise: () => {},
      check: () => {},
      attempt: listener.attempt,
      iterationBegun: () => counts.iterations_begun++,
      iterationEnded: () => counts.iterations_ended++,
      recorded: () => counts.history_lines++,
      operation(kind, ok, seconds) {
        counts.operations_succeeded += Number(ok);
        listener.operation(kind, ok, seconds);
      },
    };
  }
}
