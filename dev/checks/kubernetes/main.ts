/** The local cluster by hand. Exit codes: 0 done, 1 failed, 2 usage. */
import { ToolUnavailableError } from '../../../tools/obtain.ts';
import { isRunning, localKubectl, startCluster, stopCluster } from './cluster.ts';
import { ClusterError } from './command.ts';
import { importImages } from './images.ts';
import { IMAGE, KUBECONFIG } from './layout.ts';
import { renewVolumes } from './volumes.ts';

const USAGE = `usage: node dev/checks/kubernetes/main.ts start | image | stop
  start  starts a Kubernetes cluster on this machine, and leaves it running
  image  builds ${IMAGE} from the working tree, and imports it
  stop   removes the cluster`;

const commands: Readonly<Record<string, (signal: AbortSignal) => Promise<void>>> = {
  async start(signal) {
    await startCluster(signal);
    console.log(`export KUBECONFIG=${KUBECONFIG}`);
  },
  async image(signal) {
    if (!(await isRunning())) throw new ClusterError('the local cluster does not run: `start` it first');
    await importImages(signal);
    await renewVolumes(await localKubectl(signal));
    console.log(`export GAMEDAY_IMAGE=${IMAGE}`);
  },
  stop: stopCluster,
};

const [name = '', ...rest] = process.argv.slice(2);
const command = Object.hasOwn(commands, name) && rest.length === 0 ? commands[name] : undefined;
if (!command) {
  console.error(USAGE);
  process.exit(2);
}
const controller = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => controller.abort());
try {
  await command(controller.signal);
} catch (error) {
  if (controller.signal.aborted) console.error('interrupted: `stop` removes what there is of the cluster');
  else if (error instanceof ClusterError || error instanceof ToolUnavailableError) console.error(error.message);
  else throw error;
  process.exitCode = 1;
}
