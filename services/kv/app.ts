import type { FastifyInstance } from 'fastify';
import { addFaultRoutes } from '../kit/admin_routes.ts';
import { type AppOptions, createApp } from '../kit/http.ts';
import type { KvNodeApi } from './api.ts';
import { addAdminRoutes, addClusterRoutes } from './cluster_routes.ts';
import type { KvConfig } from './config.ts';
import { entryRoutes } from './entry_routes.ts';
import { faultSetSchema } from './faults/fault_set.ts';
import type { FaultSwitches } from './faults/fault_switches.ts';
import { misbehaving } from './faults/misbehaving_node.ts';
import * as schemas from './schemas.ts';

export interface KvAppOptions extends Pick<AppOptions, 'logger' | 'metrics' | 'tracing'> {
  readonly config: Pick<KvConfig, 'nodeId' | 'adminToken' | 'bodyBytesMax' | 'requestsMax'>;
  readonly node: KvNodeApi;
  /** Only with `--faults`. */
  readonly faults?: Pick<FaultSwitches, 'set' | 'apply' | 'misbehaves'> | null;
}

/** The HTTP interface of a node. */
export async function createKvApp({
  config,
  node: honest,
  logger,
  metrics,
  tracing = null,
  faults = null,
}: KvAppOptions): Promise<FastifyInstance> {
  const node = faults === null ? honest : misbehaving(honest, faults.misbehaves);
  const { bodyBytesMax, requestsMax, nodeId } = config;
  const app = await createApp({
    logger,
    metrics,
    tracing,
    ready: () => node.ready(),
    bodyBytesMax,
    requestsMax,
    nodeId,
    fastRoutes: entryRoutes(node),
  });
  app.get('/status', { schema: { response: { 200: schemas.nodeStatus } } }, () => node.status());
  addClusterRoutes(app, node);
  if (config.adminToken !== null) {
    addAdminRoutes(app, node, config.adminToken);
    if (faults !== null) addFaultRoutes(app, faults, config.adminToken, faultSetSchema);
  }
  return app;
}
