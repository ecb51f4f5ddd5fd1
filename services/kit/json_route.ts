/** These routes use neither Fastify's request nor its reply, so that the fast path can serve them too. */
import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyInstance } from 'fastify';
import { type RequestOptions, requestOptions } from './request_options.ts';

/** The parts of a request, after validation. */
export interface JsonRequest<Params = unknown, Query = unknown, Body = unknown> {
  readonly params: Params;
  readonly query: Query;
  readonly body: Body;
  readonly headers: IncomingHttpHeaders;
  readonly options: RequestOptions;
}

export interface JsonAnswer {
  /** Overrides the route's status of success. */
  readonly status?: number;
  /** A response has a body if the route has a schema for it. */
  readonly body?: unknown;
  /** The names must be in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface JsonRoute {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** A pattern with `:parameters`, such as `/things/:id`. */
  readonly url: string;
  /** The status of a success. */
  readonly status: number;
  readonly schema: {
    readonly params?: object;
    readonly querystring?: object;
    readonly body?: object;
    /** Only a route with the status 204 may leave this out. */
    readonly answer?: object;
  };
  /** Returns further headers, with names in lower case, for the response when `handle` throws. */
  refusalHeaders?(): Readonly<Record<string, string>>;
  /** An implementation may narrow the request to the types that its schemas guarantee. */
  handle(request: JsonRequest): Promise<JsonAnswer>;
}

export function addJsonRoute(app: FastifyInstance, route: JsonRoute): void {
  const { method, url, status } = route;
  const { answer, ...schema } = route.schema;
  app.route({
    method,
    url,
    schema: answer === undefined ? schema : { ...schema, response: { '2xx': answer } },
    async handler({ params, query, body, headers, trace }, reply) {
      try {
        const options = requestOptions(headers, performance.now(), trace);
        const answered = await route.handle({ params, query, body, headers, options });
        return reply
          .code(answered.status ?? status)
          .headers(answered.headers ?? {})
          .send(answered.body);
      } catch (error) {
        reply.headers(route.refusalHeaders?.() ?? {});
        throw error;
      }
    },
  });
}
