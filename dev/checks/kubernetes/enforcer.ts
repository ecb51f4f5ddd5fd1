/**
 * A server of the node that enforces NetworkPolicies. It is also the last plugin of CNI, so the rules for a pod are in place
 * before its first container starts.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import type { Namespace, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import { certificateOf, keyOf } from './certificates.ts';
import { API_PORT, DNS, ENFORCER_SOCKET, NODE_ADDRESS } from './layout.ts';
import { type Endpoint, rulesetOf } from './policy_rules.ts';

/** Policies find DNS where other clusters have it. */
const DNS_POD: Endpoint = {
  pod: { metadata: { namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } } },
  address: DNS.address,
};

const pods = new Map<string, Pod>();
const namespaces = new Map<string, Namespace>();
const policies = new Map<string, NetworkPolicy>();
/** By the ID of the sandbox. */
const sandboxes = new Map<string, { uid: string; address: string }>();
let applied = '';

function apply(): void {
  const endpoints = [...sandboxes.values()].flatMap(({ uid, address }) =>
    pods.has(uid) ? { pod: pods.get(uid)!, address } : [],
  );
  const world = { endpoints: [DNS_POD, ...endpoints], namespaces: [...namespaces.values()] };
  const input = rulesetOf({ ...world, policies: [...policies.values()] });
  // Node's pipes are sockets, from which nft does not read.
  if (input !== applied) execFileSync('sh', ['-c', 'cat | nft --file -'], { input });
  applied = input;
}

async function open(path: string): Promise<IncomingMessage> {
  const [ca, cert, key] = [certificateOf('authority'), certificateOf('admin'), keyOf('admin')].map((file) =>
    readFileSync(file),
  );
  return (await once(get({ host: NODE_ADDRESS, port: API_PORT, path, ca, cert, key }), 'response'))[0];
}

async function follow<T extends Pod | Namespace | NetworkPolicy>(path: string, known: Map<string, T>): Promise<never> {
  for (; ; await delay(500)) {
    try {
      const list = (await json(await open(path))) as { metadata: { resourceVersion: string }; items: T[] };
      known.clear();
      for (const item of list.items) known.set(item.metadata!.uid!, item);
      apply();
      const input = await open(`${path}?watch=true&resourceVersion=${list.metadata.resourceVersion}`);
      for await (const line of createInterface({ input })) {
        const { type, object } = JSON.parse(line);
        if (type === 'ERROR') break;
        if (type === 'DELETED') known.delete(object.metadata.uid);
        else known.set(object.metadata.uid, object);
        apply();
      }
    } catch (error) {
      console.error(error);
    }
  }
}

/** The path has the plugin's command, the sandbox and the arguments; the body is its configuration. */
async function answerCni(request: IncomingMessage): Promise<object> {
  const [, command, sandbox = '', settings = ''] = request.url!.split('/');
  const { prevResult } = (await json(request)) as { prevResult: { ips: [{ address: string }] } };
  if (command === 'DEL') sandboxes.delete(sandbox);
  if (command !== 'ADD') return {};
  const uid = new URLSearchParams(settings.replaceAll(';', '&')).get('K8S_POD_UID')!;
  for (let tries = 0; !pods.has(uid) && tries < 200; tries++) await delay(50);
  sandboxes.set(sandbox, { uid, address: prevResult.ips[0].address.split('/')[0]! });
  apply();
  return prevResult;
}

void follow('/api/v1/pods', pods);
void follow('/api/v1/namespaces', namespaces);
void follow('/apis/networking.k8s.io/v1/networkpolicies', policies);
createServer((request, response) => {
  answerCni(request).then(
    (result) => response.end(JSON.stringify(result)),
    (error) => response.writeHead(500).end(JSON.stringify({ code: 999, msg: String(error) })),
  );
}).listen(ENFORCER_SOCKET);
