import { createHash, randomUUID } from 'node:crypto';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { addFaultRoutes } from '../../kit/admin_routes.ts';
import { ServiceError } from '../../kit/errors.ts';
import { createApp } from '../../kit/http.ts';
import type { Logger } from '../../kit/logger.ts';
import type { Metrics } from '../../kit/metrics.ts';
import { requestOptions } from '../../kit/request_options.ts';
import type { RequestTracing } from '../../kit/request_spans.ts';
import type { ChangeAnswer, ChangeRequestOptions, GraphNodeApi } from './api.ts';
import type { GraphConfig } from './config.ts';
import type { ChangeRequest } from './core/author.ts';
import { type Action, type ElementKind, isPropertyValue, type PropertyValue } from './core/operation.ts';
import type { ListQuery } from './core/replica.ts';
import { faultSetSchema } from './faults/fault_set.ts';
import type { GraphFaults } from './faults/graph_faults.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

export interface GraphAppOptions {
  readonly config: Pick<GraphConfig, 'nodeId' | 'adminToken' | 'requestsMax'>;
  readonly node: GraphNodeApi;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly tracing?: RequestTracing | null;
  /** Only with `--faults`. */
  readonly faults?: Pick<GraphFaults, 'set' | 'apply' | 'misbehaves'> | null;
}

type Content = Readonly<Record<string, unknown>>;
interface CreateBody {
  readonly id?: string;
  readonly type: string;
  readonly from?: string;
  readonly to?: string;
  readonly properties?: Content;
}

/** In an answer: the time of the last thing that it shows. In a request: the change comes after that, whatever the clocks of the nodes say. */
const TIME = 'graph-time';
/** In a request: see `ChangeRequest.sent`. */
const SENT = 'graph-sent';

/** The HTTP interface of a node. */
export async function createGraphApp({
  config,
  node: honest,
  logger,
  metrics,
  tracing = null,
  faults = null,
}: GraphAppOptions): Promise<FastifyInstance> {
  const node = faults === null ? honest : misbehaving(honest, faults.misbehaves);
  const { requestsMax, nodeId, adminToken } = config;
  const health = () => ({ nodeId, healthy: true, sync: node.sync(), stats: node.stats() });
  const app = await createApp({ logger, metrics, ready: () => node.ready(), requestsMax, nodeId, tracing, health });
  addElementRoutes(app, node, 'node', schemas.nodeBody, schemas.nodeQuery);
  addElementRoutes(app, node, 'edge', schemas.edgeBody, schemas.edgeQuery);
  app.get<{ Querystring: { limit: number } }>(
    '/history',
    { schema: { querystring: schemas.historyQuery } },
    async (request) => {
      const { count, changes } = node.history(request.query.limit);
      const shown = changes.map(({ heard, outcome, operation }) => {
        const { time, written, ...what } = operation;
        // `orderedAt` is what decides between two changes: by the clock of its author, or later.
        return {
          heardAt: isoTime(heard),
          writtenAt: isoTime(written),
          orderedAt: isoTime(time / 1000),
          outcome,
          ...what,
        };
      });
      return { success: true, count, history: shown };
    },
  );
  app.post('/history/clear', async () => {
    node.clearHistory();
    return { success: true };
  });
  app.get('/stats', async () => ({ nodeId, stats: node.stats(), syncStatus: node.sync() }));
  app.get('/status', async () => node.status());
  if (adminToken !== null && faults !== null) addFaultRoutes(app, faults, adminToken, faultSetSchema);
  return app;
}

