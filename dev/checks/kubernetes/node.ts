/** The programs that run and connect pods: containerd, the kubelet, kube-proxy, DNS and the enforcer of policies. */
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { certificateOf, keyOf } from './certificates.ts';
import { startDaemon } from './daemons.ts';
import {
  CONTAINERD_SOCKET,
  DNS,
  ENFORCER_SOCKET,
  KUBECONFIG,
  NAME,
  NODE,
  NODE_ADDRESS,
  OUTSIDE,
  POD_NETWORK,
  SANDBOX_IMAGE,
  STATE,
} from './layout.ts';
import { cniFolder } from './machine.ts';
import { program } from './programs.ts';

const POLICY_PLUGIN = `#!/bin/sh
exec curl --silent --fail-with-body --unix-socket ${ENFORCER_SOCKET} --data-binary @- "http://enforcer/$CNI_COMMAND/$CNI_CONTAINERID/$CNI_ARGS"
`;

/** Pods are routed, as on kind and in clouds: no two share a link. */
async function writePlugins(): Promise<void> {
  await mkdir(`${STATE}/cni/bin`, { recursive: true });
  for (const name of ['ptp', 'host-local', 'loopback'])
    await symlink(`${cniFolder()}/${name}`, `${STATE}/cni/bin/${name}`);
  await writeFile(`${STATE}/cni/bin/policies`, POLICY_PLUGIN, { mode: 0o755 });
  const ipam = { type: 'host-local', subnet: POD_NETWORK, routes: [{ dst: '0.0.0.0/0' }] };
  const plugins = [{ type: 'ptp', ipam }, { type: 'policies' }];
  await written('cni/pods.conflist', JSON.stringify({ cniVersion: '0.4.0', name: 'pods', plugins }));
}

export async function startOwnServers(): Promise<void> {
  for (const name of ['enforcer', 'outside'])
    await startDaemon(name, [process.execPath, join(import.meta.dirname, `${name}.ts`)]);
}

export async function startContainerd(): Promise<void> {
  await writePlugins();
  const configuration = `version = 2
root = "${STATE}/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt"]
[grpc]
  address = "${CONTAINERD_SOCKET}"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "${SANDBOX_IMAGE}"
  restrict_oom_score_adj = true
  netns_mounts_under_state_dir = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "${STATE}/cni/bin"
    conf_dir = "${STATE}/cni"
`;
  await startDaemon('containerd', ['containerd', '--config', await written('containerd.toml', configuration)]);
}

export async function startKubelet(): Promise<void> {
  const configuration = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    address: NODE_ADDRESS,
    healthzPort: 0,
    tlsCertFile: certificateOf('server'),
    tlsPrivateKeyFile: keyOf('server'),
    authentication: { anonymous: { enabled: false }, x509: { clientCAFile: certificateOf('authority') } },
    containerRuntimeEndpoint: `unix://${CONTAINERD_SOCKET}`,
    cgroupDriver: 'cgroupfs',
    cgroupRoot: `/${NAME}`,
    failCgroupV1: false,
    failSwapOn: false,
    maxPods: 250,
    clusterDNS: [DNS.clusterIp],
    clusterDomain: 'cluster.local',
    resolvConf: '',
    podLogsDir: `${STATE}/logs/pods`,
    volumePluginDir: `${STATE}/volume-plugins`,
    evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '200Mi' },
    // An image that is collected cannot be pulled again.
    imageGCHighThresholdPercent: 100,
  };
  await startDaemon('kubelet', [
    program('kubelet'),
    // Without it, cAdvisor's series have no labels of containers.
    `--containerd=${CONTAINERD_SOCKET}`,
    `--config=${await written('kubelet.json', JSON.stringify(configuration))}`,
    `--kubeconfig=${KUBECONFIG}`,
    `--hostname-override=${NODE}`,
    `--node-ip=${NODE_ADDRESS}`,
    '--node-labels=topology.kubernetes.io/region=local,topology.kubernetes.io/zone=local-a',
  ]);
}

export async function startProxy(): Promise<void> {
  await startDaemon('kube-proxy', [
    program('kube-proxy'),
    `--kubeconfig=${KUBECONFIG}`,
    `--hostname-override=${NODE}`,
    `--cluster-cidr=${POD_NETWORK}`,
    '--healthz-bind-address=127.0.0.1:10256',
    '--iptables-localhost-nodeports=false',
    // The size of the table belongs to the whole machine.
    '--conntrack-max-per-core=0',
  ]);
}

/** Without a cache, so a name is known as soon as its pod is. Of other names, only those of `OUTSIDE` exist. */
export async function startDns(): Promise<void> {
  const hosts = Object.entries(OUTSIDE.hosts).map(([name, address]) => `${address} ${name}`);
  const corefile = `cluster.local in-addr.arpa {
  bind ${DNS.address}
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig ${KUBECONFIG}
    ttl 0
  }
}
${Object.keys(OUTSIDE.hosts).join(' ')} {
  bind ${DNS.address}
  hosts ${await written('hosts', hosts.join('\n'))}
}
. {
  bind ${DNS.address}
  template ANY ANY {
    rcode NXDOMAIN
  }
}
`;
  await startDaemon('coredns', [program('coredns'), '-conf', await written('Corefile', corefile)]);
}

const DNS_PORTS = [
  { name: 'dns', port: 53, protocol: 'UDP' },
  { name: 'dns-tcp', port: 53, protocol: 'TCP' },
];

/** Pods reach DNS through a service, as in other clusters. */
export const DNS_SERVICE = [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'kube-dns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } },
    spec: { clusterIP: DNS.clusterIp, ports: DNS_PORTS },
  },
  {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'kube-dns', namespace: 'kube-system', labels: { 'kubernetes.io/service-name': 'kube-dns' } },
    addressType: 'IPv4',
    endpoints: [{ addresses: [DNS.address] }],
    ports: DNS_PORTS,
  },
];

async function written(name: string, text: string): Promise<string> {
  await writeFile(`${STATE}/${name}`, text);
  return `${STATE}/${name}`;
}
