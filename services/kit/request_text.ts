/** Reads the text of a request. It refuses a request whose characters or numbers would change on the way. */
import { isAscii, isUtf8 } from 'node:buffer';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { orUndefined } from '../../basics/or_undefined.ts';
import { ServiceError } from './errors.ts';
import { findFlaw } from './exact_json.ts';

/** The body was refused before its route saw it. */
export class BodyError extends ServiceError {}

const OTHER_CHARSET = /;\s*charset=(?!"?utf-?8"?\s*(?:;|$))/i;
const NEEDS_DECODING = /[^ -$&-~]/;
const NOT_ASCII = /[^ -~]/;

/** Adds the parser of JSON bodies. It accepts an empty one, because many clients send the JSON type with every request. */
export function readJsonBodies(app: FastifyInstance): void {
  const parse = createJsonParser(app);
  app.addContentTypeParser<Buffer>('application/json', { parseAs: 'buffer' }, (request, bytes, done) => {
    let body: unknown;
    try {
      if (bytes.length > 0) body = parse(decoded(bytes, request.headers['content-type'] ?? ''));
    } catch (error) {
      return done(error as Error);
    }
    done(null, body);
  });
}

/**
 * Creates the parser that Fastify and the fast path share. It throws Fastify's error for invalid JSON or a field `__proto__`,
 * and BodyError for a flaw.
 */
export function createJsonParser(app: FastifyInstance): (text: string) => unknown {
  const parseJson = app.getDefaultJsonParser('error', 'error');
  return (text) => {
    let failure: Error | null = null;
    let body: unknown;
    // The parser calls back at once, and does not look at the request.
    parseJson({} as FastifyRequest, text, (error, parsed) => {
      failure = error;
      body = parsed;
    });
    if (failure !== null) throw failure;
    const flaw = findFlaw(text, body);
    if (flaw !== undefined) throw new BodyError('VALIDATION', flaw);
    return body;
  };
}

function decoded(bytes: Buffer, contentType: string): string {
  // Some clients name Latin-1 for every body. It agrees with UTF-8 on ASCII.
  if (OTHER_CHARSET.test(contentType) && !isAscii(bytes))
    throw new BodyError('UNSUPPORTED_MEDIA_TYPE', 'header Content-Type names another charset: send the body in UTF-8');
  if (!isUtf8(bytes)) throw new BodyError('NOT_JSON', 'the body is not valid UTF-8: send it in that encoding');
  return bytes.toString('utf8');
}

/** Returns an error unless path and query are percent-encoded UTF-8. Fastify would accept a malformed query, with bytes read as Latin-1. */
export function urlRefusal(url: string): ServiceError | null {
  if (!NEEDS_DECODING.test(url) || (!NOT_ASCII.test(url) && isDecodable(url))) return null;
  return new ServiceError('VALIDATION', 'path and query require percent-encoded UTF-8: %C3%A9 for é, and %25 for %');
}

function isDecodable(url: string): boolean {
  return orUndefined(() => decodeURIComponent(url)) !== undefined;
}
