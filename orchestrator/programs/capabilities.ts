/** Tells which capabilities of Linux this process has, and how to give it more. Root in a container lacks most. */
import { listText } from '../../basics/list_text.ts';
import { textOrEmpty } from '../../basics/or_undefined.ts';

/** The numbers of the capabilities that faults need: see capabilities(7). */
const BITS = { NET_ADMIN: 12n, NET_RAW: 13n, SYS_PTRACE: 19n, SYS_ADMIN: 21n } as const;

export type Capability = keyof typeof BITS;

/** @param status the text of `/proc/PID/status` */
export function hasCapability(name: Capability, status = ownStatus()): boolean {
  const effective = /^CapEff:\s*(\w+)$/m.exec(status)?.[1] ?? '0';
  return ((BigInt(`0x${effective}`) >> BITS[name]) & 1n) === 1n;
}

function ownStatus(): string {
  return process.platform === 'linux' ? textOrEmpty('/proc/self/status') : '';
}

/** Says which of the capabilities root lacks, and how to give them. Returns undefined if it has all. */
export function whatRootLacks(
  needed: readonly Capability[],
  has: (name: Capability) => boolean = hasCapability,
): string | undefined {
  const missing = needed.filter((name) => !has(name));
  if (missing.length === 0) return undefined;
  const names = `${missing.length === 1 ? 'capability' : 'capabilities'} ${listText(missing)}`;
  const flags = missing.map((name) => `--cap-add ${name}`).join(' ');
  return `root is missing the ${names}: start the container with \`${flags}\` (in Kubernetes, \`securityContext.capabilities.add\`)`;
}
