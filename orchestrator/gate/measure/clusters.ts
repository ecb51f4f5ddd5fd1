/** The clusters of all sides, which start and stop together. Any error of a side becomes GATE_FAILED with that side's name. */

import { isDeepStrictEqual } from 'node:util';
import { messageOf } from '../../../basics/message_of.ts';
import { type Blocked, blockedText, countText, likeliest, mayBeNeeded } from '../../model/blocked.ts';
import { givenNodes } from '../../model/containers.ts';
import { GamedayError } from '../../model/error.ts';
import type { RunPlan } from '../../run/index.ts';
import type { GateContext } from '../context.ts';
import type { Side } from '../record.ts';
import { failureOfStart } from '../versions/failure.ts';
import { Contender, type Running } from './contender.ts';
import type { Loader } from './loader.ts';

export class Clusters {
  /** Empty between `stop` and `start`. The base comes first. */
  running: readonly Running[] = [];
  readonly #plans: ReadonlyMap<Side, RunPlan>;
  readonly #contenders: readonly Contender[];
  readonly #context: GateContext;

  constructor(plans: ReadonlyMap<Side, RunPlan>, context: GateContext, loader: Loader, warn: (text: string) => void) {
    this.#plans = plans;
    this.#context = context;
    this.#contenders = [...plans].map(([side, plan]) => new Contender(side, plan, context, loader, warn));
  }

  async startFirst(comparesValues: boolean): Promise<void> {
    const starts: Promise<Running>[] = [];
    for (const contender of this.#contenders) {
      // Images are built one side after the other, so that the head finds all that has not changed in the cache.
      const { loaded, source } = this.#plans.get(contender.side)!;
      if (givenNodes(loaded.manifest) !== undefined && source.visit === undefined) await Promise.all(starts);
      starts.push(
        this.#start(contender, comparesValues && contender.side === 'head' ? this.#plans.get('base') : undefined),
      );
    }
    this.running = await this.#all(starts);
  }

  async start(): Promise<void> {
    this.running = await this.#all(this.#contenders.map((contender) => this.#start(contender)));
  }

  /** Runs `work` for the clusters at once, and waits for all of them even if one fails. */
  each<T>(work: (one: Running, index: number) => Promise<T>, clusters = this.running): Promise<T[]> {
    const attempt = async (one: Running, index: number) => {
      const [outcome] = await Promise.allSettled([work(one, index)]);
      const crash = await one.station.crash().catch(messageOf);
      if (crash !== undefined) throw this.failure(one.side, crash);
      if (outcome.status === 'rejected') throw this.failure(one.side, messageOf(outcome.reason));
      return outcome.value;
    };
    return this.#all(clusters.map(attempt));
  }

  /** Whether a tested service runs on other machines on one side than on the other. */
  async areApart(): Promise<boolean> {
    const [base = [], head = []] = await this.each(async ({ site, station }) => (site ? [] : station.ingredients()));
    const tested = this.running.at(-1)!.run.journal.record.routes?.tested;
    return head.some(({ service, machines }) => {
      const other = base.find((each) => each.service === service);
      return other && (tested?.includes(service) ?? true) && !isDeepStrictEqual(other.machines, machines);
    });
  }

  failure(side: Side, why: string): GamedayError {
    const { blocked, logs } = this.#contender(side);
    const causes = [...(blocked.length > 0 ? [this.#blockedText(side, blocked)] : []), why, `Its logs are in ${logs}`];
    return new GamedayError('GATE_FAILED', `the ${side} could not be measured: ${causes.join('\n')}`);
  }

  /** Lists what was blocked. */
  get blocked(): string[] {
    return this.#contenders.flatMap(({ side, blocked }) =>
      blocked.map((each) => `${countText(each)} with the ${side}`),
    );
  }

  /** Names the hosts that only the head has tried, and at least this often. */
  blockedOnlyForHead(countMin: number): string | undefined {
    const [base = [], head = []] = ['base', 'head'].map(
      (side) => this.#contenders.find((each) => each.side === side)?.blocked,
    );
    const own = head
      .filter(mayBeNeeded)
      .filter(
        ({ host, port, count }) => count >= countMin && !base.some((each) => each.host === host && each.port === port),
      );
    return own.length === 0 ? undefined : `with the head, ${this.#blockedText('head', own)}`;
  }

  #blockedText(side: Side, blocked: readonly Blocked[]): string {
    return blockedText(likeliest(blocked), this.#plans.get(side)!.loaded.manifest.allow);
  }

  async stop(): Promise<void> {
    this.running = [];
    await this.#all(this.#contenders.map((contender) => contender.stop()));
  }

  /** Removes the clusters and what was built for them. A failure is only a warning. */
  async close(): Promise<void> {
    const warn = (error: unknown) =>
      this.#context.say('warning', `${messageOf(error)}; \`gameday down --all\` removes what is left`);
    await Promise.all(this.#contenders.map((contender) => contender.close().catch(warn)));
  }

  #start(contender: Contender, rival?: RunPlan): Promise<Running> {
    const { side, logs, hasServed: isRestart } = contender;
    return contender.start(rival?.loaded.scenario.parameters).catch((error: unknown) => {
      const hasCheckout = this.#plans.get(side)!.loaded.home !== this.#context.systems.home;
      throw failureOfStart(error, { side, logs, hasCheckout, isRestart });
    });
  }

  #contender(side: Side): Contender {
    return this.#contenders.find((each) => each.side === side)!;
  }

  async #all<T>(promises: readonly Promise<T>[]): Promise<T[]> {
    await Promise.allSettled(promises);
    this.#context.signal.throwIfAborted();
    return Promise.all(promises);
  }
}
