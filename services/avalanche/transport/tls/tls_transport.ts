import { createSecureContext } from 'node:tls';
import { obtainCertificates } from '../../../../kit/certificates.ts';
import { CHECK_MS, type Transport, type TransportOptions } from '../transport.ts';
import { PeerLink, type PeerPlace } from './peer_link.ts';
import { PeerListener } from './peer_listener.ts';
import { tlsOptions } from './protocol.ts';

/** Mutual TLS 1.3, quantum-resistant in key exchange and certificates. @throws CertificateError, and when the port is taken */
export async function openTlsTransport(options: TransportOptions): Promise<Transport> {
  const { process, host, port, peers, directory, logger, onFrame, onPeer, checkMs = CHECK_MS } = options;
  const certificates = await obtainCertificates(directory, process, 'ML-DSA-65');
  const secureContext = createSecureContext(tlsOptions(certificates));
  const links = new Map<number, PeerLink>();
  const listener = new PeerListener(certificates, checkMs, {
    connected: (peer) => {
      links.get(peer)?.dialNow();
      return links.has(peer);
    },
    frame: onFrame,
    refused: (address, reason) => logger.warn({ address, reason }, 'refused a connection'),
  });
  await listener.listen(host, port);
  for (const { process: peer, address } of peers) {
    let wasOpen = false;
    let lastReason: string | null = null;
    const onState = (isOpen: boolean, reason: string | null) => {
      // While a peer is away, each attempt fails in the same way.
      if (isOpen) logger.info({ peer, address }, 'connected to a peer');
      else if (reason !== lastReason) logger.warn({ peer, address, reason }, 'no connection to a peer');
      lastReason = reason;
      if (isOpen !== wasOpen) onPeer?.(peer, isOpen);
      wasOpen = isOpen;
    };
    links.set(peer, new PeerLink(placeOf(peer, address), { certificates, secureContext, checkMs, onState }));
  }
  return {
    send: (peer, frame) => links.get(peer)?.send(frame) ?? false,
    peers: () =>
      peers.map(({ process: peer, address }) => {
        const { isOpen: connected, group, protocol } = links.get(peer)!;
        return { process: peer, address, connected, group, protocol };
      }),
    close: async () => {
      await Promise.all([...links.values()].map((link) => link.close()));
      await listener.close();
    },
  };
}

/** @param address HOST:PORT, an IPv6 host in brackets */
function placeOf(process: number, address: string): PeerPlace {
  const { hostname, port } = new URL(`tls://${address}`);
  return { process, host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) };
}
