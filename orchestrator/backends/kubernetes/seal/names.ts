/** Decides what a name that a pod of the copy looks up stands for. Pure. */

import { covers, placesOf } from '../../../model/allow.ts';

/** What the runner has to know before the application starts. */
export interface SealPlan {
  /** The namespaces that the chart's objects have at home. */
  readonly homes: readonly string[];
  readonly services: readonly string[];
  /** The names of operators' objects. An operator names its Services after them. */
  readonly operated: readonly string[];
  /** The outside name or address that a Service stands for. */
  readonly aliases: Readonly<Record<string, string>>;
  readonly allow: readonly string[];
}

/** The names to ask the cluster's DNS for, in turn. If there is none, the name does not exist. */
export interface Route {
  readonly asks: readonly string[];
  /** The outside host that the name is of. It is blocked if nothing is to be asked. */
  readonly host?: string;
}

/** Stands for the runner's own address among the names to ask for. */
export const DNS_SERVER = 'the DNS server';

/**
 * A pod has only one search domain, so any name outside of it is just as the application has written it.
 * @param domain such as `gameday-1f.svc.cluster.local`
 */
export function routeOf(name: string, plan: SealPlan, domain: string): Route {
  const [copy, , ...cluster] = domain.split('.');
  const inCluster = (stem: string, type = 'svc') => [stem, type, ...cluster].join('.');
  if (name.endsWith(`.${domain}`)) {
    const stem = name.slice(0, -domain.length - 1);
    if (!Object.hasOwn(plan.aliases, stem)) return { asks: [name] };
    const { [stem]: target, ...aliases } = plan.aliases;
    return routeOf(target!.replace(/\.$/, ''), { ...plan, aliases }, domain);
  }
  const isOwn = (stem: string) => {
    const service = stem.split('.').at(-1)!;
    return plan.services.includes(service) || plan.operated.some((each) => service.includes(each));
  };
  const [, stem = '', namespace = '', type] =
    /^(.+?)\.([^.]+)\.(svc|pod)(\.|$)/.exec(name) ?? /^(.+)\.([^.]+)$/.exec(name) ?? [];
  if ([copy, ...plan.homes].includes(namespace)) {
    if (type === 'pod') return { asks: [inCluster(`${stem}.${copy}`, type)] };
    if (isOwn(stem)) return routeOf(`${stem}.${domain}`, plan, domain);
  }
  if (name.endsWith('.arpa')) return { asks: [name] };
  const service = inCluster(`${stem}.${namespace}`);
  if (service === inCluster('kubernetes.default')) return { asks: [service] };
  // The configuration of nginx names its resolver.
  if (/^(kube-dns|coredns)\.kube-system\./.test(service)) return { asks: [DNS_SERVER] };
  const host = name.replace(/^(_[^.]+\.)+/, '');
  if (covers(placesOf(plan.allow), { host }))
    return { asks: type === 'svc' || /^[^.]+\.[^.]+$/.test(name) ? [service, name] : [name], host };
  // A resolver tries the bare name when a Service of the copy has no ready pod.
  const isUnready = isOwn(host) && host.split('.').length <= 2;
  return isUnready || /(^|\.)localhost$/.test(host) ? { asks: [] } : { asks: [], host };
}
