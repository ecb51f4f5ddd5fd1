/** The program `counter_node`: the only file of this system that reads the environment, handles signals and listens. */
import { VERSION } from '../../basics/version.ts';
import { seededFaultParts } from '../kit/fault_switches.ts';
import { startMonitoring } from '../kit/monitoring.ts';
import { type Running, runProgram } from '../kit/program.ts';
import { createCounterApp } from './app.ts';
import { type CounterConfig, parseCounterConfig } from './config.ts';
import { CounterFaults } from './faults/counter_faults.ts';
import { CounterNode } from './node.ts';

await runProgram({
  command: 'counter_node',
  system: 'counter',
  version: VERSION,
  parsed: parseCounterConfig(process.argv.slice(2), process.env),
  open,
});

async function open(config: CounterConfig, running: Running): Promise<void> {
  const { version, logger, lifecycle, onFailure } = running;
  const { metrics, tracing } = await startMonitoring(config, running);
  const faults = config.adminToken === null ? null : new CounterFaults(seededFaultParts(logger, metrics));
  const node = await CounterNode.open(config, {
    logger,
    metrics,
    version,
    onFailure,
    isTracing: tracing !== null,
    decorators: faults?.decorators,
  });
  lifecycle.opened('node', () => node.close());
  const app = await createCounterApp({ config, node, logger, metrics, tracing, faults });
  lifecycle.opened('app', () => app.close());
  const url = await app.listen({ host: config.host, port: config.port });
  logger.info({ url, nats: config.servers, data: config.dataDirectory }, 'listening');
}
