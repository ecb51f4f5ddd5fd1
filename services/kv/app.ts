import type { FastifyInstance } from 'fastify';
import { createNodeApp, type NodeAppOptions } from '../kit/node_app.ts';
import type { KvNodeApi } from './api.ts';
import { addAdminRoutes, addClusterRoutes } from './cluster_routes.ts';
import { entryRoutes } from './entry_routes.ts';
import { faultSetSchema, type Misbehaviour } from './faults/fault_set.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

/** The HTTP interface of a node. */
export async function createKvApp(options: NodeAppOptions<KvNodeApi, Misbehaviour>): Promise<FastifyInstance> {
  const node = options.faults ? misbehaving(options.node, options.faults.misbehaves) : options.node;
  const app = await createNodeApp(options, faultSetSchema, { fastRoutes: entryRoutes(node) });
  app.get('/status', { schema: { response: { 200: schemas.nodeStatus } } }, () => node.status());
  addClusterRoutes(app, node);
  const { adminToken } = options.config;
  if (adminToken !== null) addAdminRoutes(app, node, adminToken);
  return app;
}
