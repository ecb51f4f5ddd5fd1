/**
 * Recognises a request that every HTTP/1.1 parser reads alike. It refuses nothing: what it does not recognise is left to Node's
 * parser, so it may be as narrow as it likes.
 */
import { isUtf8 } from 'node:buffer';

export interface PlainRequest {
  readonly method: string;
  /** The path with its query. */
  readonly url: string;
  readonly path: string;
  /** The query has no `?`, and is empty if there is none. */
  readonly query: string;
  /** The names are in lower case. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** The body is empty if there is none. */
  readonly body: string;
  /** The offset at which the next request begins. */
  readonly end: number;
}

/** This is half of Node's own limit. */
const HEAD_BYTES_MAX = 8192;
/** The rest of a longer request is not waited for, because each piece makes a copy of all before it. */
const AWAITED_BYTES_MAX = 65_536;
const END_OF_HEAD = Buffer.from('\r\n\r\n');
/** Matches only a path and a query that need no decoding. */
const REQUEST_LINE = /^(GET|POST|PUT|PATCH|DELETE) ((\/[\w/-]*)(?:\?([\w=&.-]+))?) HTTP\/1\.1(?=\r\n)/;
/** Matches one space after the colon, and a value of printable ASCII without spaces at its ends. */
const HEADER_LINE = /\r\n([A-Za-z0-9-]+): ([!-~](?:[ -~]*[!-~])?)/y;
const CONTENT_LENGTH = /^(?:0|[1-9]\d{0,8})$/;
const JSON_TYPE = /^application\/json(?:; ?charset=utf-8)?$/i;

/** Caches the last parsed headers, because most requests repeat those of the one before. */
let last = { headerLines: '', headers: null as PlainRequest['headers'] | null };

/** Returns null unless a whole request begins at `start`, which leaves its connection open and has JSON's media type or no body. */
export function plainRequest(bytes: Buffer, start = 0): PlainRequest | null {
  const head = plainHead(bytes, start);
  if (head === null || head.end > bytes.length) return null;
  const { line, headers, bodyStart, end } = head;
  const body = bodyStart === end ? '' : bytes.toString('utf8', bodyStart, end);
  // Decoding puts this character in the place of bytes that are not UTF-8.
  if (body.includes('\uFFFD') && !isUtf8(bytes.subarray(bodyStart, end))) return null;
  return { method: line[1]!, url: line[2]!, path: line[3]!, query: line[4] ?? '', headers, body, end };
}

/** Whether a few more bytes could make these a plain request. */
export function isIncomplete(bytes: Buffer): boolean {
  if (!bytes.includes(END_OF_HEAD)) return bytes.length <= HEAD_BYTES_MAX;
  const head = plainHead(bytes, 0);
  return head !== null && head.end > bytes.length && head.end <= AWAITED_BYTES_MAX;
}

function plainHead(bytes: Buffer, start: number) {
  const headEnd = bytes.indexOf(END_OF_HEAD, start);
  if (headEnd === -1 || headEnd - start > HEAD_BYTES_MAX) return null;
  const head = bytes.toString('latin1', start, headEnd);
  const line = REQUEST_LINE.exec(head);
  if (line === null) return null;
  const headerLines = head.slice(line[0].length);
  if (headerLines !== last.headerLines) last = { headerLines, headers: parseHeaders(headerLines) };
  const { headers } = last;
  const bodyBytes = headers && plainBodyBytes(headers);
  if (headers === null || bodyBytes === null) return null;
  const bodyStart = headEnd + END_OF_HEAD.length;
  return { line, headers, bodyStart, end: bodyStart + bodyBytes };
}

/** Returns null if a line is unusual or a name occurs twice. */
function parseHeaders(lines: string): PlainRequest['headers'] | null {
  const headers: Record<string, string> = {};
  HEADER_LINE.lastIndex = 0;
  while (HEADER_LINE.lastIndex < lines.length) {
    const line = HEADER_LINE.exec(lines);
    if (line === null) return null;
    const name = line[1]!.toLowerCase();
    if (headers[name] !== undefined) return null;
    headers[name] = line[2]!;
  }
  return headers;
}

/** The length of the body. Returns null if it is not JSON of a given length, or if the headers ask something else of the connection. */
function plainBodyBytes(headers: PlainRequest['headers']): number | null {
  const { host, connection, upgrade, expect } = headers;
  if (host === undefined || upgrade !== undefined || expect !== undefined) return null;
  if (headers['transfer-encoding'] !== undefined || headers['proxy-connection'] !== undefined) return null;
  if (connection !== undefined && connection.toLowerCase() !== 'keep-alive') return null;
  const length = headers['content-length'] ?? '0';
  const type = headers['content-type'];
  const isPlain = CONTENT_LENGTH.test(length) && (type === undefined ? length === '0' : JSON_TYPE.test(type));
  return isPlain ? Number(length) : null;
}
