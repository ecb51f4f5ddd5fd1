/** Names and addresses for members that are known by their URLs. */

import type { Elsewhere, ElsewhereTarget, SystemManifest } from '../../api/system.ts';
import { groupsOf } from '../model/groups.ts';
import { baseUrl } from '../model/node_address.ts';
import type { Address, Member } from './member.ts';

/** What a `Member` says of itself before it does anything. */
export interface Identity extends Pick<Member, 'name' | 'group'> {
  readonly address: Address;
}

/** Lists the nodes and then the servers. A target that names no group is in the first one of its kind. */
export function identitiesOf(
  manifest: SystemManifest,
  { targets, backing = [] }: Pick<Elsewhere, 'targets' | 'backing'>,
): Identity[] {
  const counts = new Map<string, number>();
  return [...targets, ...backing].map((target, position) => {
    const given: Exclude<ElsewhereTarget, string> = typeof target === 'string' ? { url: target } : target;
    const isNode = position < targets.length;
    const ofKind = groupsOf(manifest).filter(({ takesLoad }) => takesLoad === isNode);
    const { name: group, ports } = ofKind.find(({ name }) => name === given.group) ?? ofKind[0]!;
    const index = counts.get(group) ?? 0;
    counts.set(group, index + 1);
    const { hostname: host, port, protocol } = new URL(given.url);
    const own = { ...given.ports, [ports[0]!.name]: Number(port || (protocol === 'https:' ? 443 : 80)) };
    const place = { index, ...(manifest.groups && { group, id: position }), host, ports: own, dataDirectory: '' };
    return {
      name: isNode ? `node ${position}` : `${group} ${index}`,
      group,
      address: { url: baseUrl(given.url), place },
    };
  });
}
