/** A cluster for as long as the tests run, and the variables that tell them about it. */
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { chooseCluster, type Environment, type NamedCluster } from './choice.ts';
import { isRunning, localKubectl, startCluster, stopCluster } from './cluster.ts';
import { ClusterError, pathsOf, run } from './command.ts';
import { installDefinitions } from './definitions.ts';
import { importImages } from './images.ts';
import { Kubectl } from './kubectl.ts';
import { CONTEXT, IMAGE, KUBECONFIG } from './layout.ts';
import { requireRoot } from './machine.ts';
import { renewVolumes } from './volumes.ts';

export interface Session extends AsyncDisposable {
  readonly variables: Readonly<Record<string, string>>;
  /** A few words about the cluster. */
  readonly summary: string;
}

interface Options {
  /** Leaves the images of the four systems and the custom resources out of the local cluster, which saves minutes. */
  readonly isBare: boolean;
  readonly signal: AbortSignal;
  readonly onStep: (step: string) => void;
}

/** Disposing it stops the local cluster, unless that ran before. Nothing is installed in another. */
export async function openSession(environment: Environment, options: Options): Promise<Session> {
  await using opened = new AsyncDisposableStack();
  const { kubectl: path } = await pathsOf(['kubectl'], options.signal);
  const chosen = await chooseCluster(environment, async (KUBECONFIG) => {
    const names = await run([path, 'config', 'get-contexts', '--output=name'], { env: { ...environment, KUBECONFIG } });
    return names.split('\n').filter(Boolean);
  });
  const { kubeconfig, context, image } = chosen === 'local' ? await openLocal(opened, options) : chosen;
  const kubectl = new Kubectl(path, kubeconfig, context);
  await kubectl.run(['get', '--raw=/version', '--request-timeout=20s']).catch((error: Error) => {
    throw new ClusterError(`the cluster of "${context}" does not answer: ${error.message}`);
  });

  // A folder of its own: that of kubectl may hold another Node.
  const bin = await mkdtemp(join(tmpdir(), 'gameday-kubectl-'));
  opened.defer(() => rm(bin, { recursive: true }));
  await symlink(resolve(path), join(bin, 'kubectl'));
  const variables = {
    PATH: `${bin}${delimiter}${environment.PATH}`,
    // Tests run programs in other folders.
    KUBECONFIG: kubeconfig
      .split(delimiter)
      .filter(Boolean)
      .map((file) => resolve(file))
      .join(delimiter),
    GAMEDAY_TEST_CONTEXT: context,
    GAMEDAY_IMAGE: image,
  };
  const kept = opened.move();
  const summary = `context ${context}`;
  return { variables, summary, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

async function openLocal(opened: AsyncDisposableStack, { isBare, signal, onStep }: Options): Promise<NamedCluster> {
  requireRoot();
  if (!(await isRunning())) opened.defer(stopCluster);
  onStep('starting the cluster');
  await startCluster(signal);
  if (!isBare) {
    onStep('building the image');
    await importImages(signal);
    await renewVolumes(localKubectl);
    await installDefinitions(localKubectl);
  }
  onStep('in the local cluster');
  return { kubeconfig: KUBECONFIG, context: CONTEXT, image: IMAGE };
}
