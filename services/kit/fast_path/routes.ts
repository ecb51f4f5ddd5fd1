/** Finds the route of a plain request, and checks the request with the application's own parser and validators. */
import { parse as parseQuery } from 'node:querystring';
import type { FastifyInstance } from 'fastify';
import type { JsonRequest, JsonRoute } from '../json_route.ts';
import { jsonParserOf } from '../request_text.ts';
import { patternOf } from '../route_table.ts';
import type { PlainRequest } from './plain_request.ts';

export interface Match extends Omit<JsonRequest, 'headers' | 'options'> {
  readonly route: JsonRoute;
  /** Null if the route's answer has no body. */
  readonly serialise: ((body: unknown) => string) | null;
}

/** Null if no route matches or the request is not valid: Fastify then words the error. */
export type MatchRoute = (request: PlainRequest) => Match | null;

type Validate = (data: unknown) => unknown;

/** The longest UTF-8 of one UTF-16 code unit. */
const BYTES_PER_CHARACTER_MAX = 3;

/** @param app it must be ready before the first request is matched */
export function matchRoutes(app: FastifyInstance, routes: readonly JsonRoute[]): MatchRoute {
  const patterns = routes.map(({ url }) => patternOf(url));
  const matchers: (ReturnType<typeof matcherOf> | undefined)[] = [];
  return (request) => {
    for (let at = 0; at < routes.length; at++) {
      const route = routes[at]!;
      const found = route.method === request.method ? patterns[at]!.exec(request.path) : null;
      if (found === null) continue;
      // A serialiser takes milliseconds to compile, which a node that starts should not spend.
      matchers[at] ??= matcherOf(app, route);
      return matchers[at]!(request, found);
    }
    return null;
  };
}

function matcherOf(
  app: FastifyInstance,
  route: JsonRoute,
): (request: PlainRequest, found: RegExpExecArray) => Match | null {
  const { method, url, schema, status } = route;
  const validatorOf = (httpPart: 'params' | 'querystring' | 'body'): Validate | undefined =>
    schema[httpPart] && app.validatorCompiler!({ schema: schema[httpPart], method, url, httpPart });
  const validParams = validatorOf('params');
  const validQuery = validatorOf('querystring');
  const validBody = validatorOf('body');
  const serialise =
    schema.answer === undefined
      ? null
      : app.serializerCompiler!({ schema: schema.answer, method, url, httpStatus: String(status) });
  const parseBody = bodyParserOf(app);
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

/** The parser gives undefined for a text that Fastify would refuse. */
function bodyParserOf(app: FastifyInstance): (text: string) => unknown {
  const bytesMax = app.initialConfig.bodyLimit!;
  const parse = jsonParserOf(app);
  return (text) => {
    if (text.length * BYTES_PER_CHARACTER_MAX > bytesMax && Buffer.byteLength(text) > bytesMax) return undefined;
    try {
      return parse(text);
    } catch {
      return undefined;
    }
  };
}
