import { type Peer, peersOf } from './peer.ts';
import { FRAME_BYTES_MAX, type OpenTransport } from './transport.ts';

/** A network without sockets, for several `AvalancheNode`s in one program. All that are opened with the result reach each other. */
export function inProcessNetwork(): OpenTransport {
  const members = new Map<number, ReadonlyMap<number, Peer>>();
  return async (options) => {
    const peers = peersOf(options);
    /** This process, as another one sees it. */
    const at = (process: number) => members.get(process)?.get(options.process);
    members.set(options.process, peers);
    for (const [process, peer] of peers) {
      if (at(process) === undefined) continue;
      peer.heard();
      at(process)!.heard();
    }
    return {
      send: (process, frame) => frame.length <= FRAME_BYTES_MAX && (at(process)?.receive(frame) ?? false),
      peers: () => [...peers.values()].map((peer) => peer.status('in-process')),
      async close() {
        if (members.get(options.process) !== peers) return;
        members.delete(options.process);
        for (const process of peers.keys()) at(process)?.lost('it was closed');
      },
    };
  };
}
