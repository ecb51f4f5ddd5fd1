import type { FastifyInstance } from 'fastify';
import { addFaultRoutes } from '../../kit/admin_routes.ts';
import { errorBody, ServiceError } from '../../kit/errors.ts';
import { createApp } from '../../kit/http.ts';
import type { Logger } from '../../kit/logger.ts';
import type { Metrics } from '../../kit/metrics.ts';
import type { RequestTracing } from '../../kit/request_spans.ts';
import type { AvalancheNodeApi, BatchItem, Submission, TransactionBody } from './api.ts';
import type { AvalancheConfig } from './config.ts';
import type { AvalancheFaults } from './faults/avalanche_faults.ts';
import { faultSetSchema } from './faults/fault_set.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

export interface AvalancheAppOptions {
  readonly config: Pick<AvalancheConfig, 'nodeId' | 'adminToken' | 'requestsMax'>;
  readonly node: AvalancheNodeApi;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly tracing?: RequestTracing | null;
  /** Only with `--faults`. */
  readonly faults?: Pick<AvalancheFaults, 'set' | 'apply' | 'misbehaves'> | null;
}

type SubmissionBody = TransactionBody | { readonly transactions: readonly TransactionBody[] };

const ACCEPTED = 202;

/** The HTTP interface of a process. */
export async function createAvalancheApp({
  config,
  node: honest,
  logger,
  metrics,
  tracing = null,
  faults = null,
}: AvalancheAppOptions): Promise<FastifyInstance> {
  const { requestsMax, nodeId, adminToken } = config;
  const node = faults === null ? honest : misbehaving(honest, faults.misbehaves);
  const app = await createApp({ logger, metrics, ready: () => node.ready(), requestsMax, nodeId, tracing });
  app.post<{ Body: SubmissionBody }>(
    '/transactions',
    {
      schema: { body: schemas.submission },
      onRequest: async () => node.admit(),
      // What is refused before the node sees it: it counts the rest.
      onError: (_request, _reply, error, done) => {
        const { code, validation } = error;
        if (code === 'FST_ERR_CTP_BODY_TOO_LARGE') node.refuse('size');
        else if (validation !== undefined || code?.startsWith('FST_ERR_CTP')) node.refuse('malformed');
        done();
      },
    },
    async ({ body }, reply) => {
      if ('transactions' in body) {
        reply.code(ACCEPTED);
        return { transactions: await Promise.all(body.transactions.map((each) => itemOf(node.submit(each)))) };
      }
      const { repeated, transaction } = await node.submit(body);
      reply.code(repeated ? 200 : ACCEPTED);
      return transaction;
    },
  );
  const one = { schema: { params: schemas.idPath } };
  app.get<{ Params: { id: string } }>('/transactions/:id', one, async ({ params }) => node.transaction(params.id));
  app.get<{ Params: { id: string } }>('/vertices/:id', one, ({ params }) => node.vertex(params.id));
  app.get('/status', async () => node.status());
  app.get('/peers', async () => ({ peers: node.peers() }));
  if (adminToken !== null && faults !== null) addFaultRoutes(app, faults, adminToken, faultSetSchema);
  return app;
}

/** One of a batch: what is wrong with it does not concern the others. */
async function itemOf(submission: Promise<Submission>): Promise<BatchItem> {
  try {
    return (await submission).transaction;
  } catch (error) {
    if (error instanceof ServiceError) return errorBody(error);
    throw error;
  }
}
