/** etcd, the API server, the controllers and the scheduler. */
import { writeFile } from 'node:fs/promises';
import { certificateOf, keyOf } from './certificates.ts';
import { startDaemon } from './daemons.ts';
import { API_PORT, CONTEXT, KUBECONFIG, NODE_ADDRESS, SERVICE_NETWORK, STATE } from './layout.ts';
import { program } from './programs.ts';

const ETCD = 'http://127.0.0.1:2379';

export async function startApiServer(): Promise<void> {
  await writeKubeconfig();
  // Its data is thrown away, and its fsyncs would slow those of the nodes under test.
  await startDaemon('etcd', [
    program('etcd'),
    `--data-dir=${STATE}/etcd`,
    '--unsafe-no-fsync',
    `--listen-client-urls=${ETCD}`,
    `--advertise-client-urls=${ETCD}`,
    '--listen-peer-urls=http://127.0.0.1:2380',
  ]);
  await startDaemon('kube-apiserver', [
    program('kube-apiserver'),
    `--etcd-servers=${ETCD}`,
    `--bind-address=${NODE_ADDRESS}`,
    `--advertise-address=${NODE_ADDRESS}`,
    `--secure-port=${API_PORT}`,
    `--tls-cert-file=${certificateOf('server')}`,
    `--tls-private-key-file=${keyOf('server')}`,
    `--client-ca-file=${certificateOf('authority')}`,
    `--service-account-key-file=${certificateOf('accounts')}`,
    `--service-account-signing-key-file=${keyOf('accounts')}`,
    '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
    `--service-cluster-ip-range=${SERVICE_NETWORK}`,
    '--allow-privileged',
    '--authorization-mode=Node,RBAC',
    `--kubelet-client-certificate=${certificateOf('admin')}`,
    `--kubelet-client-key=${keyOf('admin')}`,
    '--kubelet-preferred-address-types=InternalIP',
  ]);
}

export async function startControllers(): Promise<void> {
  const flags = [`--kubeconfig=${KUBECONFIG}`, '--secure-port=0', '--leader-elect=false'];
  await startDaemon('kube-controller-manager', [
    program('kube-controller-manager'),
    ...flags,
    `--service-account-private-key-file=${keyOf('accounts')}`,
    `--root-ca-file=${certificateOf('authority')}`,
    `--flex-volume-plugin-dir=${STATE}/volume-plugins`,
    // At 20 requests a second, the pool of volumes would keep the first claims waiting.
    '--kube-api-qps=200',
    '--kube-api-burst=400',
  ]);
  await startDaemon('kube-scheduler', [program('kube-scheduler'), ...flags]);
}

async function writeKubeconfig(): Promise<void> {
  const cluster = {
    server: `https://${NODE_ADDRESS}:${API_PORT}`,
    'certificate-authority': certificateOf('authority'),
  };
  const user = { 'client-certificate': certificateOf('admin'), 'client-key': keyOf('admin') };
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: CONTEXT, cluster }],
    users: [{ name: 'admin', user }],
    contexts: [{ name: CONTEXT, context: { cluster: CONTEXT, user: 'admin' } }],
    'current-context': CONTEXT,
  };
  await writeFile(KUBECONFIG, JSON.stringify(kubeconfig));
}
