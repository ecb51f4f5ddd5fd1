import type { FastifyInstance } from 'fastify';
import { createNodeApp, type NodeAppOptions } from '../kit/node_app.ts';
import { requestOptions } from '../kit/request_options.ts';
import type { CounterNodeApi } from './api.ts';
import { faultSetSchema, type Misbehaviour } from './faults/fault_set.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

/** The HTTP interface of a node. */
export async function createCounterApp(
  options: NodeAppOptions<CounterNodeApi, Misbehaviour>,
): Promise<FastifyInstance> {
  const node = options.faults ? misbehaving(options.node, options.faults.misbehaves) : options.node;
  const app = await createNodeApp(options, faultSetSchema);
  for (const [verb, sign] of [
    ['increment', 1],
    ['decrement', -1],
  ] as const) {
    app.post<{ Params: { name: string }; Body: { by?: number } | null | undefined }>(
      `/counters/:name/${verb}`,
      { schema: { params: schemas.counterPath, body: schemas.amountBody, response: { 200: schemas.counterAnswer } } },
      (request) =>
        node.add(
          request.params.name,
          sign * (request.body?.by ?? 1),
          requestOptions(request.headers, performance.now(), request.trace),
        ),
    );
  }
  app.get<{ Params: { name: string } }>(
    '/counters/:name',
    { schema: { params: schemas.counterPath, response: { 200: schemas.counterValue } } },
    async (request) => node.get(request.params.name),
  );
  app.get<{ Querystring: { limit: number; after?: string } }>(
    '/counters',
    { schema: { querystring: schemas.listQuery, response: { 200: schemas.counterValues } } },
    async (request, reply) => {
      const { limit } = request.query;
      const { counters, next } = node.list(request.query);
      if (next !== undefined)
        reply.header('Link', `</counters?${new URLSearchParams({ limit: String(limit), after: next })}>; rel="next"`);
      return counters;
    },
  );
  app.get('/status', async () => node.status());
  return app;
}
