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
}

/** This is half of Node's own limit. */
const HEAD_BYTES_MAX = 8192;
const END_OF_HEAD = Buffer.from('\r\n\r\n');
/** Matches only a path and a query that need no decoding. */
const REQUEST_LINE = /^(GET|POST|PUT|PATCH|DELETE) ((\/[\w/-]*)(?:\?([\w=&.-]+))?) HTTP\/1\.1(?=\r\n)/;
/** Matches one space after the colon, and a value of printable ASCII without spaces at its ends. */
const HEADER_LINE = /\r\n([A-Za-z0-9-]+): ([!-~](?:[ -~]*[!-~])?)/y;
const CONTENT_LENGTH = /^(?:0|[1-9]\d{0,8})$/;
const JSON_TYPE = /^application\/json(?:; ?charset=utf-8)?$/i;

/** Caches the last parsed headers, because most requests repeat those of the one before. */
let last = { headerLines: '', headers: null as PlainRequest['headers'] | null };

/** Returns null unless `bytes` are exactly one whole request, which leaves its connection open and has JSON's media type or no body. */
export function plainRequest(bytes: Buffer): PlainRequest | null {
  const headBytes = bytes.indexOf(END_OF_HEAD);
  if (headBytes === -1 || headBytes > HEAD_BYTES_MAX) return null;
  const head = bytes.toString('latin1', 0, headBytes);
  const line = REQUEST_LINE.exec(head);
  if (line === null) return null;
  const headerLines = head.slice(line[0].length);
  if (headerLines !== last.headerLines) last = { headerLines, headers: parseHeaders(headerLines) };
  const { headers } = last;
  const bodyStart = headBytes + END_OF_HEAD.length;
  if (headers === null || !hasPlainFraming(headers, bytes.length - bodyStart)) return null;
  const body = bodyStart === bytes.length ? '' : bytes.toString('utf8', bodyStart);
  // Decoding puts this character in the place of bytes that are not UTF-8.
  if (body.includes('\uFFFD') && !isUtf8(bytes)) return null;
  return { method: line[1]!, url: line[2]!, path: line[3]!, query: line[4] ?? '', headers, body };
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

/** Whether the headers announce a body of this length, and ask nothing else of the connection. */
function hasPlainFraming(headers: PlainRequest['headers'], bodyBytes: number): boolean {
  const { host, connection, upgrade, expect } = headers;
  if (host === undefined || upgrade !== undefined || expect !== undefined) return false;
  if (headers['transfer-encoding'] !== undefined || headers['proxy-connection'] !== undefined) return false;
  if (connection !== undefined && connection.toLowerCase() !== 'keep-alive') return false;
  const length = headers['content-length'];
  if (length === undefined ? bodyBytes > 0 : !CONTENT_LENGTH.test(length) || Number(length) !== bodyBytes) return false;
  const type = headers['content-type'];
  return type === undefined ? bodyBytes === 0 : JSON_TYPE.test(type);
}
