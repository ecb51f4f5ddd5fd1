/** Takes OTLP's usual ports on loopback for the run, if they are free. An exporter whose address is in the code often has one. */

import type { Socket } from 'node:net';
import { portOwner } from '../../../basics/port_owner.ts';
import { OTLP_PORTS } from '../../inputs/telemetry/variables.ts';
import { readSockets, socketName } from '../../programs/process/connections.ts';
import { type Entrance, openEntrance, relayTo } from '../../programs/relay.ts';
import type { ClusterDriver } from '../../run/index.ts';

export function withOtlpPorts(driver: ClusterDriver, ports: readonly number[] = OTLP_PORTS): ClusterDriver {
  const entrances: Entrance[] = [];
  const start: ClusterDriver['start'] = async (options, run) => {
    // The members come first, since one may be a collector.
    const cluster = await driver.start(options, run);
    // Trials and the sides of a gate run side by side, and keep no pushes.
    if (!options.redirectsExporters || options.onRedirected === undefined) return cluster;
    // What other programs of this machine push must not get into the run.
    const take = async (socket: Socket) => {
      const sockets = await readSockets(cluster.all.flatMap(({ member }) => member.processes?.ids() ?? []));
      const sender = sockets.get(socketName({ port: socket.remotePort!, peerPort: socket.localPort! }));
      if (sender?.pid === undefined) socket.destroy();
      else relayTo(Number(new URL(options.otlpEndpoint!).port), socket);
    };
    // macOS would let the run listen beside a collector that has the port on all addresses.
    const free = ports.filter((port) => portOwner(port) === undefined);
    const opened = await Promise.all(free.map((port) => openEntrance('127.0.0.1', port, take).catch(() => [])));
    entrances.push(...opened.flat());
    return cluster;
  };
  const close = async () => {
    for (const entrance of entrances.splice(0)) entrance.close();
    await driver.close?.();
  };
  return { ...driver, start, close };
}
