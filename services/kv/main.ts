/** The program `stress_node`: the only file of this system that reads the environment, handles signals and listens. */

import { setFlagsFromString } from 'node:v8';
import { VERSION } from '../../basics/version.ts';
import { seededFaultParts } from '../kit/fault_switches.ts';
import { startMonitoring } from '../kit/monitoring.ts';
import { type Running, runProgram } from '../kit/program.ts';
import { createKvApp } from './app.ts';
import { type KvConfig, parseKvConfig } from './config.ts';
import { KvFaults } from './faults/kv_faults.ts';
import { KvNode } from './node.ts';
import { withoutReplacementAdvice } from './replacement.ts';

/** Added to the advice to change a port: the other nodes' `--peers` must change too. */
const ALSO = " here and the same one in the other nodes' --peers";

await runProgram({
  command: 'stress_node',
  system: 'kv',
  version: VERSION,
  parsed: parseKvConfig(process.argv.slice(2), process.env),
  open: (config, running) =>
    open(config, { ...running, onFailure: (error) => running.onFailure(advised(error)) }).catch((error: Error) => {
      throw advised(error);
    }),
  portAdvice: (port, { peerPort }) => ({ flag: port === peerPort ? '--peer-port' : '--port', also: ALSO }),
});

/**
 * Per cent of what is alive after a full collection by which the heap may grow before the next one. V8's own choice, up to 300 on a large
 * machine, makes four times as much memory of a state that hardly changes in size; what is alive is little, so collecting it costs little.
 * It comes after the start, because modules that are loaded after a flag has changed cannot use the compile cache.
 */
setFlagsFromString('--heap-growing-percent=100');

/** Gameday sets `GAMEDAY_RUN_ID` for every process that it starts. */
function advised(error: Error): Error {
  return process.env.GAMEDAY_RUN_ID === undefined ? error : withoutReplacementAdvice(error);
}

async function open(config: KvConfig, running: Running): Promise<void> {
  const { version, logger, lifecycle, onFailure } = running;
  const { metrics, tracing } = await startMonitoring(config, running);
  const { dataDirectory } = config;
  const die = () => process.kill(process.pid, 'SIGKILL');
  const faults =
    config.adminToken === null ? null : new KvFaults({ ...seededFaultParts(logger, metrics), dataDirectory, die });
  const node = await KvNode.open(config, {
    logger,
    metrics,
    version,
    decorators: faults?.decorators,
    onFailure,
  });
  lifecycle.opened('node', () => node.close());
  const app = await createKvApp({ config, node, logger, metrics, tracing, faults });
  lifecycle.opened('app', () => app.close());
  const url = await app.listen({ host: config.host, port: config.port });
  logger.info({ url, peer_port: config.peerPort, data: dataDirectory }, 'listening');
}
