import { openTlsTransport } from './tls/tls_transport.ts';
import type { OpenTransport } from './transport.ts';

export const TRANSPORTS = ['tls', 'nats', 'libp2p'] as const;

const LIBP2P_PACKAGES = 'libp2p@3 @libp2p/tcp@11 @libp2p/noise@17 @libp2p/yamux@8 @multiformats/multiaddr@13';

/** Loads a library only when its transport is chosen. */
export async function chooseTransport(name: (typeof TRANSPORTS)[number], natsUrl: string): Promise<OpenTransport> {
  if (name === 'tls') return openTlsTransport;
  if (name === 'nats') return (await import('./nats.ts')).openNatsTransport.bind(null, natsUrl);
  try {
    return (await import('./libp2p.ts')).openLibp2pTransport;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'ERR_MODULE_NOT_FOUND') throw cause;
    throw new Error(`--transport libp2p needs additional packages: npm install ${LIBP2P_PACKAGES}`, { cause });
  }
}
