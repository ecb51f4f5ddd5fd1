/** Stand-ins for published images: under their names, with their users and paths, and made of this machine's programs. */
import { mkdir, symlink } from 'node:fs/promises';
import { STOCK_IMAGES } from '../../../orchestrator/backends/kubernetes/stock_images.ts';
import { pathsOf } from './command.ts';
import { importImage, type Layer } from './image_import.ts';
import { BASE_LAYER, busyboxLayer, debianLayer, fileLayer } from './layers.ts';
import { SANDBOX_IMAGE } from './layout.ts';

export const PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const DISTROLESS = 'gcr.io/distroless/nodejs26-debian13:nonroot';

export const nodeLayer = () => fileLayer({ '/usr/local/bin/node': process.execPath });

/** As in the official images: arguments that begin with a dash are the program's. */
export function entrypointOf(name: string): string[] {
  return ['sh', '-c', `case $1 in -*) set -- ${name} "$@";; esac; exec "$@"`, 'sh'];
}

export function importStandIn(name: string, layers: readonly Layer[], config: object): Promise<void> {
  return importImage({ name, layers: [BASE_LAYER, ...layers], config: { Env: [PATH], ...config } });
}

/** The sandbox's process holds a pod's namespaces. It ignores SIGCHLD, so the kernel reaps its orphans. */
export async function importSandboxImage(): Promise<void> {
  const Entrypoint = ['env', '--ignore-signal=CHLD', 'sleep', 'infinity'];
  await importStandIn(SANDBOX_IMAGE, [await debianLayer()], { User: '65535:65535', Entrypoint });
}

/** The images of the runner and the sidecar, and one that has Node and no shell. */
export async function importStockImages(signal: AbortSignal): Promise<void> {
  const { k6, prometheus } = await pathsOf(['k6', 'prometheus'], signal);
  const [debian, busybox, node] = [await debianLayer(), await busyboxLayer(), nodeLayer()];
  await importStandIn(STOCK_IMAGES.sidecar, [busybox], { Cmd: ['sh'] });
  await importStandIn(STOCK_IMAGES.node, [debian, node], { Entrypoint: entrypointOf('node'), Cmd: ['node'] });
  await importStandIn(STOCK_IMAGES.k6, [busybox, fileLayer({ '/usr/bin/k6': k6 })], {
    User: '12345',
    WorkingDir: '/home/k6',
    Entrypoint: ['k6'],
  });
  await importStandIn(STOCK_IMAGES.prometheus, [busybox, fileLayer({ '/bin/prometheus': prometheus })], {
    User: 'nobody',
    Entrypoint: ['/bin/prometheus'],
  });
  await importStandIn(DISTROLESS, [node, { fill: linkNode }], { User: '65532', Entrypoint: ['/nodejs/bin/node'] });
}

async function linkNode(root: string): Promise<void> {
  await mkdir(`${root}/nodejs/bin`, { recursive: true });
  await symlink('/usr/local/bin/node', `${root}/nodejs/bin/node`);
}

/** @param settings `/IN/THE/IMAGE=/ON/THIS/MACHINE` for a file or folder, and `Field=JSON` for the image's configuration */
export async function importOwnStandIn(name: string, settings: readonly string[]): Promise<void> {
  const pairs = settings.map((setting) => setting.split(/=(.*)/s) as [string, string]);
  const files = pairs.filter(([key]) => key.startsWith('/'));
  const config = pairs.filter(([key]) => !key.startsWith('/')).map(([key, value]) => [key, JSON.parse(value)]);
  const layers = [await debianLayer(), nodeLayer(), fileLayer(Object.fromEntries(files))];
  await importStandIn(name, layers, Object.fromEntries(config));
}
