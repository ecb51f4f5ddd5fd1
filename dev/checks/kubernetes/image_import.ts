/** Makes images in the layout of the Open Container Initiative and hands them to containerd. A layer is made and sent once. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, mkdtemp, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { run } from './command.ts';
import { CONTAINERD_SOCKET, STATE } from './layout.ts';

export interface Layer {
  /** Everything that its content depends on. Without it the layer is made each time. */
  readonly inputs?: string;
  /** Puts its files into an empty folder, which stands for `/`. */
  fill(root: string): Promise<void>;
}

interface Image {
  readonly name: string;
  readonly layers: readonly Layer[];
  /** `User`, `Env`, `Entrypoint` …, as the image specification names them. */
  readonly config: object;
}

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

const FOLDER = `${STATE}/images`;
const TYPE = 'application/vnd.oci.image';
export const CTR = ['ctr', `--address=${CONTAINERD_SOCKET}`, '--namespace=k8s.io'];

/** Pods that start afterwards get this content under the image's name. */
export async function importImage({ name, layers, config }: Image): Promise<void> {
  await mkdir(FOLDER, { recursive: true });
  const work = await mkdtemp(`${FOLDER}/work-`);
  try {
    const layout = `${work}/layout`;
    await mkdir(`${layout}/blobs/sha256`, { recursive: true });
    const stored = await run([...CTR, 'content', 'list', '--quiet']);
    const descriptors: Descriptor[] = [];
    for (const layer of layers) descriptors.push((await known(layer, stored)) ?? (await pack(layer, work, layout)));
    const rootfs = { type: 'layers', diff_ids: descriptors.map(({ digest }) => digest) };
    const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
    const manifest = await addJson(layout, 'manifest', {
      schemaVersion: 2,
      mediaType: `${TYPE}.manifest.v1+json`,
      config: await addJson(layout, 'config', { architecture, os: 'linux', config, rootfs }),
      layers: descriptors,
    });
    const manifests = [{ ...manifest, annotations: { 'io.containerd.image.name': inFull(name) } }];
    await writeFile(`${layout}/index.json`, JSON.stringify({ schemaVersion: 2, manifests }));
    await writeFile(`${layout}/oci-layout`, JSON.stringify({ imageLayoutVersion: '1.0.0' }));
    await run(['tar', '--create', `--file=${work}/image.tar`, 'oci-layout', 'index.json', 'blobs'], { cwd: layout });
    await run([...CTR, 'images', 'import', `${work}/image.tar`]);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** containerd knows `node:26` as `docker.io/library/node:26`. */
function inFull(name: string): string {
  if (!name.includes('/')) return `docker.io/library/${name}`;
  return /^[^/]*[.:]/.test(name) ? name : `docker.io/${name}`;
}

const noteOf = (inputs: string) => `${FOLDER}/${createHash('sha256').update(inputs).digest('hex')}.json`;

/** The layer that was made of the same inputs, if containerd still has it. */
async function known({ inputs }: Layer, stored: string): Promise<Descriptor | undefined> {
  const note = inputs && (await readFile(noteOf(inputs), 'utf8').catch(() => undefined));
  const descriptor = note ? (JSON.parse(note) as Descriptor) : undefined;
  return descriptor && stored.includes(descriptor.digest) ? descriptor : undefined;
}

async function pack(layer: Layer, work: string, layout: string): Promise<Descriptor> {
  const root = await mkdtemp(`${work}/root-`);
  await layer.fill(root);
  const file = `${root}.tar`;
  // The same files give the same digest, and any user may read them.
  const neutral = ['--sort=name', '--mtime=@0', '--numeric-owner', '--mode=a+rX'];
  await run(['tar', '--create', `--file=${file}`, ...neutral, '.'], { cwd: root });
  const descriptor = await addFile(layout, `${TYPE}.layer.v1.tar`, file);
  if (layer.inputs) await writeFile(noteOf(layer.inputs), JSON.stringify(descriptor));
  return descriptor;
}

async function addJson(layout: string, kind: 'config' | 'manifest', content: object): Promise<Descriptor> {
  await writeFile(`${layout}/${kind}`, JSON.stringify(content));
  return addFile(layout, `${TYPE}.${kind}.v1+json`, `${layout}/${kind}`);
}

async function addFile(layout: string, mediaType: string, file: string): Promise<Descriptor> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(file), hash);
  const sum = hash.digest('hex');
  const { size } = await stat(file);
  await rename(file, `${layout}/blobs/sha256/${sum}`);
  return { mediaType, digest: `sha256:${sum}`, size };
}
