/** Serves one connection, one request at a time. At the first request that it cannot serve, it hands the connection to Node's server. */
import type { Socket } from 'node:net';
import type { Admission, InFlightRequest } from '../admission.ts';
import { errorBody, type ServiceError } from '../errors.ts';
import { errorHeaders } from '../http_errors.ts';
import { requestOptions } from '../request_options.ts';
import { STATUS_CLIENT_GONE } from '../request_spans.ts';
import { type PlainRequest, plainRequest } from './plain_request.ts';
import type { Response, Responses } from './responses.ts';
import type { Match, MatchRoute } from './routes.ts';

/** All connections of a server share these parts. */
export interface FastPath {
  readonly admission: Admission;
  readonly match: MatchRoute;
  readonly responses: Responses;
  readonly keepAliveMs: number;
  readonly connections: Set<Connection>;
  /** Returns the error to send for what a route has thrown. */
  toError(thrown: unknown, inFlight: InFlightRequest): ServiceError;
  /** Gives a socket to Node's server, as if it had just connected. */
  handOver(socket: Socket): void;
}

/** A client that has sent nothing for this long is left to Node's server, which has a time limit and an answer for it. */
const FIRST_REQUEST_MS = 5_000;

export class Connection {
  readonly #socket: Socket;
  readonly #path: FastPath;
  /** The request that is being served, if any. */
  #inFlight: InFlightRequest | null = null;
  #hasAnswered = false;

  readonly #listeners = {
    data: (bytes: Buffer) => this.#received(bytes),
    timeout: () => this.#timedOut(),
    // As for Node's server, a client that has closed its half has left.
    end: () => this.#socket.destroySoon(),
    // The event `close` follows every error.
    error: () => {},
    close: () => this.#closed(),
  };

  constructor(socket: Socket, path: FastPath) {
    this.#socket = socket;
    this.#path = path;
    path.connections.add(this);
    for (const [event, listener] of Object.entries(this.#listeners)) socket.on(event, listener);
    socket.setTimeout(FIRST_REQUEST_MS);
  }

  /**
   * Closes the connection, unless a request is being served, whose response will close it. As in Node's server, a client that
   * has not read an earlier answer is not waited for.
   */
  closeIfIdle(): void {
    if (this.#inFlight === null) this.#socket.destroy();
  }

  #received(bytes: Buffer): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    if (this.#inFlight !== null) {
      this.#putBack(bytes);
      return;
    }
    // A client that does not read its answers is left to Node's server, which stops reading its requests.
    const request = socket.writableLength === 0 ? plainRequest(bytes) : null;
    const match = request && this.#path.match(request);
    if (request && match) void this.#serve(request, match);
    else {
      this.#putBack(bytes);
      this.#handOver();
    }
  }

  #putBack(bytes: Buffer): void {
    this.#socket.pause();
    this.#socket.unshift(bytes);
  }

  async #serve(request: PlainRequest, { route, serialise, params, query, body }: Match): Promise<void> {
    const { admission } = this.#path;
    const inFlight = admission.begin(request, route.url, false);
    this.#inFlight = inFlight;
    try {
      if (inFlight.refusal !== null) throw inFlight.refusal;
      const options = requestOptions(request.headers, inFlight.startMs, inFlight.trace);
      const answer = await route.handle({ params, query, body, headers: request.headers, options });
      const status = answer.status ?? route.status;
      this.#answer({ status, headers: answer.headers, json: serialise?.(answer.body) ?? null });
    } catch (thrown) {
      const error = this.#path.toError(thrown, inFlight);
      const headers = { ...route.refusalHeaders?.(), ...errorHeaders(error, !this.#hasAnswered) };
      this.#answer({ status: error.status, headers, json: JSON.stringify(errorBody(error)) });
    }
  }

  #answer(response: Response): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    const { admission, responses, keepAliveMs } = this.#path;
    socket.write(responses.text(response, admission.closing));
    this.#endRequest(response.status);
    if (!this.#hasAnswered) socket.setTimeout(keepAliveMs);
    this.#hasAnswered = true;
    if (admission.closing) socket.destroySoon();
    if (socket.isPaused()) socket.resume();
  }

  #endRequest(status: number): void {
    const inFlight = this.#inFlight;
    this.#inFlight = null;
    if (inFlight !== null) this.#path.admission.end(inFlight, status);
  }

  #timedOut(): void {
    // Writing the response restarts the timeout.
    if (this.#inFlight !== null) return;
    if (this.#hasAnswered) this.#socket.destroy();
    else this.#handOver();
  }

  #closed(): void {
    this.#path.connections.delete(this);
    this.#endRequest(STATUS_CLIENT_GONE);
  }

  #handOver(): void {
    const socket = this.#socket;
    socket.setTimeout(0);
    for (const [event, listener] of Object.entries(this.#listeners)) socket.off(event, listener);
    this.#path.connections.delete(this);
    this.#path.handOver(socket);
    socket.resume();
  }
}
