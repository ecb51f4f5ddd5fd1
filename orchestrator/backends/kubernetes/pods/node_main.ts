/** `node_main.ts SYSTEM`: finds the node or backing server by this pod's host name, and executes the manifest's command for it. */
import { mkdirSync } from 'node:fs';
import { hostname } from 'node:os';
import type { ClusterPlan } from '../../../../api/system.ts';
import { loadBundle } from '../../../../basics/bundle.ts';
import { PROJECT_ROOT } from '../../../../basics/installation.ts';
import { messageOf } from '../../../../basics/message_of.ts';
import { completeManifest } from '../../../inputs/manifest/complete.ts';
import { secretFrom } from '../../../model/secret.ts';
import { podsOf } from '../layout.ts';
import { serviceDomain } from './domain.ts';

const SECRET_LENGTH_MIN = 32;

try {
  await main(process.argv[2]!, process.env);
} catch (error) {
  console.error(`error: ${messageOf(error)}`);
  process.exitCode = 1;
}

async function main(system: string, { GAMEDAY_SECRET: secret = '', ...environment }: NodeJS.ProcessEnv): Promise<void> {
  const { systems } = await loadBundle();
  // The image lacks some of the files that validation looks for.
  const manifest = completeManifest((await systems[system]!()).default, PROJECT_ROOT);
  const [count, hostNodes, backing] = ['PROCESSES', 'HOST_NODES', 'BACKING'].map((name) =>
    Number(environment[`GAMEDAY_${name}`] ?? 1),
  ) as [number, number, number];
  const pods = podsOf(manifest, { count, backing }, serviceDomain());
  const [nodes, servers] = [pods.slice(0, count), pods.slice(count)];
  const place = pods.find(({ pod }) => pod === hostname());
  if (place === undefined)
    throw new Error(
      `${hostname()} is not among the pods that the ConfigMap gameday counts: set its counts to the number of replicas`,
    );
  if (secret.length < SECRET_LENGTH_MIN)
    throw new Error(`the Secret gameday needs a GAMEDAY_SECRET of at least ${SECRET_LENGTH_MIN} characters`);
  const plan: ClusterPlan = {
    nodes,
    hostNodes,
    backing: servers,
    sharedDirectory: '/data/shared',
    secret: secretFrom(secret),
    tools: {},
    faultToken: environment.GAMEDAY_ADMIN_TOKEN,
  };
  mkdirSync(place.dataDirectory, { recursive: true });
  await manifest.share?.(place, plan, secret);
  const start = (manifest.groups?.[place.group!] ?? manifest).start!(place, plan);
  // The compile cache goes to the volume, because the image is read-only.
  process.execve!(start.command, [start.command, ...start.arguments], {
    ...environment,
    ...start.environment,
    NODE_COMPILE_CACHE: '/data/cache',
  });
}