function addElementRoutes(
  app: FastifyInstance,
  node: GraphNodeApi,
  element: ElementKind,
  body: object,
  querystring: object,
): void {
  const path = `/${element}s`;
  app.post<{ Body: CreateBody }>(path, { schema: { body } }, async (request, reply) => {
    const { id, type, from, to, properties = {} } = request.body;
    const { idempotencyKey } = requestOptions(request.headers, performance.now());
    const ends = from === undefined ? {} : { from, to: to! };
    const action: Action = { action: 'put', type, properties: checkedProperties(properties, false), ...ends };
    const change = { element, id: checkedId(id) ?? idFor(idempotencyKey), action, isCreatedOnce: id === undefined };
    const answer = await carryOut(node, change, request, reply);
    reply.code(answer.repeated ? 200 : 201);
    return { success: true, [element]: answer.element };
  });
  app.get<{ Querystring: ListQuery }>(path, { schema: { querystring } }, async (request, reply) => {
    const { elements, count, next } = node.list(element, request.query);
    if (next !== undefined) {
      const query = new URLSearchParams({ ...request.query, limit: String(request.query.limit), after: next });
      reply.header('Link', `<${path}?${query}>; rel="next"`);
    }
    reply.header(TIME, node.time);
    return { success: true, count, [`${element}s`]: elements };
  });
  const one = { schema: { params: schemas.elementPath } };
  app.get<{ Params: { id: string } }>(`${path}/:id`, one, async (request, reply) => {
    reply.header(TIME, node.time);
    return { success: true, [element]: node.get(element, request.params.id) };
  });
  app.patch<{ Params: { id: string }; Body: { properties: Content } }>(
    `${path}/:id`,
    { schema: { ...one.schema, body: schemas.changeBody } },
    async (request, reply) => {
      const properties = checkedProperties(request.body.properties, true);
      const change = { element, id: request.params.id, action: { action: 'change', properties } } as const;
      const answer = await carryOut(node, change, request, reply);
      return { success: true, [element]: answer.element };
    },
  );
  app.delete<{ Params: { id: string } }>(`${path}/:id`, one, async (request, reply) => {
    const change = { element, id: request.params.id, action: { action: 'remove' } } as const;
    await carryOut(node, change, request, reply);
    return { success: true };
  });
}

/** Makes a change as the headers say. A refusal has a `Graph-Time`, too. */
async function carryOut(
  node: GraphNodeApi,
  change: ChangeRequest,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<ChangeAnswer> {
  const options = changeOptions(request, node);
  const sent = sentTime(request, node);
  try {
    const answer = await node.change({ ...change, sent }, options);
    reply.header(TIME, answer.time);
    return answer;
  } catch (error) {
    reply.header(TIME, node.time);
    throw error;
  }
}

/** A path that ends with one of these names another one. */
function checkedId(id: string | undefined): string | undefined {
  if (id !== '.' && id !== '..') return id;
  throw new ServiceError('VALIDATION', `body.id = ${JSON.stringify(id)}: an id cannot be . or ..`);
}

/** The same for the same key, so that a request that is sent again, even to another node, makes nothing new. */
function idFor(idempotencyKey: string | undefined): string {
  if (idempotencyKey === undefined) return randomUUID();
  return createHash('sha256').update(idempotencyKey).digest('hex').slice(0, 32);
}

/** A client may know of a time that this node has not heard of yet. It is ahead of the wall clock by as much as the clock of some node is. */
const AHEAD_MS_MAX = 2 * 3_600_000;

function changeOptions(request: FastifyRequest, node: GraphNodeApi): ChangeRequestOptions {
  const options = requestOptions(request.headers, performance.now(), request.trace);
  const header = request.headers[TIME];
  if (header === undefined) return options;
  const after = Number(header);
  if (!Number.isSafeInteger(after) || after < 0 || after > latestTime(node))
    throw new ServiceError(
      'VALIDATION',
      'header Graph-Time: requires the Graph-Time of an answer from a node of this graph',
    );
  return { ...options, after };
}

function sentTime(request: FastifyRequest, node: GraphNodeApi): number | undefined {
  const header = request.headers[SENT];
  if (header === undefined) return undefined;
  const sent = Number(header);
  if (Number.isSafeInteger(sent) && sent > 0 && sent <= latestTime(node) + 1) return sent;
  throw new ServiceError(
    'VALIDATION',
    'header Graph-Sent: requires whole microseconds since 1970, at most two hours ahead',
  );
}

function latestTime({ time }: GraphNodeApi): number {
  return Math.max(time, (Date.now() + AHEAD_MS_MAX) * 1000);
}

function checkedProperties(properties: Content, mayRemove: false): Readonly<Record<string, PropertyValue>>;
function checkedProperties(properties: Content, mayRemove: true): Readonly<Record<string, PropertyValue | null>>;
function checkedProperties(properties: Content, mayRemove: boolean): Content {
  if (mayRemove && Object.keys(properties).length === 0)
    throw new ServiceError('VALIDATION', 'body.properties = {}: requires at least one property to change');
  const wrong = Object.entries(properties).find(
    ([, value]) => !isPropertyValue(value) && !(mayRemove && value === null),
  );
  if (wrong === undefined) return properties;
  const [name, value] = wrong;
  const kind =
    typeof value === 'number'
      ? 'too large a number'
      : value === null
        ? 'null'
        : Array.isArray(value)
          ? 'a list with something else in it'
          : 'an object';
  throw new ServiceError(
    'VALIDATION',
    `body: properties.${name.slice(0, 80)} is ${kind}: requires a string, a number, a boolean, or a list of these${mayRemove ? '; null removes it' : ''}`,
  );
}

function isoTime(milliseconds: number): string {
  return new Date(milliseconds).toISOString();
}
