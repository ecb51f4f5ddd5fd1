/** Waits until containers are ready. A published port accepts connections before anything listens behind it, so only an answer counts. */

import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { SystemManifest } from '../../../api/system.ts';
import { GamedayError } from '../../model/index.ts';
import { httpAnswer, isSuccess } from '../../programs/index.ts';
import type { ReadyOptions } from '../../run/index.ts';
import { NodeClient } from '../../run/index.ts';
import type { ContainerState, RunningCopy } from './running_copy.ts';

const ANSWER_MS = 1000;
const POLL_MS = 250;

/** Returns true, or the reason why a container is not ready. */
export type Probe = () => Promise<true | string>;

/** Counts a container as ready when a GET succeeds. */
export function succeeds(url: string): Probe {
  return async () => {
    const answer = await httpAnswer(url, ANSWER_MS);
    return isSuccess(answer) || `GET ${url} ${typeof answer === 'number' ? `answered ${answer}` : 'got no answer'}`;
  };
}

/** Counts a container as ready when it answers a request at all, in whatever protocol. */
export function answers(address: string): Probe {
  const { hostname, port } = new URL(`http://${address}`);
  return () =>
    new Promise((resolve) => {
      const socket = connect({ host: hostname, port: Number(port), signal: AbortSignal.timeout(ANSWER_MS) });
      socket.write(`GET / HTTP/1.1\r\nHost: ${address}\r\nConnection: close\r\n\r\n`);
      socket.on('data', () => resolve(true));
      socket.on('error', () => undefined);
      socket.once('close', () => resolve(`no answer at ${address}`));
    });
}

/** The client of a node whose manifest has no path for readiness. */
export class ProbedClient extends NodeClient {
  readonly #probe: Probe;

  constructor(manifest: SystemManifest, url: string, probe: Probe) {
    super(manifest, url);
    this.#probe = probe;
  }

  override readiness(): Promise<true | string> {
    return this.#probe();
  }
}

/** A container that the run needs: a node, or the one that takes the load. */
export interface Needed {
  readonly service: string;
  readonly probe: Probe;
  /** Whether the probe is the request of its health check, which then need not be awaited. */
  readonly isHealthCheck: boolean;
}

/**
 * Resolves when the needed containers answer, and all health checks have a result.
 * @returns the containers as they are then
 * @throws COMPOSE, CLUSTER_START
 */
export async function untilContainersReady(
  copy: Pick<RunningCopy, 'states' | 'endedError' | 'causeOf'>,
  needed: readonly Needed[],
  { signal, readyTimeoutMs }: Pick<ReadyOptions, 'signal' | 'readyTimeoutMs'>,
): Promise<readonly ContainerState[]> {
  const deadline = performance.now() + readyTimeoutMs;
  const neededAs = ({ service }: ContainerState) => needed.filter((each) => each.service === service);
  const lackOf = async (state: ContainerState): Promise<string | undefined> => {
    const own = neededAs(state);
    for (const { probe } of own) {
      const answer = await probe();
      if (answer !== true) return answer;
    }
    const isAwaited = state.status === 'running' && !own.some(({ isHealthCheck }) => isHealthCheck);
    return isAwaited && state.health === 'starting' ? 'its health check has not passed yet' : undefined;
  };
  for (;;) {
    const states = await copy.states();
    const ended = states.find((state) => state.status === 'exited' && neededAs(state).length > 0);
    if (ended !== undefined) throw await copy.endedError(ended);
    const lacks = await Promise.all(states.map(lackOf));
    if (lacks.every((lack) => lack === undefined)) return states;
    if (performance.now() > deadline) {
      const lines = states.flatMap(({ service }, place) =>
        lacks[place] === undefined ? [] : copy.causeOf(service).then((cause) => `${service}: ${lacks[place]}${cause}`),
      );
      const advice = 'check the ports in `compose`, or raise `readyWithinSeconds` in the manifest';
      const headline = `not all containers are ready after ${readyTimeoutMs / 1000} s: ${advice}`;
      throw new GamedayError('CLUSTER_START', [headline, ...(await Promise.all(lines))].join('\n'));
    }
    await delay(POLL_MS, undefined, { signal });
  }
}
