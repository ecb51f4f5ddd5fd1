/** A crash point: the watcher stops a node at a call, and `kill` or `power_failure` then ends it there. */
import { setTimeout as delay } from 'node:timers/promises';
import { READY_POLL_MS } from '../../members/node_calls.ts';
import type { ClusterNode } from '../../members/types.ts';
import { killsCaller, waitsForCall } from '../../model/crash_points.ts';
import { whyUnstrikable } from '../../model/overlap.ts';
import type { ArmedPoint, Hit } from '../../programs/call_watcher/watcher.ts';
import { injectIntoEach, type RestartListener } from '../process.ts';
import type { Effect, Fault, Heal, Strike, Waiting } from '../types.ts';
import { bringingBack } from './bring_back.ts';
import { arm, describeHit, describeMiss, describeSpared, hitOf } from './points.ts';

/** A node stays stopped at its point for this long while another fault is changing it, since that may need it to answer. */
const HOLD_MS_MAX = 2000;
/** A start lasts this much longer than until the node is ready, so that a call near its end is reached every time. */
const START_MARGIN_MS = 1000;

const nothingToHeal: Heal = async () => {};

/** Lets a fault that ends its targets wait for a call, if the scenario names one. */
export function atCrashPoints(fault: Fault, nodeState: RestartListener): Fault {
  return {
    ...fault,
    inject: (strike) => (waitsForCall(strike) ? new CrashPoint(fault, strike, nodeState).run() : fault.inject(strike)),
  };
}

class CrashPoint {
  readonly #fault: Fault;
  readonly #strike: Strike;
  readonly #waiting: Waiting;
  readonly #nodeState: RestartListener;
  /** The targets that have reached the point, each with what the fault then did to it. */
  readonly #ended = new Map<ClusterNode, Effect>();
  readonly #misses = new Map<ClusterNode, string>();
  readonly #bringBack: ReturnType<typeof bringingBack>;

  constructor(fault: Fault, strike: Strike, nodeState: RestartListener) {
    this.#fault = fault;
    this.#strike = strike;
    this.#waiting = strike.waiting!;
    this.#nodeState = nodeState;
    this.#bringBack = bringingBack(strike, nodeState);
  }

  async run(): Promise<Heal> {
    const { parameters } = this.#strike;
    const heal = await injectIntoEach(this.#strike, (node) =>
      parameters.during ? this.#inStart(node) : this.#await(node, this.#waiting.until),
    );
    if (this.#ended.size > 0) this.#waiting.narrow(this.#strike.nodes.filter((node) => this.#ended.has(node)));
    this.#report();
    return heal;
  }

  #report(): void {
    const { nodes, note } = this.#strike;
    const ended = nodes.filter((node) => this.#ended.has(node));
    const findings = ended.map((node) => this.#ended.get(node)!);
    const texts = findings.map(({ effect, noEffect }) => noEffect ?? effect);
    if (ended.length === 0) note({ noEffect: nodes.map((node) => this.#misses.get(node)).join('. ') });
    else if (findings.every(({ noEffect }) => noEffect !== undefined)) note({ noEffect: texts.join('. ') });
    else note({ effect: [...texts, ...describeSpared(nodes.filter((node) => !ended.includes(node)))].join('. ') });
  }

  /** Kills the node, and starts it with the point armed. */
  async #inStart(node: ClusterNode): Promise<Heal> {
    const endTurn = await this.#waiting.takeTurn(node);
    let point: ArmedPoint | undefined;
    try {
      if (node.state === 'stopped') {
        this.#misses.set(node, `${node.name} was already down: move the faults apart`);
        return nothingToHeal;
      }
      this.#strike.struck();
      await node.kill();
      point = await arm(node, this.#strike.parameters);
      await node.start();
    } catch (error) {
      await point?.disarm();
      throw error;
    } finally {
      endTurn();
    }
    const started = new AbortController();
    const until = AbortSignal.any([this.#waiting.until, started.signal]);
    const end = () => started.abort();
    untilStarted(node, until).then(end, end);
    const heal = await this.#await(node, until, point).finally(end);
    if (!this.#ended.has(node) && node.state === 'running') await this.#nodeState.restarted(node);
    return heal;
  }

  /** Waits for the node to reach the point, and ends it there. If another fault ends it first, the wait goes on. */
  async #await(node: ClusterNode, until: AbortSignal, armed?: ArmedPoint): Promise<Heal> {
    const { parameters } = this.#strike;
    const began = performance.now();
    for (let point = armed ?? (await arm(node, parameters)); ; point = await arm(node, parameters)) {
      const hit = await hitOf(point, until);
      if (hit === undefined) {
        this.#misses.set(node, describeMiss(node, parameters, await point.disarm(), performance.now() - began));
        return nothingToHeal;
      }
      const heal = await this.#endIfHeld(node, point, hit);
      if (heal !== undefined) return heal;
    }
  }

  async #endIfHeld(node: ClusterNode, point: ArmedPoint, hit: Hit): Promise<Heal | undefined> {
    // A watcher that has ended is reported through its `failure`.
    const letGo = () => point.disarm().catch(() => undefined);
    let isHeld = true;
    const timer = setTimeout(() => {
      isHeld = false;
      void letGo();
    }, HOLD_MS_MAX);
    const endTurn = await this.#waiting.takeTurn(node);
    clearTimeout(timer);
    try {
      const isFit = whyUnstrikable(this.#fault.kind, { state: node.state, diskFault: node.disk?.fault }) === undefined;
      // The caller is 0 if it has ended meanwhile, and a signal to 0 would go to Gameday itself.
      return isHeld && node.pid === hit.pid && hit.caller > 0 && isFit ? await this.#end(node, hit) : undefined;
    } finally {
      await letGo();
      endTurn();
    }
  }

  async #end(node: ClusterNode, hit: Hit): Promise<Heal> {
    const { nodes, parameters, struck } = this.#strike;
    this.#ended.set(node, {});
    if (!parameters.during) this.#waiting.narrow(nodes.filter((each) => this.#ended.has(each)));
    struck();
    const place = `${node.name}, ${parameters.moment} ${describeHit(parameters, hit)}${parameters.during ? ' during startup' : ''}`;
    const note = ({ effect, noEffect }: Effect) =>
      this.#ended.set(node, noEffect ? { noEffect: `${place}: ${noEffect}` } : { effect: `${place}: ${effect}` });
    if (!killsCaller(this.#strike)) return this.#fault.inject({ ...this.#strike, nodes: [node], note });
    process.kill(hit.caller, 'SIGKILL');
    const killedAt = performance.now();
    const effect = `${hit.caller === hit.pid ? 'its main process' : 'only the calling process'} received SIGKILL`;
    note({ effect });
    return async () => {
      note({ effect: `${effect}${await this.#bringBack(node, performance.now() - killedAt)}` });
      this.#report();
    };
  }
}

async function untilStarted(node: ClusterNode, signal: AbortSignal): Promise<void> {
  do await delay(READY_POLL_MS, undefined, { signal });
  while (!(await node.isReady()));
  await delay(START_MARGIN_MS, undefined, { signal });
}
