/** Where the local cluster keeps its files, and which names and addresses it has. */
import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../../..');

/** The name of the cluster's folder, network namespace and cgroup. */
export const NAME = 'gameday-kubernetes';
export const STATE = `/run/${NAME}`;
export const KUBECONFIG = `${STATE}/kubeconfig`;
export const CONTAINERD_SOCKET = `${STATE}/containerd.sock`;
export const ENFORCER_SOCKET = `${STATE}/enforcer.sock`;
export const CONTEXT = 'local';
export const NODE = 'here';

export const POD_NETWORK = '10.88.0.0/22';
export const SERVICE_NETWORK = '10.96.0.0/16';
export const DNS = { address: '10.88.4.53', clusterIp: '10.96.0.10' };
/** Hosts that stand for the internet and for a company's network. They exist only in the cluster's network namespace. */
export const OUTSIDE = {
  hosts: { 'outside.example': '198.51.100.10', 'intranet.example': '10.200.0.10' },
  ports: [80, 443, 5432],
};
/** The API server and the kubelet listen on it. */
export const NODE_ADDRESS = '10.88.4.2';
export const API_PORT = 6443;

export const IMAGE = 'docker.io/library/gameday:test';
export const SANDBOX_IMAGE = 'docker.io/library/gameday-sandbox:test';
