import type { FastifyInstance } from 'fastify';
import { addFaultRoutes } from '../kit/admin_routes.ts';
import { type AppOptions, createApp } from '../kit/http.ts';
import { requestOptions } from '../kit/request_options.ts';
import type { CounterNodeApi } from './api.ts';
import type { CounterConfig } from './config.ts';
import type { CounterFaults } from './faults/counter_faults.ts';
import { faultSetSchema } from './faults/fault_set.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

export interface CounterAppOptions extends Pick<AppOptions, 'logger' | 'metrics' | 'tracing'> {
  readonly config: Pick<CounterConfig, 'nodeId' | 'adminToken' | 'requestsMax'>;
  readonly node: CounterNodeApi;
  /** Only with `--faults`. */
  readonly faults?: Pick<CounterFaults, 'set' | 'apply' | 'misbehaves'> | null;
}

/** The HTTP interface of a node. */
export async function createCounterApp({
  config,
  node: honest,
  logger,
  metrics,
  tracing = null,
  faults = null,
}: CounterAppOptions): Promise<FastifyInstance> {
  const node = faults === null ? honest : misbehaving(honest, faults.misbehaves);
  const { requestsMax, nodeId, adminToken } = config;
  const app = await createApp({ logger, metrics, ready: () => node.ready(), requestsMax, nodeId, tracing });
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
  if (adminToken !== null && faults !== null) addFaultRoutes(app, faults, adminToken, faultSetSchema);
  return app;
}
