import { obtainCertificates } from '../../../kit/certificates.ts';
import type { Logger } from '../../../kit/logger.ts';
import { PeerLink, type PeerPlace } from './peer_link.ts';
import { PeerListener } from './peer_listener.ts';

/** Frames between processes. They may be lost, never changed; those of one process arrive in order. */
export interface Transport {
  /** @param frame is not to be changed afterwards. @returns false when it was dropped: the peer is away, or its queue is full */
  send(process: number, frame: Uint8Array): boolean;
  peers(): readonly PeerStatus[];
  close(): Promise<void>;
}

export interface PeerStatus {
  readonly process: number;
  /** HOST:PORT */
  readonly address: string;
  /** It takes frames. */
  readonly connected: boolean;
  /** The key exchange that was negotiated; null while there is no connection. */
  readonly group: string | null;
  readonly protocol: string | null;
}

export interface TlsTransportOptions {
  readonly process: number;
  readonly host: string;
  readonly port: number;
  /** All others; `address` is HOST:PORT. */
  readonly peers: readonly { readonly process: number; readonly address: string }[];
  /** Of the certificate authority that all processes share; made by whichever starts first. */
  readonly directory: string;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
  /**
   * Called for each frame, in order; a view of a larger buffer, so what is kept of it should be copied. Nothing more is read from this process until
   * what it returns has resolved. A `MalformedError` that it throws ends the connection.
   */
  readonly onFrame: (process: number, frame: Uint8Array) => Promise<void> | null;
  /** Frames can be sent to it from now on, or no longer. */
  readonly onPeer?: (process: number, connected: boolean) => void;
  /** Between two signs of life; 1,000 unless given. */
  readonly checkMs?: number;
}

/** Mutual TLS 1.3, quantum-resistant in key exchange and certificates. @throws CertificateError, and when the port is taken */
export async function openTlsTransport(options: TlsTransportOptions): Promise<Transport> {
  const { process, host, port, peers, directory, logger, onFrame, onPeer, checkMs = 1000 } = options;
  const certificates = await obtainCertificates(directory, process, 'ML-DSA-65');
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
    links.set(peer, new PeerLink(placeOf(peer, address), { certificates, checkMs, onState }));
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
