/** Takes a node out of a running cluster, or into it, and verifies each change with the other members. */

import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../basics/message_of.ts';
import { MEMBERS_FRESH_MS } from '../../loadtests/profiles.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import { exitText } from '../programs/process/exit_status.ts';
import { endingOfNode, givesUpJoining } from './endings.ts';
import type { MembershipStep, NodeMembership } from './membership_hooks.ts';
import { areReadyWithin, waitUntilReady } from './readiness.ts';
import type { ClusterNode } from './types.ts';

const POLL_MS = 100;
/** The pause before a step is made again. */
const AGAIN_MS = 500;

/** Whether other faults may explain that a step which began at this time has failed, and there is time to make it again. */
export type Excuse = (since: number) => boolean;

/** One change of one node. Its methods resolve with what was seen, in words, and reject with the reason for a failure. */
export class MemberChange {
  readonly #node: ClusterNode;
  readonly #own: NodeMembership;
  readonly #signal: AbortSignal;
  readonly #onMembers: () => void;
  readonly #excuse: Excuse | undefined;

  /**
   * @param onMembers called when the node has become a member, or has ceased to be one
   * @param excuse without it, the first step that fails ends the change
   */
  constructor(node: ClusterNode, signal: AbortSignal, onMembers = () => {}, excuse?: Excuse) {
    this.#excuse = excuse;
    this.#node = node;
    this.#own = node.membership!;
    this.#signal = signal;
    this.#onMembers = onMembers;
  }

