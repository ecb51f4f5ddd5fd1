/** Says "all hosts but these" in k6's options, which can only list what they are about. Pure. */

import { isIPv4 } from 'node:net';
import { covers } from '../../model/allow.ts';
import type { FenceOptions } from '../../programs/k6/entry.ts';

const ALPHANUMERIC = [...'abcdefghijklmnopqrstuvwxyz0123456789'];
/** Matches the patterns that k6 accepts. A label neither begins nor ends with a dash, and has no underscore. */
const PATTERN = /^(\*\.?)?([a-z\d]([a-z\d-]*[a-z\d])?\.)*[a-z\d]([a-z\d-]*[a-z\d])?$/;
const ENDS_IN_DIGIT = /\d$/;
/** k6 has no pattern that begins with a dash, so one or two dashes need a letter before them. */
const LETTERS_BEFORE = ['.', ...ALPHANUMERIC, ...ALPHANUMERIC.flatMap((letter) => [`${letter}-`, `${letter}--`])];

export interface Reach {
  /** Entries of `hosts` that give a host and port an IP address and port. */
  readonly routes: Readonly<Record<string, string>>;
  /** The hosts that k6 reaches on all ports, and looks up itself. */
  readonly open: readonly string[];
  /** Set if one of those has only IPv6 addresses. */
  readonly needsIPv6: boolean;
  /** Where all other connections go. */
  readonly sink: string;
}

/**
 * k6 matches `hosts` first against `host:port`, and then against the host alone. `*` matches both, and so leaves no host open on all
 * ports. Nor does any pattern that ends in a digit, so those go into `blockHostnames`, which applies only to names.
 */
export function fenceOptions({
  routes,
  open,
  needsIPv6,
  sink,
}: Reach): Pick<FenceOptions, 'hosts' | 'blockHostnames' | 'blacklistIPs'> {
  if (open.length === 0) return { hosts: { '*': sink, ...routes } };
  const routed = Object.keys(routes).map((key) => key.replace(/:\d+$/, ''));
  const names = open.filter((host) => !isIPv4(host));
  const closed = [
    // A name may end in a dot.
    '*.',
    ...allBut(names).filter((pattern) => !ENDS_IN_DIGIT.test(pattern)),
    ...Array.from({ length: 256 }, (_, last) => String(last)).flatMap((last) => addressesEndingIn(last, open)),
  ];
  return {
    hosts: { ...Object.fromEntries(closed.map((pattern) => [pattern, sink])), ...routes },
    blockHostnames: allBut([...names, ...routed.filter((host) => !isIPv4(host) && host !== '*')]).filter((pattern) =>
      ENDS_IN_DIGIT.test(pattern),
    ),
    blacklistIPs: needsIPv6 ? [] : ['::/0'],
  };
}

/** Returns the patterns of the IPv4 addresses with these last numbers, except those that are open. */
function addressesEndingIn(ending: string, open: readonly string[]): string[] {
  if (open.includes(ending)) return [];
  const isWhole = ending.split('.').length === 4;
  if (!open.some((host) => isIPv4(host) && host.endsWith(`.${ending}`))) return [isWhole ? ending : `*.${ending}`];
  return Array.from({ length: 256 }, (_, number) => addressesEndingIn(`${number}.${ending}`, open)).flat();
}

/** Returns patterns for all names but these: each ending of theirs as a whole name, and with each letter before it that none has. */
function allBut(names: readonly string[]): string[] {
  const places = names.map((host) => ({ host }));
  const endings = new Set(['', ...names.flatMap((name) => [...name].map((_, from) => name.slice(from)))]);
  const patterns = [...endings].flatMap((ending) => {
    const longer = LETTERS_BEFORE.map((letters) => letters + ending).filter((each) => !endings.has(each));
    return [ending, ...longer.map((each) => `*${each}`)];
  });
  return patterns.filter((pattern) => PATTERN.test(pattern) && !covers(places, { host: pattern }));
}
