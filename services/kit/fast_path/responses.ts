/** Writes the text of a response, with the headers that Node and Fastify would give it. */
import { assert } from '../../../basics/assert.ts';

// An import would load all that `node:http` exports, which costs a node 3 MB.
const { STATUS_CODES } = process.getBuiltinModule('node:http');

export interface Response {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>> | undefined;
  /** The body, or null if there is none. */
  readonly json: string | null;
}

const HEADER_VALUE = /^[ -~]*$/;

export class Responses {
  readonly #commonHeaders: string;
  readonly #keepAliveHeaders: string;
  #second = 0;
  #dateHeader = '';

  /** @param headers the headers that every response gets */
  constructor(headers: Readonly<Record<string, string>>, keepAliveMs: number) {
    this.#commonHeaders = formatHeaders(headers);
    this.#keepAliveHeaders = `Connection: keep-alive\r\nKeep-Alive: timeout=${Math.floor(keepAliveMs / 1000)}\r\n`;
  }

  /** @param isLast whether the connection ends after it */
  text({ status, headers, json }: Response, isLast: boolean): string {
    const statusLine = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n`;
    const own = headers === undefined ? '' : formatHeaders(headers);
    const connection = isLast ? 'Connection: close\r\n' : this.#keepAliveHeaders;
    const head = statusLine + this.#commonHeaders + own + this.#date() + connection;
    if (json === null) return `${head}\r\n`;
    return `${head}content-type: application/json; charset=utf-8\r\ncontent-length: ${Buffer.byteLength(json)}\r\n\r\n${json}`;
  }

  #date(): string {
    const second = Math.floor(Date.now() / 1000);
    if (second !== this.#second) {
      this.#second = second;
      this.#dateHeader = `Date: ${new Date(second * 1000).toUTCString()}\r\n`;
    }
    return this.#dateHeader;
  }
}

function formatHeaders(headers: Readonly<Record<string, string>>): string {
  let lines = '';
  for (const name in headers) {
    const value = headers[name]!;
    assert(HEADER_VALUE.test(value), 'the value of a header is printable ASCII');
    lines += `${name}: ${value}\r\n`;
  }
  return lines;
}
