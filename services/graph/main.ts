/** The program `graph_node`: reads the environment, handles signals and listens. */
import { VERSION } from '../../basics/version.ts';
import { seededFaultParts } from '../kit/fault_switches.ts';
import { startMonitoring } from '../kit/monitoring.ts';
import { type Running, runProgram } from '../kit/program.ts';
import { createGraphApp } from './app.ts';
import { type GraphConfig, parseGraphConfig } from './config.ts';
import { GraphFaults } from './faults/graph_faults.ts';
import { greeted } from './gun/greeting.ts';

await runProgram({
  command: 'graph_node',
  system: 'graph',
  version: VERSION,
  parsed: parseGraphConfig(process.argv.slice(2), process.env),
  open,
});

async function open(config: GraphConfig, running: Running): Promise<void> {
  const { version, logger, lifecycle, onFailure } = running;
  const { metrics, tracing } = await startMonitoring(config, running, { hasOwnExemplars: true });
  const faults = config.adminToken === null ? null : new GraphFaults(seededFaultParts(logger, metrics));
  const { GraphNode } = await greeted(logger, () => import('./node.ts'));
  const node = await GraphNode.open(config, {
    logger,
    metrics,
    version,
    onFailure,
    decorators: faults?.decorators,
  });
  lifecycle.opened('node', () => node.close());
  const app = await createGraphApp({ config, node, logger, metrics, tracing, faults });
  lifecycle.opened('app', () => app.close());
  const url = await app.listen({ host: config.host, port: config.port });
  logger.info({ url, relays: config.relays, data: config.dataDirectory }, 'listening');
}
