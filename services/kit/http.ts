import { Ajv } from 'ajv';
import Fastify, { type FastifyInstance } from 'fastify';
import type { Metrics } from '../../basics/metrics.ts';
import { Admission, UNMATCHED, type Visit } from './admission.ts';
import { ServiceError } from './errors.ts';
import { addFastPath } from './fast_path/fast_path.ts';
import { ClientErrors, schemaError, sendError, toServiceError } from './http_errors.ts';
import { addJsonRoute, type JsonRoute } from './json_route.ts';
import { type Logger, traceFields } from './logger.ts';
import { type RequestTrace, type RequestTracing, STATUS_CLIENT_GONE } from './request_spans.ts';
import { readJsonBodies, urlRefusal } from './request_text.ts';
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
  /** Routes that are also served by the [fast path](fast_path/README.md), where Fastify's hooks do not run. */
  readonly fastRoutes?: readonly JsonRoute[];
}

const REQUEST_TIMEOUT_MS = 30_000;
const PARAMETER_CHARACTERS_MAX = 4096;

/**
 * The application that every node builds on: /health, /ready, /metrics, request metrics, bounds, and one shape of error. It never
 * listens: `main.ts` does, tests use `inject()`.
 */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { bodyBytesMax = 1_048_576, requestsMax = 2_000, tracing = null, fastRoutes = [], nodeId, upgradeTo } = options;
  const clientErrors = new ClientErrors();
  const app = Fastify({
    bodyLimit: bodyBytesMax,
    // How long a part of a path may be is for each route's schema to say.
    routerOptions: { maxParamLength: PARAMETER_CHARACTERS_MAX },
    requestTimeout: REQUEST_TIMEOUT_MS,
    return503OnClosing: false,
    http: { shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === upgradeTo },
    clientErrorHandler: clientErrors.onError,
    frameworkErrors: (error, _request, reply) => void sendError(reply, toServiceError(error, bodyBytesMax)),
  });
  app.server.on('request', clientErrors.onRequest);
  app.decorateRequest('trace', null);
  const admission = new Admission(options.metrics.http, tracing, requestsMax);
  const headers: Record<string, string> = nodeId === undefined ? {} : { 'x-node-id': String(nodeId) };
  const errorOf = errorsOf(options.logger, bodyBytesMax);
  admitRequests(app, admission, headers);
  readJsonBodies(app);
  validateStrictly(app, options.formats);
  answerErrors(app, errorOf);
  addVitalRoutes(app, options, admission);
  for (const route of fastRoutes) addJsonRoute(app, route);
  if (fastRoutes.length > 0) addFastPath(app, { routes: fastRoutes, headers, admission, errorOf });
  return app;
}

/**
 * From the start of `app.close()` on, every answer ends its connection, so that the drain ends too.
 * @param headers of every response
 */
function admitRequests(app: FastifyInstance, admission: Admission, headers: Readonly<Record<string, string>>): void {
  // It is one hook, because each costs every request something.
  app.addHook('onRequest', (request, reply, done) => {
    const { config, url: route } = request.routeOptions;
    const visit = admission.begin(request, route, config?.vital === true);
    request.trace = visit.trace;
    reply.headers(headers);
    // `close` comes in every case, also when the client goes away; the hook `onResponse` does not.
    reply.raw.on('close', () => {
      admission.end(visit, reply.raw.writableEnded ? reply.raw.statusCode : STATUS_CLIENT_GONE);
    });
    const refusal = visit.refusal ?? urlRefusal(request.url);
    if (refusal === null) done();
    else done(refusal);
  });
  app.addHook('preClose', (done) => {
    admission.closing = true;
    done();
  });
  app.addHook('onSend', (_request, reply, _payload, done) => {
    if (admission.closing) reply.header('Connection', 'close');
    done();
  });
}

/** Bodies are taken literally: no coercion, no silent removal. Queries, paths and headers are texts, so numbers are read from them. */
function validateStrictly(app: FastifyInstance, formats: AppOptions['formats']): void {
  // Compiling the schema of schemas would take a tenth of a node's start. Unknown keywords are refused without it.
  const common = { verbose: true, validateSchema: false, code: { optimize: false } };
  const literal = new Ajv({ ...common, formats });
  // Ajv reads the text `Infinity` as an integer. With strict numbers it would then skip `minimum` and `maximum`.
  const textual = new Ajv({ ...common, coerceTypes: true, useDefaults: true, strictNumbers: false });
  app.setValidatorCompiler(({ schema, httpPart }) => (httpPart === 'body' ? literal : textual).compile(schema));
  app.setSchemaErrorFormatter((errors, part) => schemaError(errors, part));
}

type ErrorOf = (thrown: unknown, request: Pick<Visit, 'method' | 'route' | 'trace'>) => ServiceError;

/** What the client must not see of an error goes to the log. */
function errorsOf(logger: Logger, bodyBytesMax: number): ErrorOf {
  return (thrown, { method, route, trace }) => {
    const error = toServiceError(thrown, bodyBytesMax);
    if (error.code === 'INTERNAL')
      logger.error({ err: thrown, method, route, ...traceFields(trace) }, 'request failed');
    return error;
  };
}

function answerErrors(app: FastifyInstance, errorOf: ErrorOf): void {
  const routes = new RouteTable();
  app.addHook('onRoute', ({ url, method }) => routes.add(url, [method].flat()));
  app.setErrorHandler((thrown, { method, routeOptions, trace }, reply) =>
    sendError(reply, errorOf(thrown, { method, route: routeOptions.url ?? UNMATCHED, trace })),
  );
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
  admission: Admission,
): void {
  const config = { vital: true };
  app.get('/health', { config }, health);
  app.get('/ready', { config }, (_request, reply) => {
    const readiness = admission.closing ? { ready: false, reason: 'shutting down' } : ready();
    return reply.code(readiness.ready ? 200 : 503).send(readiness);
  });
  app.get('/metrics', { config }, async (_request, reply) => {
    const { contentType, body } = await metrics.exposition();
    return reply.header('Content-Type', contentType).send(body);
  });
}
