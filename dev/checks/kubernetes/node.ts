/** The programs that run and connect pods: containerd, the kubelet, kube-proxy and DNS. */
import { mkdir, writeFile } from 'node:fs/promises';
import { certificateOf, keyOf } from './certificates.ts';
import { startDaemon } from './daemons.ts';
import {
  BRIDGE,
  CONTAINERD_SOCKET,
  KUBECONFIG,
  NAME,
  NODE,
  NODE_ADDRESS,
  POD_NETWORK,
  SANDBOX_IMAGE,
  SERVICE_NETWORK,
  STATE,
} from './layout.ts';
import { cniFolder } from './machine.ts';

export async function startContainerd(): Promise<void> {
  await mkdir(`${STATE}/cni`);
  // No default route: a pod reaches pods and services, and nothing else.
  const ipam = { type: 'host-local', subnet: POD_NETWORK, routes: [{ dst: SERVICE_NETWORK, gw: NODE_ADDRESS }] };
  const plugins = [{ type: 'bridge', bridge: BRIDGE, hairpinMode: true, ipam }];
  await written('cni/pods.conflist', JSON.stringify({ cniVersion: '0.4.0', name: 'pods', plugins }));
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
    bin_dir = "${cniFolder()}"
    conf_dir = "${STATE}/cni"
`;
  await startDaemon('containerd', ['containerd', '--config', await written('containerd.toml', configuration)]);
}

export async function startKubelet(program: string): Promise<void> {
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
    clusterDNS: [NODE_ADDRESS],
    clusterDomain: 'cluster.local',
    resolvConf: '',
    podLogsDir: `${STATE}/logs/pods`,
    volumePluginDir: `${STATE}/volume-plugins`,
    evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '200Mi' },
    // An image that is collected cannot be pulled again.
    imageGCHighThresholdPercent: 100,
  };
  await startDaemon('kubelet', [
    program,
    `--config=${await written('kubelet.json', JSON.stringify(configuration))}`,
    `--kubeconfig=${KUBECONFIG}`,
    `--hostname-override=${NODE}`,
    `--node-ip=${NODE_ADDRESS}`,
    '--node-labels=topology.kubernetes.io/region=local,topology.kubernetes.io/zone=local-a',
  ]);
}

export async function startProxy(program: string): Promise<void> {
  await startDaemon('kube-proxy', [
    program,
    `--kubeconfig=${KUBECONFIG}`,
    `--hostname-override=${NODE}`,
    `--cluster-cidr=${POD_NETWORK}`,
    '--healthz-bind-address=127.0.0.1:10256',
    '--iptables-localhost-nodeports=false',
    // The size of the table belongs to the whole machine.
    '--conntrack-max-per-core=0',
  ]);
}

/** Without a cache, so a name is known as soon as its pod is. Names outside of the cluster do not exist. */
export async function startDns(program: string): Promise<void> {
  const corefile = `cluster.local in-addr.arpa {
  bind ${NODE_ADDRESS}
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig ${KUBECONFIG}
    ttl 0
  }
}
. {
  bind ${NODE_ADDRESS}
  template ANY ANY {
    rcode NXDOMAIN
  }
}
`;
  await startDaemon('coredns', [program, '-conf', await written('Corefile', corefile)]);
}

async function written(name: string, text: string): Promise<string> {
  await writeFile(`${STATE}/${name}`, text);
  return `${STATE}/${name}`;
}
