/** The child: the process that runs a scenario in namespaces. See `parent.ts`. */
import type { Socket } from 'node:net';
import type { RunEvent } from '../../context/events.ts';
import { isInNamespaces, isInOwn } from '../../programs/namespaces/own.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';
import { type Entrance, openEntrance, relayTo } from '../../programs/relay.ts';
import { SCENARIO_VARIABLE, type ToChild, type ToParent } from './messages.ts';

/** The parent needs the events that name a server, and those that `--observe` follows. */
const FORWARDED_EVENTS: readonly RunEvent['type'][] = [
  'created',
  'phase',
  'live',
  'prometheus',
  'nodeStatus',
  'alertmanager',
];

/**
 * Returns the file of the scenario for which this process was started in namespaces, or undefined in any other process.
 */
export function scenarioOfChild(): string | undefined {
  return isInNamespaces() && process.send !== undefined ? process.env[SCENARIO_VARIABLE] : undefined;
}

/** Sends the result of the run to the parent. It resolves even if the parent was killed. */
export function sendResult(result: unknown): Promise<unknown> {
  return new Promise((sent) => process.send!({ type: 'result', result } satisfies ToParent, undefined, {}, sent));
}

export class ParentLink implements Disposable {
  readonly #show: (event: RunEvent) => void;
  #entrance: Entrance | undefined;

  private constructor(show: (event: RunEvent) => void) {
    this.#show = show;
    process.on('message', this.#receive);
  }

  /**
   * Returns undefined unless this process is the child.
   * @param show gets the events that the parent sends
   */
  static open(show: (event: RunEvent) => void): ParentLink | undefined {
    return scenarioOfChild() === undefined ? undefined : new ParentLink(show);
  }

  forward(event: RunEvent): void {
    if (FORWARDED_EVENTS.includes(event.type)) send({ type: 'event', event });
  }

  /**
   * Returns the endpoint by which the child reaches the receiver of `--remote-write`. The parent adds the credentials.
   */
  async reach(receiver: Endpoint | undefined): Promise<Endpoint | undefined> {
    if (receiver === undefined || !isInOwn('network')) return receiver;
    const path = `/${crypto.randomUUID()}`;
    this.#entrance = await openEntrance('127.0.0.1', 0, (socket) => send({ type: 'remoteWrite', path }, socket));
    return { url: `http://127.0.0.1:${this.#entrance.port}${path}`, shown: receiver.shown, credentials: null };
  }

  [Symbol.dispose](): void {
    process.off('message', this.#receive);
    this.#entrance?.close();
  }

  readonly #receive = (message: ToChild, socket: unknown): void => {
    if (message.type === 'event') this.#show(message.event);
    else if (message.type === 'connection' && socket) relayTo(message.port, socket as Socket);
  };
}

/** If the parent was killed, the message is lost, and the run is about to end. */
function send(message: ToParent, socket?: Socket): void {
  process.send!(message, socket, {}, (error) => error && socket?.destroy());
}
