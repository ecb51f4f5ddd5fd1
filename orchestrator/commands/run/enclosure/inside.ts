/** The way from a run in namespaces to the process that has stayed outside: see `outside.ts`. */
import type { Socket } from 'node:net';
import { isEnclosed, isInOwn } from '../../../programs/namespaces/own.ts';
import type { Endpoint } from '../../../programs/prometheus/endpoint.ts';
import { type Entrance, openEntrance, relayTo } from '../../../programs/relay.ts';
import type { RunEvent } from '../../../run/events.ts';
import { SCENARIO_VARIABLE, type ToInside, type ToOutside } from './messages.ts';

/** The events that name a server, or that `--observe` follows. */
const TOLD: readonly RunEvent['type'][] = ['created', 'phase', 'live', 'prometheus', 'nodeStatus', 'alertmanager'];

/** The file of the scenario for which this process was started in namespaces; undefined in any other process. */
export function enclosedScenario(): string | undefined {
  return isEnclosed() && process.send !== undefined ? process.env[SCENARIO_VARIABLE] : undefined;
}

/** Gives the result of the run to the process outside, unless that was killed. */
export function handOut(result: unknown): Promise<unknown> {
  return new Promise((sent) => process.send!({ type: 'result', result } satisfies ToOutside, undefined, {}, sent));
}

export class WayOut implements Disposable {
  readonly #show: (event: RunEvent) => void;
  #entrance: Entrance | undefined;

  private constructor(show: (event: RunEvent) => void) {
    this.#show = show;
    process.on('message', this.#receive);
  }

  /** Undefined unless this process runs in namespaces. @param show gets the events that come from outside */
  static open(show: (event: RunEvent) => void): WayOut | undefined {
    return enclosedScenario() === undefined ? undefined : new WayOut(show);
  }

  tell(event: RunEvent): void {
    if (TOLD.includes(event.type)) send({ type: 'event', event });
  }

  /** The receiver of `--remote-write` as it can be reached from here. The process outside adds the credentials. */
  async reach(receiver: Endpoint | undefined): Promise<Endpoint | undefined> {
    if (receiver === undefined || !isInOwn('network')) return receiver;
    this.#entrance = await openEntrance('127.0.0.1', 0, (socket) => send({ type: 'remoteWrite' }, socket));
    return { url: `http://127.0.0.1:${this.#entrance.port}/write`, shown: receiver.shown, credentials: null };
  }

  [Symbol.dispose](): void {
    process.off('message', this.#receive);
    this.#entrance?.close();
  }

  readonly #receive = (message: ToInside, socket: unknown): void => {
    if (message.type === 'event') this.#show(message.event);
    else if (message.type === 'connection' && socket) relayTo(message.port, socket as Socket);
  };
}

/** If the process outside was killed, the message is lost, and the run is about to end. */
function send(message: ToOutside, socket?: Socket): void {
  process.send!(message, socket, {}, (error) => error && socket?.destroy());
}
