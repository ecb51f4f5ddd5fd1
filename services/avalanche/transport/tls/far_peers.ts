import type { FarPeer } from './far_peer.ts';

/** The time of a check is divided into so many turns, so that not all peers are checked at once. */
const TURNS = 10;
/** Peers that are dialled in one turn. The memory of connections that are open at once is not given back. */
const DIALS_MAX = 16;

/** Checks and dials the peers that are no neighbours, a few at a time. @returns how to stop that */
export function tendFarPeers(peers: readonly FarPeer[], checkMs: number): () => void {
  const waiting = new Set<FarPeer>();
  const perTurn = Math.ceil(peers.length / TURNS);
  let turn = 0;
  const tend = () => {
    for (const peer of peers.slice(turn * perTurn, (turn + 1) * perTurn)) {
      peer.check();
      if (peer.isIdle) waiting.add(peer);
    }
    turn = (turn + 1) % TURNS;
    for (const peer of [...waiting].slice(0, DIALS_MAX)) {
      waiting.delete(peer);
      peer.dial();
    }
  };
  const timer = peers.length === 0 ? undefined : setInterval(tend, checkMs / TURNS);
  return () => clearInterval(timer);
}
