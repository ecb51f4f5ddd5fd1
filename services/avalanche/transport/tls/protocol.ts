import type { TLSSocket } from 'node:tls';
import { type NodeCertificates, peerIdentity } from '../../../kit/certificates.ts';
import { FRAME_BYTES_MAX, PROTOCOL } from '../transport.ts';

/** The only key exchange: classical and quantum-resistant at once (draft-ietf-tls-ecdhe-mlkem). */
const GROUP = 'X25519MLKEM768';

/** A frame for when there is nothing to say: whatever comes is answered. */
export const NOTHING = new Uint8Array();
/** Said by a listener when it accepts a peer, and now and then while it hears from it. */
export const ANSWER: Uint8Array = new Uint8Array(1);

/** The first byte of everything else that is sent. All kinds but `frame` go on with a process, in two bytes. */
export const KIND = {
  /** For the receiver itself. */
  frame: 0,
  /** The forwarder of a new tunnel, and its key. */
  key: 1,
  /** For whom a packet of a tunnel is, and the packet. */
  forward: 2,
  /** From whom it is, and the packet. */
  forwarded: 3,
} as const;
export const FRAME_HEAD = Uint8Array.of(KIND.frame);
export const ADDRESSED_BYTES = 3;
/** The longest frame, with room for its head and the seal of a tunnel. */
export const SENT_BYTES_MAX = FRAME_BYTES_MAX + 32;

export function headOf(kind: number, process: number): Uint8Array {
  return Uint8Array.of(kind, process >> 8, process & 255);
}

/** For both sides. */
export function tlsOptions({ authority, certificate, key }: NodeCertificates) {
  return {
    ca: authority,
    cert: certificate,
    key,
    minVersion: 'TLSv1.3',
    // The default is what NODE_TLS_REJECT_UNAUTHORIZED says.
    rejectUnauthorized: true,
    ecdhCurve: GROUP,
    sigalgs: 'mldsa65',
    ALPNProtocols: [PROTOCOL] as string[],
  } as const;
}

/** @returns the process that a certificate names, or why it is none of this cluster */
export function processOf(alternativeNames: string | undefined, clusterId: string): number | string {
  const identity = peerIdentity(alternativeNames);
  return identity?.clusterId === clusterId
    ? identity.nodeId
    : 'its certificate does not belong to a process of this cluster';
}

/** Only the side that has dialled can tell. */
export function groupOf(socket: TLSSocket): string | null {
  // Not in Node's types: of a key encapsulation it is `{ type: 'TLSGroup', name }`.
  return (socket.getEphemeralKeyInfo() as { readonly name?: string } | null)?.name ?? null;
}
