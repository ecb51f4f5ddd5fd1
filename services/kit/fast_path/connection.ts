/** One connection on the fast path. It has one request under way at most, and goes to Node's server for good with the first other one. */
import type { Socket } from 'node:net';
import type { Admission, Visit } from '../admission.ts';
import { errorBody, type ServiceError } from '../errors.ts';
import { errorHeaders } from '../http_errors.ts';
import { requestOptions } from '../request_options.ts';
import { STATUS_CLIENT_GONE } from '../request_spans.ts';
import { type PlainRequest, plainRequest } from './plain_request.ts';
import type { Response, Responses } from './responses.ts';
import type { Match, MatchRoute } from './routes.ts';

/** What all connections of a server share. */
export interface FastPath {
  readonly admission: Admission;
  readonly match: MatchRoute;
  readonly responses: Responses;
  readonly keepAliveMs: number;
  readonly connections: Set<Connection>;
  /** The error to send for what a route has thrown. */
  errorOf(thrown: unknown, visit: Visit): ServiceError;
  /** Gives a socket to Node's server, as if it had just connected. */
  handOver(socket: Socket): void;
}

/** A client that has sent nothing for so long is left to Node's server, which has a time limit and an answer for it. */
const FIRST_REQUEST_MS = 5_000;

export class Connection {
  readonly #socket: Socket;
  readonly #path: FastPath;
  /** The request under way. */
  #visit: Visit | null = null;
  #hasAnswered = false;

  readonly #listeners = {
    data: (bytes: Buffer) => this.#received(bytes),
    timeout: () => this.#timedOut(),
    // As for Node's server, a client that has closed its half has left.
    end: () => this.#socket.destroySoon(),
    // `close` follows.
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
   * A request under way is answered first, and its answer ends the connection. As in Node's server, a client that has not read an
   * earlier answer is not waited for.
   */
  closeIfIdle(): void {
    if (this.#visit === null) this.#socket.destroy();
  }

  #received(bytes: Buffer): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    if (this.#visit !== null) {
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
    const visit = admission.begin(request, route.url, false);
    this.#visit = visit;
    try {
      if (visit.refusal !== null) throw visit.refusal;
      const options = requestOptions(request.headers, visit.startMs, visit.trace);
      const answer = await route.handle({ params, query, body, headers: request.headers, options });
      const status = answer.status ?? route.status;
      this.#answer({ status, headers: answer.headers, json: serialise?.(answer.body) ?? null });
    } catch (thrown) {
      const error = this.#path.errorOf(thrown, visit);
      const headers = { ...route.refusalHeaders?.(), ...errorHeaders(error, !this.#hasAnswered) };
      this.#answer({ status: error.status, headers, json: JSON.stringify(errorBody(error)) });
    }
  }

  #answer(response: Response): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    const { admission, responses, keepAliveMs } = this.#path;
    socket.write(responses.text(response, admission.closing));
    this.#endVisit(response.status);
    if (!this.#hasAnswered) socket.setTimeout(keepAliveMs);
    this.#hasAnswered = true;
    if (admission.closing) socket.destroySoon();
    if (socket.isPaused()) socket.resume();
  }

  #endVisit(status: number): void {
    const visit = this.#visit;
    this.#visit = null;
    if (visit !== null) this.#path.admission.end(visit, status);
  }

  #timedOut(): void {
    // The answer starts the time again.
    if (this.#visit !== null) return;
    if (this.#hasAnswered) this.#socket.destroy();
    else this.#handOver();
  }

  #closed(): void {
    this.#path.connections.delete(this);
    this.#endVisit(STATUS_CLIENT_GONE);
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
