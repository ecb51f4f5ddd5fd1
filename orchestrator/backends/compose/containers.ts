/** Nodes that labels mark in the Compose file of Gameday's own systems. Docker commands implement the hooks of `elsewhere`. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Elsewhere, ElsewhereTarget, SystemManifest } from '../../../api/system.ts';
import { IS_CLONE, PROJECT_ROOT } from '../../../basics/installation.ts';
import { GamedayError, stopTimeoutMs } from '../../model/index.ts';
import { causeIn, docker, stopContainer } from '../../programs/index.ts';

/** The Compose file, relative to the home of the systems. */
export const COMPOSE_FILE = 'docker-compose.scale-test.yml';

/** The Compose project of runs. A run deletes its containers and data, so it does not share the project of `docker compose up`. */
const PROJECT = 'gameday-run';
export const REMOVE_BY_HAND = `docker compose -p ${PROJECT} down --volumes`;

type Labels = Readonly<Record<string, string>>;

/** The fields that are read from `docker compose config --format json`. */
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
 * @throws COMPOSE
 */
export async function inContainers(manifest: SystemManifest, home: string): Promise<SystemManifest> {
  if (!IS_CLONE && home === PROJECT_ROOT)
    throw new GamedayError(
      'COMPOSE',
      `the containers of ${manifest.name} are built from Gameday's source: run this in a clone of Gameday, or without --backend compose`,
    );
  const compose = composeOf(manifest.name, home);
  const { services = {}, networks = {} } = JSON.parse(await compose(['config', '--format', 'json'])) as ComposeConfig;
  const labelled = (label: string) =>
    Object.entries(services)
      .filter(([, { labels }]) => labels?.['gameday.system'] === manifest.name && labels[label] !== undefined)
      .sort(([, a], [, b]) => Number(a.labels![label]) - Number(b.labels![label]));
  const nodes = labelled('gameday.node');
  const backing = labelled('gameday.backing');
  const all = [...nodes, ...backing];
  if (nodes.length === 0)
    throw new GamedayError(
      'COMPOSE',
      `${COMPOSE_FILE} has no services with the labels \`gameday.system: ${manifest.name}\` and \`gameday.node\``,
    );
  const containerOf = async (index: number) => (await compose(['ps', '--all', '--quiet', all[index]![0]])).trim();
  const onContainer =
    (...words: string[]) =>
    async (index: number) =>
      void (await inHome([...words, await containerOf(index)], home));
  const onNetworks = (verb: 'connect' | 'disconnect') => async (index: number) => {
    const [name, { networks: own = {} }] = all[index]!;
    const cut = Object.entries(own).filter(([key]) => networks[key]?.labels?.['gameday.partition'] === 'true');
    if (cut.length === 0)
      throw new GamedayError(
        'COMPOSE',
        `${COMPOSE_FILE}: the service ${name} is on no network with the label \`gameday.partition: "true"\`, so it cannot be cut off`,
      );
    for (const [key, settings] of cut) {
      const network = networks[key]!;
      const aliases = verb === 'connect' ? (settings?.aliases ?? []).flatMap((alias) => ['--alias', alias]) : [];
      await inHome(['network', verb, ...aliases, network.name, await containerOf(index)], home);
    }
  };
  const elsewhere: Elsewhere = {
    targets: nodes.map(targetOf),
    backing: backing.map(targetOf),
    kill: onContainer('kill'),
    stop: async (index) => stopContainer(await containerOf(index), stopTimeoutMs(manifest)),
    start: onContainer('start'),
    pause: onContainer('pause'),
    resume: onContainer('unpause'),
    disconnect: onNetworks('disconnect'),
    connect: onNetworks('connect'),
    ...lifecycleHooks(
      Object.keys(services).filter((name) => services[name]!.labels?.['gameday.observer'] !== 'true'),
      compose,
    ),
  };
  const { start: _, ...rest } = manifest;
  return { ...rest, elsewhere };
}

type Compose = (words: readonly string[], signal?: AbortSignal) => Promise<string>;

/** Runs `docker compose` for the containers of one system. */
export function composeOf(system: string, home: string): Compose {
  const project = ['compose', '--file', join(home, COMPOSE_FILE), '--project-name', PROJECT, '--profile', system];
  return (words, signal) => inHome([...project, ...words], home, signal);
}

function lifecycleHooks(services: readonly string[], compose: Compose): Pick<Elsewhere, 'up' | 'down'> {
  let isOwn = false;
  return {
    async up(signal) {
      if ((await compose(['ps', '--all', '--quiet'], signal)).trim() !== '')
        throw new GamedayError(
          'COMPOSE',
          `the containers of another run exist already: wait for it, or remove them with \`${REMOVE_BY_HAND}\``,
        );
      isOwn = true;
      try {
        await compose(['up', '--wait', '--build', '--quiet-pull', ...services], signal);
      } catch (error) {
        signal.throwIfAborted();
        const [ended] = (await compose(['ps', '--services', '--status', 'exited', ...services])).split('\n');
        if (!ended) throw error;
        const log = (await compose(['logs', '--no-color', '--no-log-prefix', '--tail', '30', ended])).trim();
        throw new GamedayError(
          'COMPOSE',
          `the container of ${ended} ended at its start: ${causeIn(log) ?? (log || 'it wrote nothing')}`,
        );
      }
    },
    async down(logDirectory) {
      if (!isOwn) return;
      isOwn = false;
      await writeFile(join(logDirectory, 'containers.log'), await compose(['logs', '--no-color']).catch(String));
      // There is no grace period: the data are deleted anyway, and an interrupted run has only seconds.
      await compose(['down', '--volumes', '--timeout', '0']);
    },
  };
}

/** The base URL of a service. Its first published port is the one for clients. */
function targetOf([name, { ports = [] }]: readonly [string, ComposeService]): ElsewhereTarget {
  const [first] = ports;
  if (first?.published === undefined)
    throw new GamedayError(
      'COMPOSE',
      `${COMPOSE_FILE}: the service ${name} publishes no port, so it cannot be loaded and watched`,
    );
  return `http://${first.host_ip ?? '127.0.0.1'}:${first.published}`;
}

/** Runs `docker` in the home. No collector runs next to the nodes of a run. */
function inHome(words: readonly string[], workingDirectory: string, signal?: AbortSignal): Promise<string> {
  return docker(words, { workingDirectory, signal, defaults: { OTLP_ENDPOINT: '' } });
}
