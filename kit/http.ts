import { Ajv } from 'ajv';
import Fastify, { type FastifyInstance } from 'fastify';
import { ServiceError } from './errors.ts';
import { answerUnparsable, schemaError, sendError, toServiceError } from './http_errors.ts';
import { type Logger, traceFields } from './logger.ts';
import type { Metrics } from './metrics.ts';
import { type RequestTrace, type RequestTracing, STATUS_CLIENT_GONE } from './request_spans.ts';
import { RouteTable } from './route_table.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** Answered even when the node is overloaded or shutting down: what watches a node must not lose sight of it. */
    vital?: boolean;
  }
  interface FastifyRequest {
    /** Null unless the request is traced. */
    trace: RequestTrace | null;
  }
}

export interface Readiness {
  readonly ready: boolean;
  readonly reason?: string;
}

export interface AppOptions {
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Whether this node can serve clients now. */
  readonly ready: () => Readiness;
  /** Returns the body of the /health response; `{ status: 'ok' }` by default. */
  readonly health?: () => object;
  /** 1 MiB unless given. */
  readonly bodyBytesMax?: number;
  /** Requests worked on at once; one more is refused with OVERLOADED. 2,000 unless given. */
  readonly requestsMax?: number;
  /** Every answer names the node in `X-Node-Id`. */
  readonly nodeId?: number | string;
  /**
   * The protocol of the server's `upgrade` listener, such as `websocket`. Offers of other protocols are ignored (RFC
   * 9110, section 7.8).
   */
  readonly upgradeTo?: string;
  /** Validators for the names that `format` may use in a body's schema. */
  readonly formats?: Readonly<Record<string, (text: string) => boolean>>;
  /** From `startTelemetry`; null when off. */
  readonly tracing?: RequestTracing | null;
}

const REQUEST_TIMEOUT_MS = 30_000;
const PARAMETER_CHARACTERS_MAX = 4096;

/**
 * The application that every node builds on: /health, /ready, /metrics, request metrics, bounds, and one shape of error. It never
 * listens: `main.ts` does, tests use `inject()`.
 */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { bodyBytesMax = 1_048_576, nodeId, upgradeTo } = options;
  const app = Fastify({
    bodyLimit: bodyBytesMax,
    // How long a part of a path may be is for each route's schema to say.
    routerOptions: { maxParamLength: PARAMETER_CHARACTERS_MAX },
    requestTimeout: REQUEST_TIMEOUT_MS,
    return503OnClosing: false,
    http: { shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === upgradeTo },
    clientErrorHandler: answerUnparsable(),
    frameworkErrors: (error, _request, reply) => void sendError(reply, toServiceError(error, bodyBytesMax)),
  });
  app.decorateRequest('trace', null);
  const shutdown = admitRequests(app, options);
  acceptEmptyBodies(app);
  validateStrictly(app, options.formats);
  answerErrors(app, options.logger, bodyBytesMax);
  addVitalRoutes(app, options, shutdown);
  if (nodeId !== undefined)
    app.addHook('onRequest', (_request, reply, done) => {
      reply.header('X-Node-Id', nodeId);
      done();
    });
  return app;
}

/** The `route` label of a request that matches no route. */
const UNMATCHED = 'unmatched';

interface ShutdownState {
  closing: boolean;
}

/**
 * Every request is measured; all but the vital ones are refused from the start of `app.close()` on, and when too many are worked on.
 * Every answer then ends its connection, so that the drain ends too. It is one hook, because each costs every request something.
 */