  /** Refuses a change that no other member would see. */
  assertOthers(): void {
    const { name, isOutside } = this.#node;
    if (!this.#own.hasOthers())
      throw failure(
        isOutside ? `there is no running member for ${name} to join` : `${name} is the last running member`,
      );
  }

  /** Refuses a change that cannot work, or that `isMember` could not show. Changes nothing. */
  async verifyStart(isMember: boolean): Promise<void> {
    await this.#despiteFaults(async () => this.assertOthers());
    await this.#untilListed(isMember, 'before the change');
  }

  async add(): Promise<string> {
    return `${this.#node.name} ${await this.#join()}`;
  }

  async remove(isDead: boolean): Promise<string> {
    const went = await this.#leave(isDead);
    await this.#untilListed(false, 'after it had left');
    return `${this.#node.name} ${went}, and the other members no longer list it`;
  }

  async replace(isDead: boolean): Promise<string> {
    const went = await this.#leave(isDead);
    // A client that has not heard of the change yet must not reach the new node before it has joined.
    const heard = delay(MEMBERS_FRESH_MS);
    const isForgotten = this.#own.has('leave');
    if (isForgotten) await this.#untilListed(false, 'after it had left');
    await this.#own.renew();
    await heard;
    const forgotten = isForgotten ? ', and the other members no longer listed it' : '';
    return `${this.#node.name} ${went}${forgotten}; a new node in its place ${await this.#join()}`;
  }

  /** Replaces a node that has stopped. An earlier attempt may have taken it out of the cluster already. */
  async replaceStopped(): Promise<string> {
    if (!this.#own.hasOthers()) throw failure(`there is no running member to admit a new ${this.#node.name}`);
    if (await this.#own.isMember(this.#signal)) return this.replace(true);
    await this.#setOutside(true);
    await this.#own.renew();
    return this.add();
  }

  async #leave(isDead: boolean): Promise<string> {
    const node = this.#node;
    const own = this.#own;
    node.allowExit(() => true);
    try {
      if (isDead && node.state !== 'stopped') await node.kill();
      if (isDead) await this.#setOutside(true);
      await this.#run('leave', false);
      await this.#setOutside(true);
      const status = node.exitStatus;
      const ending = await node.terminate(own.stopTimeoutMs, this.#signal);
      await node.outOfService(this.#signal);
      if (isDead) return 'was killed';
      if (status !== undefined) return `left and ${exitText(status)} by itself`;
      return `left and was ${ending === 'killed' ? 'killed, since it did not stop' : 'stopped'}`;
    } finally {
      // A hook may fail after the node has left and ended.
      if (node.state === 'stopped') await this.#setOutside(true);
      node.allowExit(undefined);
    }
  }

  async #join(): Promise<string> {
    const node = this.#node;
    const own = this.#own;
    const signal = this.#signal;
    // A new node may give up if other faults keep it from the members.
    let triedAt = Date.now();
    const allow = () => node.allowExit(this.#excuse!(triedAt) ? hasGivenUp : undefined);
    const watch = this.#excuse && setInterval(allow, POLL_MS);
    try {
      await this.#run('beforeJoin', true);
      let hasJoined = false;
      await this.#despiteFaults(async () => {
        triedAt = Date.now();
        if (this.#excuse) allow();
        if (node.state === 'stopped') await own.start(signal);
        if (own.has('join')) await this.#untilListening();
        if (!hasJoined) await this.#run('join', true, () => node.state !== 'stopped');
        hasJoined = true;
        await waitUntilReady([node], { signal, readyTimeoutMs: own.readyTimeoutMs, onReady() {} });
      });
      await this.#untilListed(true, 'after it was ready');
    } catch (error) {
      await node.terminate(0);
      throw error;
    } finally {
      clearInterval(watch);
      if (this.#excuse) node.allowExit(undefined);
    }
    await this.#setOutside(false);
    return 'started empty and became ready, and the other members list it';
  }

  /**
   * Runs a hook. One that has failed under another fault may have taken effect, so the members are asked before it runs again.
   * @param isMemberAfter what `isMember` says if the hook need not run again
   * @param canSucceed false if another call is of no use
   */
  #run(step: MembershipStep, isMemberAfter: boolean, canSucceed = () => true): Promise<void> {
    let isFirst = true;
    const attempt = async () => {
      const isDone = !isFirst && (await this.#own.isMember(this.#signal)) === isMemberAfter;
      isFirst = false;
      if (!isDone) await this.#own.run(step, this.#signal);
    };
    return this.#despiteFaults(attempt, canSucceed);
  }

  /** Makes a step again for as long as other faults explain its failures, as an operator would. */
  async #despiteFaults(step: () => Promise<void>, canSucceed = () => true): Promise<void> {
    for (;;) {
      const since = Date.now();
      try {
        return await step();
      } catch (error) {
        this.#signal.throwIfAborted();
        if (hasCode(error, 'MANIFEST_ANSWER') || !canSucceed() || !this.#excuse?.(since)) throw error;
      }
      await this.#pause(AGAIN_MS);
    }
  }

  async #setOutside(isOutside: boolean): Promise<void> {
    if (this.#node.isOutside === isOutside) return;
    await this.#own.setOutside(isOutside);
    this.#onMembers();
  }

  async #untilListening(): Promise<void> {
    const { readyTimeoutMs } = this.#own;
    if (!(await areReadyWithin([this.#node], readyTimeoutMs, this.#signal, (node) => node.listens())))
      throw failure(`${this.#node.name} did not listen on its first port within ${readyTimeoutMs / 1000} s`);
  }

  /** A failed question is asked again, since the members may be electing a leader. */
  async #untilListed(wanted: boolean, when: string): Promise<void> {
    const own = this.#own;
    let deadline = performance.now() + own.withinMs;
    for (;;) {
      const since = Date.now();
      const answer = await own.isMember(this.#signal).catch((error: unknown) => {
        if (hasCode(error, 'MANIFEST_ANSWER')) throw error;
        return messageOf(error);
      });
      this.#signal.throwIfAborted();
      if (answer === wanted) return;
      if (this.#excuse?.(since)) deadline = Math.max(deadline, performance.now() + 2 * POLL_MS);
      if (performance.now() > deadline) {
        const seen = typeof answer === 'string' ? answer : `it returns ${answer}`;
        const subject = `\`membership.isMember\` did not return ${wanted} for ${this.#node.name}`;
        throw failure(`${subject} ${when}, within ${own.withinMs / 1000} s: ${seen}`);
      }
      await this.#pause();
    }
  }

  #pause(ms = POLL_MS): Promise<void> {
    return delay(ms, undefined, { signal: this.#signal }).catch(() => this.#signal.throwIfAborted());
  }
}

function hasGivenUp(node: ClusterNode): boolean {
  return givesUpJoining(endingOfNode(node));
}

function failure(message: string): GamedayError {
  return new GamedayError('FAULT_NOT_IN_FORCE', message);
}
