import { Ajv } from 'ajv';
import Fastify, { type FastifyInstance } from 'fastify';
import type { Metrics } from '../../basics/metrics.ts';
import { Admission, type InFlightRequest, UNMATCHED } from './admission.ts';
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
    /** A vital route is served even when the node is overloaded or shutting down, so that monitoring keeps working. */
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
  /** The default is 1 MiB. */
  readonly bodyBytesMax?: number;
  /** Concurrent requests beyond this number are refused with OVERLOADED. The default is 2,000. */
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
  /** Comes from `startTelemetry`. It is null when tracing is off. */
  readonly tracing?: RequestTracing | null;
  /** Routes that are also served by the [fast path](fast_path/README.md), where Fastify's hooks do not run. */
  readonly fastRoutes?: readonly JsonRoute[];
}

const REQUEST_TIMEOUT_MS = 30_000;
const PARAMETER_CHARACTERS_MAX = 4096;

/**
 * Creates the application that every node builds on, with /health, /ready, /metrics, request metrics, limits and one format
 * for errors. It does not listen: `main.ts` does that, and tests use `inject()`.
 */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { bodyBytesMax = 1_048_576, requestsMax = 2_000, tracing = null, fastRoutes = [], nodeId, upgradeTo } = options;
  const clientErrors = new ClientErrors();
  const app = Fastify({
    bodyLimit: bodyBytesMax,
    // The schema of each route limits the length of its parameters.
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
  const toError = createErrorConverter(options.logger, bodyBytesMax);
  admitRequests(app, admission, headers);
  readJsonBodies(app);
  validateStrictly(app, options.formats);
  answerErrors(app, toError);
  addVitalRoutes(app, options, admission);
  for (const route of fastRoutes) addJsonRoute(app, route);
  if (fastRoutes.length > 0) addFastPath(app, { routes: fastRoutes, headers, admission, toError });
  return app;
}

/**
 * Passes each request through admission. After `app.close()`, every response closes its connection, so that draining ends.
 * @param headers the headers that every response gets
 */
function admitRequests(app: FastifyInstance, admission: Admission, headers: Readonly<Record<string, string>>): void {
  // All of this is in one hook, because each hook slows every request.
  app.addHook('onRequest', (request, reply, done) => {
    const { config, url: route } = request.routeOptions;
    const inFlight = admission.begin(request, route, config?.vital === true);
    request.trace = inFlight.trace;
    reply.headers(headers);
    // Unlike the hook `onResponse`, the event `close` also fires when the client disconnects.
    reply.raw.on('close', () => {
      admission.end(inFlight, reply.raw.writableEnded ? reply.raw.statusCode : STATUS_CLIENT_GONE);
    });
    const refusal = inFlight.refusal ?? urlRefusal(request.url);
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

/** Validates bodies without coercing or removing fields. Queries, paths and headers are texts, so their numbers are coerced. */
function validateStrictly(app: FastifyInstance, formats: AppOptions['formats']): void {
  // Compiling the schema of schemas would take a tenth of a node's start. Unknown keywords are refused without it.
  const common = { verbose: true, validateSchema: false, code: { optimize: false } };
  const literal = new Ajv({ ...common, formats });
  // Ajv reads the text `Infinity` as an integer. With strict numbers it would then skip `minimum` and `maximum`.
  const textual = new Ajv({ ...common, coerceTypes: true, useDefaults: true, strictNumbers: false });
  app.setValidatorCompiler(({ schema, httpPart }) => (httpPart === 'body' ? literal : textual).compile(schema));
  app.setSchemaErrorFormatter((errors, part) => schemaError(errors, part));
}

type ErrorConverter = (thrown: unknown, request: Pick<InFlightRequest, 'method' | 'route' | 'trace'>) => ServiceError;

/** Returns a function that converts a thrown value to the error to send. It logs the details that the client must not see. */
function createErrorConverter(logger: Logger, bodyBytesMax: number): ErrorConverter {
  return (thrown, { method, route, trace }) => {
    const error = toServiceError(thrown, bodyBytesMax);
    if (error.code === 'INTERNAL')
      logger.error({ err: thrown, method, route, ...traceFields(trace) }, 'request failed');
    return error;
  };
}

function answerErrors(app: FastifyInstance, toError: ErrorConverter): void {
  const routes = new RouteTable();
  app.addHook('onRoute', ({ url, method }) => routes.add(url, [method].flat()));
  app.setErrorHandler((thrown, { method, routeOptions, trace }, reply) =>
    sendError(reply, toError(thrown, { method, route: routeOptions.url ?? UNMATCHED, trace })),
  );
  app.setNotFoundHandler((request, reply) => {
    const path = request.url.split('?', 1)[0]!;
    const methods = routes.allowedMethods(path);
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