function admitRequests(app: FastifyInstance, options: AppOptions): ShutdownState {
  const { tracing = null, requestsMax = 2_000 } = options;
  const metrics = options.metrics.http;
  const state: ShutdownState = { closing: false };
  let admitted = 0;
  app.addHook('onRequest', (request, reply, done) => {
    const startMs = performance.now();
    // The pattern, never the path: a label's values must be bounded.
    const { config, url: route } = request.routeOptions;
    if (tracing !== null && !config?.vital)
      request.trace = tracing.begin(request.method, route, request.url, request.headers);
    const refusal = config?.vital ? null : refusalOf(state, admitted, requestsMax);
    const isAdmitted = !config?.vital && refusal === null;
    if (isAdmitted) admitted++;
    metrics.begun();
    // `close` comes in every case, also when the client goes away; the hook `onResponse` does not.
    reply.raw.on('close', () => {
      const status = reply.raw.writableEnded ? reply.raw.statusCode : STATUS_CLIENT_GONE;
      if (isAdmitted) admitted--;
      metrics.ended(
        request.method,
        route ?? UNMATCHED,
        status,
        (performance.now() - startMs) / 1000,
        request.trace?.traceId,
      );
      request.trace?.end(status);
    });
    if (refusal === null) done();
    else done(refusal);
  });
  app.addHook('preClose', (done) => {
    state.closing = true;
    done();
  });
  app.addHook('onSend', (_request, reply, _payload, done) => {
    if (state.closing) reply.header('Connection', 'close');
    done();
  });
  return state;
}

function refusalOf({ closing }: ShutdownState, admitted: number, requestsMax: number): ServiceError | null {
  if (closing) return new ServiceError('SHUTTING_DOWN', 'this node is shutting down: ask another one');
  if (admitted < requestsMax) return null;
  const message = `this node works on ${admitted} requests already: requires at most ${requestsMax}`;
  return new ServiceError('OVERLOADED', message);
}

/** Many clients send `Content-Type: application/json` with every request, also where there is no body; the schema says if one is needed. */
function acceptEmptyBodies(app: FastifyInstance): void {
  const parseJson = app.getDefaultJsonParser('error', 'error');
  app.addContentTypeParser('application/json', { parseAs: 'string' }, (request, body, done) => {
    if (body === '') return done(null, undefined);
    return parseJson(request, body as string, done);
  });
}

/** Bodies are taken literally: no coercion, no silent removal. Queries, paths and headers are texts, so numbers are read from them. */
function validateStrictly(app: FastifyInstance, formats: AppOptions['formats']): void {
  const literal = new Ajv({ verbose: true, formats });
  const textual = new Ajv({ verbose: true, coerceTypes: true, useDefaults: true });
  app.setValidatorCompiler(({ schema, httpPart }) => (httpPart === 'body' ? literal : textual).compile(schema));
  app.setSchemaErrorFormatter((errors, part) => schemaError(errors, part));
}

function answerErrors(app: FastifyInstance, logger: Logger, bodyBytesMax: number): void {
  const routes = new RouteTable();
  app.addHook('onRoute', ({ url, method }) => routes.add(url, [method].flat()));
  app.setErrorHandler((thrown, request, reply) => {
    const error = toServiceError(thrown, bodyBytesMax);
    if (error.code === 'INTERNAL')
      logger.error(
        {
          err: thrown,
          method: request.method,
          route: request.routeOptions.url ?? UNMATCHED,
          ...traceFields(request.trace),
        },
        'request failed',
      );
    return sendError(reply, error);
  });
  app.setNotFoundHandler((request, reply) => {
    const path = request.url.split('?', 1)[0]!;
    const methods = routes.methodsOf(path);
    if (methods.length === 0) return sendError(reply, new ServiceError('NOT_FOUND', `${path} does not exist`));
    const allowed = methods.join(', ');
    reply.header('Allow', allowed);
    return sendError(
      reply,
      new ServiceError('METHOD_NOT_ALLOWED', `${request.method} ${path}: requires one of ${allowed}`),
    );
  });
}

function addVitalRoutes(
  app: FastifyInstance,
  { metrics, ready, health = () => ({ status: 'ok' }) }: AppOptions,
  shutdown: ShutdownState,
): void {
  const config = { vital: true };
  app.get('/health', { config }, health);
  app.get('/ready', { config }, (_request, reply) => {
    const readiness = shutdown.closing ? { ready: false, reason: 'shutting down' } : ready();
    return reply.code(readiness.ready ? 200 : 503).send(readiness);
  });
  app.get('/metrics', { config }, async (_request, reply) => {
    const { contentType, body } = await metrics.exposition();
    return reply.header('Content-Type', contentType).send(body);
  });
}
