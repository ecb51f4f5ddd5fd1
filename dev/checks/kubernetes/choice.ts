/** Which cluster the tests use. They never use one that nobody named: a kubeconfig's current context does not count. */
import { ClusterError } from './command.ts';
import { CONTEXT, KUBECONFIG } from './layout.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface NamedCluster {
  readonly kubeconfig: string;
  readonly context: string;
  readonly image: string;
}

/** The cluster that the environment names, or `local`. Throws a ClusterError when it names too little. */
export async function chooseCluster(
  { KUBECONFIG: kubeconfig, GAMEDAY_TEST_CONTEXT: named, GAMEDAY_IMAGE: image }: Environment,
  contextsOf: (kubeconfig: string) => Promise<readonly string[]>,
): Promise<NamedCluster | 'local'> {
  if (!kubeconfig || kubeconfig === KUBECONFIG) {
    if (!named || named === CONTEXT) return 'local';
    throw new ClusterError(`GAMEDAY_TEST_CONTEXT is "${named}": set KUBECONFIG to the file that has this context`);
  }
  const context = contextAmong(await contextsOf(kubeconfig), named, kubeconfig);
  if (image) return { kubeconfig, context, image };
  throw new ClusterError(
    `GAMEDAY_IMAGE is not set: build deploy/Dockerfile, push it to where the cluster of "${context}" can pull it, and set GAMEDAY_IMAGE to its name`,
  );
}

function contextAmong(contexts: readonly string[], named: string | undefined, kubeconfig: string): string {
  const [first] = contexts;
  if (first === undefined) {
    throw new ClusterError(
      `KUBECONFIG is ${kubeconfig}, which has no context: correct it, or unset it for a local cluster`,
    );
  }
  if (named ? contexts.includes(named) : contexts.length === 1) return named || first;
  const problem = named ? `no context "${named}"` : 'several contexts';
  throw new ClusterError(`${kubeconfig} has ${problem}: set GAMEDAY_TEST_CONTEXT to one of ${contexts.join(', ')}`);
}
