/** Starts and stops the local cluster: one node, made of processes of this machine. */
import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { forAll } from '../../../basics/for_all.ts';
import { until } from '../../../basics/until.ts';
import { lockCache } from '../../../tools/cache.ts';
import { createCertificates } from './certificates.ts';
import { createCgroups, removeCgroups } from './cgroups.ts';
import { run } from './command.ts';
import { startApiServer, startControllers } from './control_plane.ts';
import { createNamespaces, endDaemons, endedDaemons, waitFor } from './daemons.ts';
import { CTR } from './image_import.ts';
import { Kubectl } from './kubectl.ts';
import { CONTEXT, KUBECONFIG, NAME, NODE, STATE } from './layout.ts';
import { requirePrograms, requireRoot } from './machine.ts';
import { createNetwork, removeNetwork } from './network.ts';
import { DNS_SERVICE, startContainerd, startDns, startKubelet, startOwnServers, startProxy } from './node.ts';
import { installPrograms, program } from './programs.ts';
import { importSandboxImage, importStockImages } from './stand_ins.ts';
import { renewVolumes } from './volumes.ts';

/** Written last by a start. */
const READY = `${STATE}/ready`;
const FIRST_VOLUMES = 20;

export async function isRunning(): Promise<boolean> {
  return existsSync(READY) && (await endedDaemons()).length === 0;
}

export const localKubectl = new Kubectl(program('kubectl'), KUBECONFIG, CONTEXT);

/** Leaves a running cluster as it is, but for its pool of volumes. After a failure, the logs stay until the next start or stop. */
export async function startCluster(signal: AbortSignal): Promise<void> {
  requireRoot();
  await requirePrograms();
  await using _lock = await lock(signal);
  if (await isRunning()) return await renewVolumes(localKubectl, FIRST_VOLUMES);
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
  await installPrograms(signal);
  await mkdir(STATE, { mode: 0o711 });
  await createCertificates();
  await createNetwork();
  await createNamespaces();
  createCgroups();
  await startContainerd();
  await forAll([startKubernetes, importFirstImages], (step) => step(signal));
}

async function startKubernetes(signal: AbortSignal): Promise<void> {
  const kubectl = localKubectl;
  await startApiServer();
  await waitFor('the API server', () => kubectl.look(['get', '--raw=/readyz']), signal);
  await startControllers();
  await startOwnServers();
  await startKubelet();
  await startProxy();
  await startDns();
  await waitFor('the default service account', () => kubectl.look(['get', 'serviceaccount/default']), signal);
  await kubectl.apply(DNS_SERVICE);
  await renewVolumes(kubectl, FIRST_VOLUMES);
  await waitFor('the node', () => isSchedulable(kubectl), signal);
}

async function importFirstImages(signal: AbortSignal): Promise<void> {
  await waitFor('containerd', () => run([...CTR, 'version']).catch(() => ''), signal);
  await importSandboxImage();
  await importStockImages(signal);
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
