/** Finds out from Linux which programs serve a node's port. `start` may name only a wrapper, such as a shell script or `npm start`. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { listeningInodes, socketInodes } from '../../../basics/port_owner.ts';

export interface Invocation {
  /** An absolute path. */
  readonly executable: string;
  readonly arguments: readonly string[];
  readonly workingDirectory: string;
}

/**
 * Returns the process that listens on the port, then its ancestors up to the one that Gameday started. The list is empty outside
 * Linux, and if the listener does not descend from that process, as with a container.
 */
export function servingChain(port: number, nodePid: number): Invocation[] {
  if (process.platform !== 'linux') return [];
  const sockets = listeningInodes(port);
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      const chain = ancestorsUpTo(Number(pid), nodePid);
      if (chain.length > 0 && socketInodes(Number(pid)).some((inode) => sockets.includes(inode)))
        return chain.map(readInvocation);
    } catch {
      // The process has ended, or is another user's.
    }
  }
  return [];
}

function ancestorsUpTo(pid: number, nodePid: number): number[] {
  const chain = [pid];
  while (chain.at(-1) !== nodePid) {
    const parent = Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${chain.at(-1)}/status`, 'utf8'))?.[1]);
    if (!(parent > 0)) return [];
    chain.push(parent);
  }
  return chain;
}

function readInvocation(pid: number): Invocation {
  const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
  return {
    executable: readlinkSync(`/proc/${pid}/exe`),
    arguments: words.slice(1).filter((word) => word !== ''),
    workingDirectory: readlinkSync(`/proc/${pid}/cwd`),
  };
}
