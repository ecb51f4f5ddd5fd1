/** Starts and stops the local cluster: one node, made of processes of this machine. */
import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { until } from '../../../basics/until.ts';
import { lockCache } from '../../../tools/cache.ts';
import { createCertificates } from './certificates.ts';
import { createCgroups, removeCgroups } from './cgroups.ts';
import { chaosMeshPrograms, startChaosMesh } from './chaos_mesh.ts';
import { pathsOf, run } from './command.ts';
import { startApiServer, startControllers } from './control_plane.ts';
import { createNamespaces, endDaemons, endedDaemons, waitFor } from './daemons.ts';
import { installDefinitions } from './definitions.ts';
import { CTR } from './image_import.ts';
import { importSandboxImage } from './images.ts';
import { Kubectl } from './kubectl.ts';
import { CONTEXT, KUBECONFIG, NAME, NODE, STATE } from './layout.ts';
import { requirePrograms, requireRoot } from './machine.ts';
import { createNetwork, removeNetwork } from './network.ts';
import { startContainerd, startDns, startKubelet, startProxy } from './node.ts';
import { renewVolumes } from './volumes.ts';

/** Written last by a start. */
const READY = `${STATE}/ready`;

export async function isRunning(): Promise<boolean> {
  return existsSync(READY) && (await endedDaemons()).length === 0;
}

export async function localKubectl(signal: AbortSignal): Promise<Kubectl> {
  return new Kubectl((await pathsOf(['kubectl'], signal)).kubectl, KUBECONFIG, CONTEXT);
}

/** Leaves a running cluster as it is, but for its pool of volumes. After a failure, the logs stay until the next start or stop. */
export async function startCluster(signal: AbortSignal): Promise<void> {
  requireRoot();
  await requirePrograms();
  await using _lock = await lock(signal);
  if (await isRunning()) return await renewVolumes(await localKubectl(signal));
  await remove();
  await create(signal);
  await writeFile(READY, '');
}

/** Removes whatever there is of the cluster. */
export async function stopCluster(): Promise<void> {
  requireRoot();
  await using _lock = await lock(new AbortController().signal);
  await remove();
}

function lock(signal: AbortSignal): Promise<AsyncDisposable> {
  const onWait = () => console.error('waiting for another start or stop of the cluster');
  return lockCache({ name: NAME, version: '' }, process.env, signal, onWait);
}

async function create(signal: AbortSignal): Promise<void> {
  const programs = await pathsOf(
    [
      'etcd',
      'kubectl',
      'kube-apiserver',
      'kube-controller-manager',
      'kube-scheduler',
      'kube-proxy',
      'kubelet',
      'coredns',
    ],
    signal,
  );
  const chaosMesh = await chaosMeshPrograms(signal);
  const kubectl = new Kubectl(programs.kubectl, KUBECONFIG, CONTEXT);
  await mkdir(STATE, { mode: 0o711 });
  await createCertificates();
  await createNetwork();
  await createNamespaces();
  createCgroups();

  await startApiServer(programs);
  await startContainerd();
  await waitFor('containerd', () => run([...CTR, 'version']).catch(() => ''), signal);
  await importSandboxImage();
  await waitFor('the API server', () => kubectl.look(['get', '--raw=/readyz']), signal);

  await startControllers(programs);
  await startKubelet(programs.kubelet);
  await startProxy(programs['kube-proxy']);
  await startDns(programs.coredns);
  await waitFor('the default service account', () => kubectl.look(['get', 'serviceaccount/default']), signal);
  await renewVolumes(kubectl);
  await waitFor('the node', () => isSchedulable(kubectl), signal);

  await installDefinitions(kubectl);
  signal.throwIfAborted();
  if (chaosMesh) await startChaosMesh(chaosMesh, kubectl, signal);
}

async function isSchedulable(kubectl: Kubectl): Promise<boolean> {
  const readyAndTaints = '--output=jsonpath={.status.conditions[?(@.type=="Ready")].status}{.spec.taints}';
  return (await kubectl.look(['get', 'node', NODE, readyAndTaints])) === 'True';
}

async function remove(): Promise<void> {
  await endDaemons();
  await until(removeCgroups, { everyMs: 100, what: "the removal of the pods' cgroups" });
  await removeNetwork();
  await rm(STATE, { recursive: true, force: true });
}
