import type { FastifyInstance } from 'fastify';
import { addFaultRoutes, type FaultControl } from './admin_routes.ts';
import { type AppOptions, createApp } from './http.ts';

/** The parts from which a system builds the HTTP interface of its node. */
export interface NodeAppOptions<Node, Misbehaviour> extends Pick<AppOptions, 'logger' | 'metrics' | 'tracing'> {
  readonly config: Pick<AppOptions, 'nodeId' | 'requestsMax' | 'bodyBytesMax'> & { readonly adminToken: string | null };
  readonly node: Node;
  /** A node has faults only with `--faults`. */
  readonly faults?: (FaultControl & { readonly misbehaves: (how: Misbehaviour) => boolean }) | null;
}

/**
 * Creates the application of a node, with the routes for faults if it has any. The system adds its own routes.
 * @param faultSetSchema JSON Schema of the sets of faults that this node takes
 */
export async function createNodeApp(
  { config, node, logger, metrics, tracing, faults }: NodeAppOptions<Pick<AppOptions, 'ready'>, never>,
  faultSetSchema: object,
  own: Pick<AppOptions, 'health' | 'formats' | 'fastRoutes'> = {},
): Promise<FastifyInstance> {
  const { nodeId, requestsMax, bodyBytesMax, adminToken } = config;
  const ready = () => node.ready();
  const app = await createApp({ logger, metrics, tracing, ready, nodeId, requestsMax, bodyBytesMax, ...own });
  if (adminToken !== null && faults) addFaultRoutes(app, faults, adminToken, faultSetSchema);
  return app;
}
