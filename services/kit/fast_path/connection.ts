/**
 * Serves one connection. Like Node's server, it works on pipelined requests at the same time, and answers them in their order. At the
 * first request that it cannot serve, it answers those before it and hands the connection to Node's server.
 */
import type { Socket } from 'node:net';
import type { Admission, InFlightRequest } from '../admission.ts';
import { errorBody, type ServiceError } from '../errors.ts';
import { errorHeaders } from '../http_errors.ts';
import { requestOptions } from '../request_options.ts';
import { STATUS_CLIENT_GONE } from '../request_spans.ts';
import { isIncomplete, type PlainRequest, plainRequest } from './plain_request.ts';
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
/** So is a client that takes this long for the rest of a request. */
const REST_MS = 1_000;
/** With this many unanswered requests, a connection is not read until they are answered. */
const PIPELINED_MAX = 128;

/** A request whose response is not sent yet. */
interface Exchange {
  readonly inFlight: InFlightRequest;
  answer: { readonly response: Response; readonly text: string } | null;
}

export class Connection {
  readonly #socket: Socket;
  readonly #path: FastPath;
  /** The oldest comes first. */
  readonly #exchanges: Exchange[] = [];
  /** The beginning of a request that has not arrived whole. */
  #incomplete: Buffer | null = null;
  #restTimer: NodeJS.Timeout | null = null;
  #hasAnswered = false;

  readonly #listeners = {
    data: (bytes: Buffer) => this.#received(bytes),
    timeout: () => this.#timedOut(),
    end: () => this.#ended(),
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
    if (this.#exchanges.length === 0 && this.#incomplete === null) this.#socket.destroy();
  }

  #received(piece: Buffer): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    const bytes = this.#incomplete === null ? piece : Buffer.concat([this.#incomplete, piece]);
    this.#incomplete = null;
    for (let start = 0; start < bytes.length && socket.writable;) {
      // A client that does not read its answers is left to Node's server, which stops reading its requests.
      const hasRoom = socket.writableLength === 0 && this.#exchanges.length < PIPELINED_MAX;
      const request = hasRoom ? plainRequest(bytes, start) : null;
      const match = request && this.#path.match(request);
      if (request === null || match === null) {
        this.#keep(bytes.subarray(start));
        return;
      }
      this.#stopWaiting();
      void this.#serve(request, match);
      start = request.end;
    }
  }

  /** Keeps bytes that cannot be served now. */
  #keep(bytes: Buffer): void {
    const isIdle = this.#exchanges.length === 0;
    // What a new connection sends may be no HTTP at all, which Node's server says at once.
    if ((isIdle && !this.#hasAnswered) || !isIncomplete(bytes)) {
      this.#putBack(bytes);
      return;
    }
    this.#incomplete = bytes;
    if (isIdle) this.#awaitRest();
  }

  /** The bytes come again when all requests are answered. If they are already, Node's server gets the bytes. */
  #putBack(bytes: Buffer): void {
    this.#socket.pause();
    this.#socket.unshift(bytes);
    if (this.#exchanges.length === 0) this.#handOver();
  }

  #awaitRest(): void {
    this.#restTimer ??= setTimeout(() => this.#putBack(this.#incomplete!), REST_MS);
  }

  #stopWaiting(): void {
    if (this.#restTimer !== null) clearTimeout(this.#restTimer);
    this.#restTimer = null;
  }

  async #serve(request: PlainRequest, { route, serialise, params, query, body }: Match): Promise<void> {
    const inFlight = this.#path.admission.begin(request, route.url, false);
    const exchange: Exchange = { inFlight, answer: null };
    this.#exchanges.push(exchange);
    const isNewConnection = !this.#hasAnswered;
    try {
      if (inFlight.refusal !== null) throw inFlight.refusal;
      const options = requestOptions(request.headers, inFlight.startMs, inFlight.trace);
      const answer = await route.handle({ params, query, body, headers: request.headers, options });
      const status = answer.status ?? route.status;
      this.#answer(exchange, { status, headers: answer.headers, json: serialise?.(answer.body) ?? null });
    } catch (thrown) {
      const error = this.#path.toError(thrown, inFlight);
      const headers = { ...route.refusalHeaders?.(), ...errorHeaders(error, isNewConnection) };
      this.#answer(exchange, { status: error.status, headers, json: JSON.stringify(errorBody(error)) });
    }
  }

  #answer(exchange: Exchange, response: Response): void {
    exchange.answer = { response, text: this.#path.responses.text(response, false) };
    if (exchange !== this.#exchanges[0]) return;
    // The requests behind it are mostly answered in the same turn, and then share one write.
    if (this.#exchanges.length > 1) process.nextTick(() => this.#send());
    else this.#send();
  }

  /** Sends the responses whose turn it is. */
  #send(): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    const { admission, responses, keepAliveMs } = this.#path;
    const exchanges = this.#exchanges;
    socket.cork();
    while (exchanges[0]?.answer) {
      const { inFlight, answer } = exchanges.shift()!;
      const { response, text } = answer!;
      socket.write(admission.closing && exchanges.length === 0 ? responses.text(response, true) : text);
      admission.end(inFlight, response.status);
    }
    socket.uncork();
    if (!this.#hasAnswered) socket.setTimeout(keepAliveMs);
    this.#hasAnswered = true;
    if (exchanges.length > 0) return;
    if (admission.closing) socket.destroySoon();
    else if (this.#incomplete !== null) this.#awaitRest();
    if (socket.isPaused()) socket.resume();
  }

  #timedOut(): void {
    // Writing a response restarts the timeout.
    if (this.#exchanges.length > 0) return;
    if (this.#hasAnswered) this.#socket.destroy();
    else this.#handOver();
  }

  /** As for Node's server, a client that has closed its half has left. */
  #ended(): void {
    this.#stopWaiting();
    this.#socket.destroySoon();
  }

  #closed(): void {
    this.#stopWaiting();
    this.#path.connections.delete(this);
    for (const { inFlight } of this.#exchanges.splice(0)) this.#path.admission.end(inFlight, STATUS_CLIENT_GONE);
  }

  #handOver(): void {
    const socket = this.#socket;
    this.#stopWaiting();
    socket.setTimeout(0);
    for (const [event, listener] of Object.entries(this.#listeners)) socket.off(event, listener);
    this.#path.connections.delete(this);
    this.#path.handOver(socket);
    socket.resume();
  }
}
