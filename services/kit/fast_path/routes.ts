/** Finds the route of a plain request, and checks the request with the application's own parser and validators. */
import { parse as parseQuery } from 'node:querystring';
import type { FastifyInstance } from 'fastify';
import type { JsonRequest, JsonRoute } from '../json_route.ts';
import { createJsonParser } from '../request_text.ts';
import { compileRoutePattern } from '../route_table.ts';
import type { PlainRequest } from './plain_request.ts';

export interface Match extends Omit<JsonRequest, 'headers' | 'options'> {
  readonly route: JsonRoute;
  /** This is null if the route's response has no body. */
  readonly serialise: ((body: unknown) => string) | null;
}

/** Returns null if no route matches or the request is invalid. Fastify then sends the error. */
export type MatchRoute = (request: PlainRequest) => Match | null;

type Validate = (data: unknown) => unknown;

/** One UTF-16 code unit takes at most this many bytes in UTF-8. */
const BYTES_PER_CHARACTER_MAX = 3;

/** The application must be ready before the first request is matched. */
export function matchRoutes(app: FastifyInstance, routes: readonly JsonRoute[]): MatchRoute {
  const patterns = routes.map(({ url }) => compileRoutePattern(url));
  const matchers: (ReturnType<typeof createMatcher> | undefined)[] = [];
  return (request) => {
    for (let at = 0; at < routes.length; at++) {
      const route = routes[at]!;
      const found = route.method === request.method ? patterns[at]!.exec(request.path) : null;
      if (found === null) continue;
      // A serialiser takes milliseconds to compile, so that waits for its first use.
      matchers[at] ??= createMatcher(app, route);
      return matchers[at]!(request, found);
    }
    return null;
  };
}

function createMatcher(
  app: FastifyInstance,
  route: JsonRoute,
): (request: PlainRequest, found: RegExpExecArray) => Match | null {
  const { method, url, schema, status } = route;
  const compileValidator = (httpPart: 'params' | 'querystring' | 'body'): Validate | undefined =>
    schema[httpPart] && app.validatorCompiler!({ schema: schema[httpPart], method, url, httpPart });
  const validParams = compileValidator('params');
  const validQuery = compileValidator('querystring');
  const validBody = compileValidator('body');
  const serialise =
    schema.answer === undefined
      ? null
      : app.serializerCompiler!({ schema: schema.answer, method, url, httpStatus: String(status) });
  const parseBody = createBodyParser(app);
  const names = url
    .split('/')
    .filter((part) => part.startsWith(':'))
    .map((part) => part.slice(1));
  return (request, found) => {
    const params: Record<string, string> = {};
    for (let at = 0; at < names.length; at++) params[names[at]!] = found[at + 1]!;
    const query = request.query === '' ? {} : parseQuery(request.query, '&', '=', { maxKeys: 0 });
    if (validParams?.(params) === false || validQuery?.(query) === false) return null;
    if (validBody === undefined)
      return request.body === '' ? { route, serialise, params, query, body: undefined } : null;
    const body = parseBody(request.body);
    return body !== undefined && validBody(body) ? { route, serialise, params, query, body } : null;
  };
}

/** Creates a parser that returns undefined for a text that Fastify would refuse. */
function createBodyParser(app: FastifyInstance): (text: string) => unknown {
  const bytesMax = app.initialConfig.bodyLimit!;
  const parse = createJsonParser(app);
  return (text) => {
    if (text.length * BYTES_PER_CHARACTER_MAX > bytesMax && Buffer.byteLength(text) > bytesMax) return undefined;
    try {
      return parse(text);
    } catch {
      return undefined;
    }
  };
}
