/** Verifies the effect of a link fault: traffic must hit the fault while it lasts, and none may bypass it. */

import type { Stream } from '../../programs/toxiproxy.ts';
import { type Bypass, BypassWatch } from './bypass.ts';
import { struckLinks } from './struck_links.ts';
import { meterDropped, meterPassed, type Traffic } from './traffic.ts';
import type { Finding, Heal, LinkOptions, Strike } from './types.ts';

/** How a fault treats the bytes on its links. */
export type Treatment = 'dropped' | 'delayed';

const ADVICE =
  'nodes have to use the addresses in `plan.links` for all that they send each other, and must not announce their own';

/** Applies a fault and watches its links. The returned heal records the effect. */
export async function withLinkEffect(
  links: LinkOptions,
  strike: Strike,
  { streams, treatment }: { readonly streams: readonly Stream[]; readonly treatment: Treatment },
  apply: () => Promise<Heal>,
): Promise<Heal> {
  const { api, dialled } = links;
  const meter = await (treatment === 'dropped' ? meterDropped(api, streams) : meterPassed(api, streams, dialled));
  const peerPorts = Object.values(await api.proxies()).map(({ upstream }) => Number(upstream.split(':').at(-1)));
  const heal = await apply();
  const watch = new BypassWatch(links, struckLinks(strike, dialled), peerPorts);
  return async () => {
    watch.stop();
    await heal();
    // An interrupted run does not wait for evidence.
    if (strike.signal.aborted) return;
    const [traffic, bypass] = await Promise.all([meter(), watch.finish()]);
    strike.note(findingOf(traffic, bypass, treatment));
  };
}

function findingOf(traffic: Traffic, bypass: Bypass | undefined, treatment: Treatment): Finding {
  if (bypass !== undefined) {
    const { from, to, port } = bypass;
    return { noEffect: `${from.name} talked to ${to.name} directly (port ${port}) while it lasted: ${ADVICE}` };
  }
  if (traffic === 'none')
    return { noEffect: `nothing was sent over its links while it lasted: ${ADVICE}. If they do, let it last longer` };
  if (traffic === 'uncounted')
    return { effect: 'connections were open on its links; counting their traffic needs `ss`, on Linux' };
  return { effect: `traffic on its links was ${treatment}` };
}
