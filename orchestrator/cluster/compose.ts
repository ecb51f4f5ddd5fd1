/** Nodes in containers: a Compose file says which there are, and Docker does to them what the hooks of `elsewhere` say. */
import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Elsewhere, ElsewhereTarget, SystemManifest } from '../../kit/system.ts';

/** In the home of the systems. */
export const COMPOSE_FILE = 'docker-compose.scale-test.yml';

/** Docker or Compose could not do it, in their words. */
export class ComposeError extends Error {
  readonly code = 'COMPOSE';
  constructor(message: string) {
    super(message);
    this.name = 'ComposeError';
  }
}

type Labels = Readonly<Record<string, string>>;

/** What is read of `docker compose config --format json`. */
interface ComposeConfig {
  readonly services?: Readonly<Record<string, ComposeService>>;
  readonly networks?: Readonly<Record<string, { readonly name: string; readonly labels?: Labels }>>;
}

interface ComposeService {
  readonly labels?: Labels;
  readonly ports?: readonly { readonly target: number; readonly published?: string; readonly host_ip?: string }[];
  readonly networks?: Readonly<Record<string, { readonly aliases?: readonly string[] } | null>>;
}

/**
 * The system with its nodes in the containers of its profile: services with the labels `gameday.system` and `gameday.node`, or
 * `gameday.backing` for a server of its backing service; both count from 0.
 * A partition takes a node off the networks with the label `gameday.partition`.
 * @throws ComposeError
 */
export async function inContainers(manifest: SystemManifest, home: string): Promise<SystemManifest> {
  const compose = (...words: string[]) =>
    docker(['compose', '--file', join(home, COMPOSE_FILE), '--profile', manifest.name, ...words], home);
  const { services = {}, networks = {} } = JSON.parse(await compose('config', '--format', 'json')) as ComposeConfig;
  const labelled = (label: string) =>
    Object.entries(services)
      .filter(([, { labels }]) => labels?.['gameday.system'] === manifest.name && labels[label] !== undefined)
      .sort(([, a], [, b]) => Number(a.labels![label]) - Number(b.labels![label]));
  const [nodes, backing] = [labelled('gameday.node'), labelled('gameday.backing')];
  const all = [...nodes, ...backing];
  if (nodes.length === 0)
    throw new ComposeError(
      `${COMPOSE_FILE} has no services with the labels \`gameday.system: ${manifest.name}\` and \`gameday.node\``,
    );
  const containerOf = async (index: number) => (await compose('ps', '--all', '--quiet', all[index]![0])).trim();
  const onContainer =
    (...words: string[]) =>
    async (index: number) =>
      void (await docker([...words, await containerOf(index)], home));
  const onNetworks = (verb: 'connect' | 'disconnect') => async (index: number) => {
    const [name, { networks: own = {} }] = all[index]!;
    const cut = Object.entries(own).filter(([key]) => networks[key]?.labels?.['gameday.partition'] === 'true');
    if (cut.length === 0)
      throw new ComposeError(
        `${COMPOSE_FILE}: the service ${name} is on no network with the label \`gameday.partition: "true"\`, so it cannot be cut off`,
      );
    for (const [key, settings] of cut) {
      const network = networks[key]!;
      const aliases = verb === 'connect' ? (settings?.aliases ?? []).flatMap((alias) => ['--alias', alias]) : [];
      await docker(['network', verb, ...aliases, network.name, await containerOf(index)], home);
    }
  };
  const elsewhere: Elsewhere = {
    targets: nodes.map(targetOf),
    backing: backing.map(targetOf),
    kill: onContainer('kill'),
    stop: onContainer('stop'),
    start: onContainer('start'),
    pause: onContainer('pause'),
    resume: onContainer('unpause'),
    disconnect: onNetworks('disconnect'),
    connect: onNetworks('connect'),
    up: async () => void (await compose('up', '--detach', '--build', '--quiet-pull')),
    down: async (logDirectory) => {
      await writeFile(join(logDirectory, 'containers.log'), await compose('logs', '--no-color').catch(String));
      await compose('down', '--volumes');
    },
  };
  const { start: _, ...rest } = manifest;
  return { ...rest, elsewhere };
}

/** The first published port is the one for clients. */
function targetOf([name, { ports = [] }]: readonly [string, ComposeService]): ElsewhereTarget {
  const [first] = ports;
  if (first?.published === undefined)
    throw new ComposeError(
      `${COMPOSE_FILE}: the service ${name} publishes no port, so it cannot be loaded and watched`,
    );
  return `http://${first.host_ip ?? '127.0.0.1'}:${first.published}`;
}

/** @returns what it wrote to stdout */
async function docker(words: readonly string[], workingDirectory: string): Promise<string> {
  const child = spawn('docker', words, { cwd: workingDirectory, env: process.env, stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', ({ message }) =>
      reject(new ComposeError(`cannot run docker (${message}): install Docker with Compose`)),
    );
    child.once('close', resolve);
  });
  const [stdout, stderr, code] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
  if (code === 0) return stdout;
  throw new ComposeError(`\`docker ${words.join(' ')}\` failed: ${stderr.trim().split('\n').slice(-5).join('\n')}`);
}
