import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { FastifyReply, FastifySchemaValidationError } from 'fastify';
import { errorBody, ServiceError } from './errors.ts';
import { describeViolation } from './schema.ts';

/** Maps Fastify's names for the parts of a request to the names that clients use. */
const PARTS: Readonly<Record<string, string>> = { querystring: 'query', params: 'path', headers: 'header' };

/** Returns the error to send for the first rule of its schema that a request breaks. */
export function schemaError(errors: readonly FastifySchemaValidationError[], part: string): ServiceError {
  const error = errors[0]! as Parameters<typeof describeViolation>[0];
  return new ServiceError('VALIDATION', describeViolation(error, PARTS[part] ?? part));
}

/**
 * Converts any value thrown while handling a request to the error that is sent. The client sees only a ServiceError or
 * Fastify's error about the request itself. Anything else becomes INTERNAL, and its text stays in the log.
 */
export function toServiceError(error: unknown, bodyBytesMax: number): ServiceError {
  if (error instanceof ServiceError) return error;
  const { code, statusCode } = error as { readonly code?: unknown; readonly statusCode?: unknown };
  switch (code) {
    case 'FST_ERR_CTP_BODY_TOO_LARGE':
      return new ServiceError('BODY_TOO_LARGE', `the body is too large: requires at most ${bodyBytesMax} bytes`);
    case 'FST_ERR_CTP_INVALID_MEDIA_TYPE':
      return new ServiceError(
        'UNSUPPORTED_MEDIA_TYPE',
        'the content type is missing or not supported: send the header "Content-Type: application/json"',
      );
    case 'FST_ERR_CTP_INVALID_JSON_BODY':
    case 'FST_ERR_CTP_EMPTY_JSON_BODY':
      return new ServiceError(
        'NOT_JSON',
        'the body is not JSON, or not in a supported form: send one document in UTF-8, without a field "__proto__"',
      );
  }
  if (typeof statusCode === 'number' && statusCode >= 400 && statusCode < 500) {
    return new ServiceError('VALIDATION', (error as Error).message, { status: statusCode });
  }
  return new ServiceError('INTERNAL', 'internal error; see the log of this node for details', { cause: error });
}

export function sendError(reply: FastifyReply, error: ServiceError): FastifyReply {
  const headers = errorHeaders(error, isFirstOnConnection(reply));
  return reply.code(error.status).headers(headers).send(errorBody(error));
}

/** Whether nothing has been answered on the reply's connection yet. */
export function isFirstOnConnection(reply: FastifyReply): boolean {
  return reply.request.raw.socket.bytesWritten === 0;
}

/** @param isFirstAnswer whether this is the first response on its connection */
export function errorHeaders(error: ServiceError, isFirstAnswer: boolean): Record<string, string> {
  const headers: Record<string, string> = {};
  if (error.retryAfterSeconds !== undefined) headers['retry-after'] = String(error.retryAfterSeconds);
  // On a new connection, the client's HTTP library may have sent the request again. `definite` covers only this copy.
  if (isFirstAnswer) headers['x-new-connection'] = 'true';
  return headers;
}

/**
 * Answers what a server cannot parse. The connection ends with one error, which follows the responses to all earlier requests,
 * because a client matches responses to requests by their order (RFC 9112, section 9.3.2).
 */
export class ClientErrors {
  /** Holds the unfinished responses of each connection, oldest first. */
  readonly #responses = new WeakMap<Socket, Set<ServerResponse>>();
  /** After its first error, everything that arrives on a connection is an error too. */
  readonly #failed = new WeakSet<Socket>();

  /** Listens to the server's event `request`. */
  readonly onRequest = ({ socket }: IncomingMessage, response: ServerResponse): void => {
    const responses = this.#responses.get(socket) ?? new Set();
    this.#responses.set(socket, responses.add(response));
    response.on('close', () => responses.delete(response));
  };

  /** Listens to the server's event `clientError`. */
  readonly onError = (error: Error & { readonly code?: string }, socket: Socket): void => {
    if (this.#failed.has(socket)) return;
    this.#failed.add(socket);
    this.#answer(unparsable(error.code), socket);
  };

  #answer(error: ServiceError, socket: Socket): void {
    const [response] = this.#responses.get(socket) ?? [];
    // An incomplete request is the one that cannot be parsed, so its response is not waited for.
    if (response && (response.req.complete || response.headersSent)) {
      response.once('close', () => this.#answer(error, socket));
      return;
    }
    if (socket.writable) socket.write(formatResponse(error));
    socket.destroySoon();
  }
}

function formatResponse(error: ServiceError): string {
  const body = JSON.stringify(errorBody(error));
  // The reason phrase is optional (RFC 9112, section 4). Importing `node:http` for it would cost every node 3 MB.
  return (
    `HTTP/1.1 ${error.status} \r\nConnection: close\r\nContent-Type: application/json\r\n` +
    `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`
  );
}

function unparsable(code: string | undefined): ServiceError {
  switch (code) {
    case 'ERR_HTTP_REQUEST_TIMEOUT':
      return new ServiceError('TIMEOUT', 'the request did not arrive in time', { status: 408, definite: true });
    case 'HPE_HEADER_OVERFLOW':
      return new ServiceError('VALIDATION', 'the headers are too large', { status: 431 });
    default:
      return new ServiceError('VALIDATION', 'the request is not HTTP/1.1');
  }
}
