/** Chaos Mesh's controller and daemon as processes of the node, with what its Helm chart would install around them. */
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { ToolUnavailableError } from '../../../tools/obtain.ts';
import { certificateOf, keyOf } from './certificates.ts';
import { pathsOf, run } from './command.ts';
import { startDaemon, waitFor } from './daemons.ts';
import type { Kubectl } from './kubectl.ts';
import { CONTAINERD_SOCKET, KUBECONFIG, NODE, NODE_ADDRESS, STATE } from './layout.ts';

type Programs = Record<'chaos-controller-manager' | 'chaos-daemon', string>;

const NAMESPACE = 'chaos-mesh';
const FOLDER = `${STATE}/chaos-mesh`;
const WEBHOOK_PORT = 9443;

/** The resources that get their defaults and are validated, by the name in the path of their webhooks. */
const ADMITTED = {
  networkchaos: 'networkchaos',
  podchaos: 'podchaos',
  stresschaos: 'stresschaos',
  iochaos: 'iochaos',
  timechaos: 'timechaos',
  schedule: 'schedules',
  workflow: 'workflows',
};

/** The daemon enters a pod through nsexec, which is no Go program. For faults of the network, nsenter does the same. */
const NSEXEC = `#!/bin/sh
[ "$1 $3" = "-n --" ] || { echo "the tests' cluster has Chaos Mesh's faults of the network only" >&2; exit 1; }
network=$2
shift 3
PATH=/usr/sbin:/usr/bin:/sbin:/bin exec nsenter --net="$network" "$@"
`;

/** Undefined, with the reason on stderr, when they cannot be built: the cluster then only validates experiments. */
export async function chaosMeshPrograms(signal: AbortSignal): Promise<Programs | undefined> {
  try {
    return await pathsOf(['chaos-controller-manager', 'chaos-daemon'], signal);
  } catch (error) {
    if (!(error instanceof ToolUnavailableError)) throw error;
    console.error(`${error.message}\nThe cluster starts without Chaos Mesh, whose build needs a C compiler.`);
    return undefined;
  }
}

export async function startChaosMesh(programs: Programs, kubectl: Kubectl, signal: AbortSignal): Promise<void> {
  await mkdir(`${FOLDER}/bin`, { recursive: true });
  await writeFile(`${FOLDER}/bin/nsexec`, NSEXEC, { mode: 0o755 });
  await symlink(certificateOf('server'), `${FOLDER}/tls.crt`);
  await symlink(keyOf('server'), `${FOLDER}/tls.key`);
  // It looks for nsexec in /usr/local/bin, so it gets one of its own.
  const withOwnBin = ['unshare', '--mount', 'sh', '-c', `mount --bind ${FOLDER}/bin /usr/local/bin && exec "$@"`, 'sh'];
  const runtime = ['-runtime=containerd', `-runtime-socket-path=${CONTAINERD_SOCKET}`];
  await startDaemon('chaos-daemon', [...withOwnBin, programs['chaos-daemon'], ...runtime]);
  await startDaemon('chaos-controller-manager', [programs['chaos-controller-manager']], {
    KUBECONFIG,
    NAMESPACE,
    CERTS_DIR: FOLDER,
    WEBHOOK_HOST: '127.0.0.1',
    WEBHOOK_PORT: String(WEBHOOK_PORT),
    METRICS_HOST: '127.0.0.1',
    ENABLE_LEADER_ELECTION: 'false',
  });
  await kubectl.apply([...DAEMON_ADDRESS, ...webhooks(await readFile(certificateOf('authority'), 'base64'))]);
  const isAdmitting = () => kubectl.run(['create', '--dry-run=server', '--filename=-'], PROBE).catch(() => '');
  await waitFor("Chaos Mesh's webhook", isAdmitting, signal);
}

/** Whether this kernel can delay and drop packets as Chaos Mesh asks it to. Tried in a network namespace made for that. */
export function hasNetem(): Promise<boolean> {
  const script = 'tc qdisc add dev lo root handle 1: prio && tc qdisc add dev lo parent 1:1 netem delay 1ms';
  return run(['unshare', '--net', 'sh', '-c', script]).then(
    () => true,
    () => false,
  );
}

const PROBE = JSON.stringify({
  apiVersion: 'chaos-mesh.org/v1alpha1',
  kind: 'PodChaos',
  metadata: { name: 'probe', namespace: NAMESPACE },
  spec: { action: 'pod-kill', mode: 'one', selector: { namespaces: [NAMESPACE] } },
});

/** The controller finds the daemon of a node by this. */
const DAEMON_ADDRESS = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } },
  {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name: `chaos-daemon-${NODE}`,
      namespace: NAMESPACE,
      labels: { 'kubernetes.io/service-name': 'chaos-daemon' },
    },
    addressType: 'IPv4',
    endpoints: [{ addresses: [NODE_ADDRESS], nodeName: NODE }],
  },
];

function webhooks(caBundle: string): object[] {
  const webhook = (name: string, path: string, resource: string) => ({
    name: `${name}.kb.io`,
    clientConfig: { url: `https://127.0.0.1:${WEBHOOK_PORT}/${path}`, caBundle },
    rules: [
      {
        apiGroups: ['chaos-mesh.org'],
        apiVersions: ['v1alpha1'],
        // Its types are newer than its definitions, and default a field that the API server drops. On an update, that would
        // count as a change of the experiment, which is refused.
        operations: path.startsWith('mutate') ? ['CREATE'] : ['CREATE', 'UPDATE'],
        resources: [resource],
      },
    ],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  });
  const all = (verb: string) =>
    Object.entries(ADMITTED).map(([name, resource]) =>
      webhook(verb[0] + name, `${verb}-chaos-mesh-org-v1alpha1-${name}`, resource),
    );
  const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: NAMESPACE } };
  return [
    { ...head, kind: 'MutatingWebhookConfiguration', webhooks: all('mutate') },
    // `validate-auth` refuses an experiment whose author has no rights in the namespaces that it selects.
    {
      ...head,
      kind: 'ValidatingWebhookConfiguration',
      webhooks: [...all('validate'), webhook('vauth', 'validate-auth', '*')],
    },
  ];
}
