/** Checks that the machine can run the local cluster. Nothing is installed here. */
import { existsSync } from 'node:fs';
import { findOnPath } from '../../../tools/locate.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import { ClusterError } from './command.ts';

/** Programs, and the package of Debian and Ubuntu that has each. */
const PROGRAMS = {
  containerd: 'containerd',
  ctr: 'containerd',
  runc: 'runc',
  ip: 'iproute2',
  iptables: 'iptables',
  nft: 'nftables',
  busybox: 'busybox-static',
  curl: 'curl',
  kill: 'procps',
  nsenter: 'util-linux',
  unshare: 'util-linux',
  openssl: 'openssl',
};

const CNI_FOLDERS = ['/usr/lib/cni', '/opt/cni/bin', '/usr/libexec/cni'];
const OTHERWISE = 'or name another cluster in KUBECONFIG';

export function cniFolder(): string | undefined {
  return CNI_FOLDERS.find((folder) => existsSync(`${folder}/ptp`));
}

export function requireRoot(): void {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) {
    throw new ClusterError(`the local cluster needs Linux and root: run this as root, ${OTHERWISE}`);
  }
}

/** Throws a ClusterError that names everything that is missing, and how to get it. */
export async function requirePrograms(): Promise<void> {
  const missing = new Map<string, string>();
  for (const [program, source] of Object.entries(PROGRAMS)) {
    if (!(await findOnPath(program, thisMachine()))) missing.set(program, source);
  }
  if (!cniFolder()) missing.set('the CNI plugins', 'containernetworking-plugins');
  if (missing.size === 0) return;
  const install = `apt-get install ${[...new Set(missing.values())].join(' ')}`;
  throw new ClusterError(`the local cluster needs ${[...missing.keys()].join(', ')}: run \`${install}\`, ${OTHERWISE}`);
}
