/** The local cluster by hand. Exit codes: 0 done, 1 failed, 2 usage. */
import { ToolUnavailableError } from '../../../tools/obtain.ts';
import { isRunning, localKubectl, startCluster, stopCluster } from './cluster.ts';
import { ClusterError } from './command.ts';
import { installDefinitions } from './definitions.ts';
import { importImages } from './images.ts';
import { IMAGE, KUBECONFIG } from './layout.ts';
import { importOwnStandIn } from './stand_ins.ts';
import { renewVolumes } from './volumes.ts';

const USAGE = `usage: node dev/checks/kubernetes/main.ts COMMAND
  start        starts a Kubernetes cluster on this machine, and leaves it running
  image        builds ${IMAGE} from the working tree, and imports it
  volumes      replaces the used volumes
  definitions  installs the custom resources of Chaos Mesh, prometheus-operator and Karpenter
  stand-in NAME [/IN/IMAGE=/ON/MACHINE]... [Field=JSON]...
               imports an image with a shell, Node and these files; the fields are User, Entrypoint, Cmd, Env...
  stop         removes the cluster`;

const [name = '', image, ...settings] = process.argv.slice(2);

const commands: Readonly<Record<string, (signal: AbortSignal) => Promise<void>>> = {
  async start(signal) {
    await startCluster(signal);
    console.log(`export KUBECONFIG=${KUBECONFIG}`);
  },
  async image(signal) {
    await importImages(signal);
    console.log(`export GAMEDAY_IMAGE=${IMAGE}`);
  },
  volumes: () => renewVolumes(localKubectl),
  definitions: () => installDefinitions(localKubectl),
  'stand-in': () => importOwnStandIn(image!, settings),
  stop: stopCluster,
};

const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
if (!command || (name === 'stand-in') !== (image !== undefined)) {
  console.error(USAGE);
  process.exit(2);
}
const controller = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => controller.abort());
try {
  const needsCluster = name !== 'start' && name !== 'stop';
  if (needsCluster && !(await isRunning())) throw new ClusterError('the local cluster does not run: `start` it first');
  await command(controller.signal);
} catch (error) {
  if (controller.signal.aborted) console.error('interrupted: `stop` removes what there is of the cluster');
  else if (error instanceof ClusterError || error instanceof ToolUnavailableError) console.error(error.message);
  else throw error;
  process.exitCode = 1;
}
