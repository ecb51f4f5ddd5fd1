/** Waits until containers are ready. A published port accepts connections before anything listens behind it, so only an answer counts. */

import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import type { Layout } from '../../inputs/compose/layout.ts';
import { containersOf, isAwaitedJob } from '../../inputs/compose/members.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import type { Member } from '../../members/member.ts';
import type { ReadyOptions } from '../../members/types.ts';
import type { ContainerName } from '../../model/containers.ts';
import { GamedayError } from '../../model/error.ts';
import { mayExit } from '../../model/exits.ts';
import { httpAnswer, isSuccess } from '../../programs/http_answer.ts';
import { serviceOfReplica } from './own_copy.ts';
import type { ContainerState, RunningCopy } from './running_copy.ts';

const ANSWER_MS = 1000;
const POLL_MS = 250;

/** Returns true, or the reason why a container is not ready. */
export type Probe = () => Promise<true | string>;

/**
 * Returns the answer to a GET of an `http:` URL. A port that has only TLS closes the connection or answers 400, and is then
 * asked with TLS. The port is the run's own, so its certificate does not matter.
 */
async function answerAt(url: string, timeoutMs: number, signal?: AbortSignal, host?: string): Promise<number | Error> {
  const headers = host === undefined ? {} : { host };
  const plain = await httpAnswer(url, timeoutMs, signal, { headers });
  if (typeof plain === 'number' ? plain !== 400 : plain.name === 'AbortError') return plain;
  const tls = { headers, servername: 'localhost', rejectUnauthorized: false };
  const secure = await httpAnswer(url.replace('http:', 'https:'), timeoutMs, signal, tls);
  return typeof secure === 'number' ? secure : plain;
}

/**
 * Counts a container as ready when a GET succeeds.
 * @param healthHost the host name that its health check asks for. For that check a redirect is a success, as for `curl -f`.
 * @param mayLack whether the container need not have the path
 */
export function succeeds(url: string, healthHost?: string, mayLack = false): Probe {
  return async () => {
    const answer = await answerAt(url, ANSWER_MS, undefined, healthHost);
    if (healthHost !== undefined && typeof answer === 'number' && answer < 400) return true;
    if (mayLack && answer === 404) return true;
    return isSuccess(answer) || `GET ${url} ${typeof answer === 'number' ? `answered ${answer}` : 'got no answer'}`;
  };
}

/** Counts a container as ready when it answers a request or the greeting of TLS at all, in whatever protocol. */
export function answers(address: string, path = '/'): Probe {
  const { hostname: host, port } = new URL(`http://${address}`);
  const open = () => connect({ host, port: Number(port), signal: AbortSignal.timeout(ANSWER_MS) });
  const answersPlainly = () =>
    new Promise<boolean>((resolve) => {
      const socket = open();
      socket.write(`GET ${path} HTTP/1.1\r\nHost: ${address}\r\nConnection: close\r\n\r\n`);
      socket.on('data', () => resolve(true));
      socket.on('error', () => undefined);
      socket.once('close', () => resolve(false));
    });
  // Some servers of TLS close a plain connection without a word. Nothing is sent here, so the certificate does not matter.
  const answersTls = () =>
    new Promise<boolean>((resolve) => {
      const socket = connectTls({ socket: open(), rejectUnauthorized: false }, () => socket.end(() => resolve(true)));
      socket.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code?.includes('ALERT') === true));
      socket.once('close', () => resolve(false));
    });
  return async () => (await answersPlainly()) || (await answersTls()) || `no answer at ${address}`;
}

/** Returns the manifest's probe for a port that may have TLS. */
export function servesAt(url: string): NonNullable<Member['serves']> {
  return async (timeoutMs, signal) => isSuccess(await answerAt(url, timeoutMs, signal));
}

/** A container that the run needs: a node, or the one that takes the load. */
export interface Needed {
  readonly service: string;
  readonly probe: Probe;
  /** Whether the probe is the request of its health check, which then need not be awaited. */
  readonly isHealthCheck: boolean;
}

/** A container that only has to run, since the manifest says when it is ready. */
export function mustRun(container: ContainerName): Needed {
  return { service: serviceOfReplica(container), probe: async () => true, isHealthCheck: false };
}

/** What is expected of the services of the copy, by their names there. */
export interface Expectations {
  mayExit(service: string): boolean;
  isNode(service: string): boolean;
  /** Whether another service waits for its end. That one may be k6, whose place the run takes. */
  isAwaitedJob(service: string): boolean;
}

export function expectationsOf(layout: Layout, { scenario, manifest }: LoadedScenario): Expectations {
  const { members } = containersOf(layout);
  const positionOf = (service: string) => members.findIndex((member) => serviceOfReplica(member) === service);
  return {
    mayExit: (name) => mayExit({ index: positionOf(name), name }, scenario, manifest),
    isNode: (name) => positionOf(name) < layout.nodes.length,
    isAwaitedJob: (name) => isAwaitedJob(members[positionOf(name)]!.service, layout),
  };
}

/**
 * Resolves when the needed containers answer, all health checks have a result, and the jobs that others wait for have ended.
 * @returns the containers as they are then
 * @throws COMPOSE, CLUSTER_START
 */
export async function untilContainersReady(
  copy: Pick<RunningCopy, 'states' | 'endedError' | 'causeOf'>,
  needed: readonly Needed[],
  { signal, readyTimeoutMs }: Pick<ReadyOptions, 'signal' | 'readyTimeoutMs'>,
  expected: Expectations,
): Promise<readonly ContainerState[]> {
  const deadline = performance.now() + readyTimeoutMs;
  const neededAs = ({ service }: ContainerState) => needed.filter((each) => each.service === service);
  const lackOf = async (state: ContainerState): Promise<string | undefined> => {
    const own = neededAs(state);
    // A service may crash until what it needs is there.
    if (state.status === 'restarting' && !expected.mayExit(state.service))
      return `it keeps exiting with code ${state.exitCode}`;
    if (state.status === 'running' && expected.isAwaitedJob(state.service))
      return 'it is a one-off job that has not finished yet';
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
    // A proxy that is asked before the nodes listen marks them as failed, which nginx remembers for 10 s.
    const isProxy = (state: ContainerState) => neededAs(state).length > 0 && !expected.isNode(state.service);
    let lacks = await Promise.all(states.map((state) => (isProxy(state) ? undefined : lackOf(state))));
    if (lacks.every((lack) => lack === undefined))
      lacks = await Promise.all(states.map((state) => (isProxy(state) ? lackOf(state) : undefined)));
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
