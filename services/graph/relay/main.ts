/** The program `graph_relay`: reads the environment, handles signals and listens. */
import { createMetrics } from '../../../basics/metrics.ts';
import { VERSION } from '../../../basics/version.ts';
import { type Running, runProgram } from '../../kit/program.ts';
import { parseRelayConfig, type RelayConfig } from '../config.ts';
import { greeted } from '../gun/greeting.ts';

await runProgram({
  command: 'graph_relay',
  system: 'graph',
  version: VERSION,
  parsed: parseRelayConfig(process.argv.slice(2), process.env),
  open,
});

async function open(config: RelayConfig, { version, logger, lifecycle }: Running): Promise<void> {
  const metrics = createMetrics({ info: { system: 'graph', node: `relay:${config.port}`, version } });
  const { createRelay } = await greeted(logger, () => import('./relay.ts'));
  const relay = await createRelay({ config, logger, metrics });
  lifecycle.opened('relay', () => relay.close());
  const url = await relay.listen({ host: config.host, port: config.port });
  logger.info({ url, open_to: config.token === null ? 'anyone who can connect' : 'nodes with the token' }, 'listening');
}
