import type { FastifyInstance } from 'fastify';
import { createNodeApp, type NodeAppOptions } from '../kit/node_app.ts';
import type { GraphNodeApi } from './api.ts';
import { changeRoutes, TIME } from './change_routes.ts';
import type { ElementKind } from './core/operation.ts';
import type { ListQuery } from './core/replica.ts';
import { faultSetSchema, type Misbehaviour } from './faults/fault_set.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

/** The HTTP interface of a node. */
export async function createGraphApp(options: NodeAppOptions<GraphNodeApi, Misbehaviour>): Promise<FastifyInstance> {
  const node = options.faults ? misbehaving(options.node, options.faults.misbehaves) : options.node;
  const { nodeId } = options.config;
  const health = () => ({ nodeId, healthy: true, sync: node.sync(), stats: node.stats() });
  const fastRoutes = [...changeRoutes(node, 'node', schemas.nodeBody), ...changeRoutes(node, 'edge', schemas.edgeBody)];
  const app = await createNodeApp(options, faultSetSchema, { health, fastRoutes });
  addReadRoutes(app, node, 'node', schemas.nodeQuery);
  addReadRoutes(app, node, 'edge', schemas.edgeQuery);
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
  return app;
}

function addReadRoutes(app: FastifyInstance, node: GraphNodeApi, element: ElementKind, querystring: object): void {
  const path = `/${element}s`;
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
}

function isoTime(milliseconds: number): string {
  return new Date(milliseconds).toISOString();
}
