/** The runner's thread for DNS, which answers however busy the run is. It opens the seal for the addresses of allowed names. */

import { lookup, Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer, isIP, isIPv6 } from 'node:net';
import { hostname } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { covers, placesOf } from '../../../model/allow.ts';
import { Api } from '../pods/api.ts';
import { serviceDomain } from '../pods/domain.ts';
import { serveDns } from './dns.ts';
import { DNS_SERVER, routeOf, type SealPlan } from './names.ts';
import { ALLOWED, DNS_PORT, FORBIDDEN_PORT, ruleFor } from './policies.ts';

/** The cluster does not say when a changed policy is in force. */
const POLICY_MS = 1000;

const plan = workerData as SealPlan;
const domain = serviceDomain();
const api = new Api();
const resolver = new Resolver({ timeout: 1000, tries: 2 });
const own = await lookup(hostname());
/** The rules of the policy as JSON, each with the promise that it is in force. */
const rules = new Map<string, Promise<void>>();
let patched: Promise<unknown> = Promise.resolve();

// This comes first, so that the probe cannot take a port that is not yet open for one that is sealed.
await once(createServer((socket) => socket.destroy()).listen(FORBIDDEN_PORT), 'listening');
await serveDns(
  { port: DNS_PORT },
  {
    async resolve(name, type) {
      const address = name === DNS_SERVER ? own.address : name;
      if (!isIP(address)) return (await resolver.resolve(name, type)) as unknown[];
      return type === (isIPv6(address) ? 'AAAA' : 'A') ? [address] : [];
    },
    route: (name) => routeOf(name, plan, domain),
    blocked: (client, host) => parentPort!.postMessage({ client, host }),
    async open(host, asked, addresses) {
      const places = placesOf(plan.allow).filter((place) => covers([place], { host }));
      const wanted = places.flatMap(({ port }) => addresses.map((address) => ruleFor({ host: address, port })));
      // A policy sees the pod behind a Service, and not the Service's address or port.
      const namespace = asked.endsWith(domain.replace(/^[^.]+/, '')) && /([^.]+)\.svc\./.exec(asked)![1];
      if (namespace)
        wanted.push({ to: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } } }] });
      await addRules(wanted.map((rule) => JSON.stringify(rule)));
    },
  },
);

function addRules(wanted: readonly string[]): Promise<unknown> {
  const missing = wanted.filter((rule) => !rules.has(rule));
  if (missing.length > 0) {
    const body = () => ({ spec: { egress: [...rules.keys()].map((rule) => JSON.parse(rule)) } });
    const patch = patched.then(() => api.ask(`networkpolicies/${ALLOWED}`, { method: 'PATCH', body: body() }));
    patched = patch.catch(() => missing.map((rule) => rules.delete(rule)));
    const inForce = patch.then(() => delay(POLICY_MS));
    for (const rule of missing) rules.set(rule, inForce);
  }
  return Promise.all(wanted.map((rule) => rules.get(rule)));
}
