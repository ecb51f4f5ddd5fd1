/**
 * Translates a Compose file whose labels mark the nodes of a system. Such a file is written for Gameday, so a run keeps its
 * published ports and the settings of its networks.
 */

import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { IS_CLONE, PROJECT_ROOT } from '../../../basics/installation.ts';
import { GamedayError } from '../../model/error.ts';
import { docker } from '../../programs/docker.ts';
import { readConfig } from './config_output.ts';
import type { ReplicaPort } from './hosts.ts';
import type { Layout } from './layout.ts';
import type { ComposeProject } from './project.ts';

/** The name of the file in a system's home. The system's name is its profile. */
export const LABELLED_FILE = 'docker-compose.scale-test.yml';
/** The project's name while the file is read. Older versions also ran the containers under it. */
export const LABELLED_PROJECT = 'gameday-run';

/** Runs `docker compose` on the file. No collector runs next to the nodes of a run. */
export function labelledCompose(system: string, home: string, words: readonly string[]): Promise<string> {
  const project = ['--file', join(home, LABELLED_FILE), '--project-name', LABELLED_PROJECT, '--profile', system];
  return docker(['compose', ...project, ...words], { workingDirectory: home, defaults: { OTLP_ENDPOINT: '' } });
}

/** @throws COMPOSE */
export async function readLabelledLayout(manifest: SystemManifest, home: string): Promise<Layout> {
  if (!IS_CLONE && home === PROJECT_ROOT)
    throw new GamedayError(
      'COMPOSE',
      `the containers of ${manifest.name} are built from Gameday's source: run this in a clone of Gameday, or without --backend compose`,
    );
  const project = await readConfig((flags) => labelledCompose(manifest.name, home, ['config', ...flags]));
  return labelledLayout(project, manifest);
}

/**
 * The nodes have the labels `gameday.system` and `gameday.node`, and the servers that take no load `gameday.backing`.
 * Both count from 0.
 * @throws COMPOSE
 */
function labelledLayout(project: ComposeProject, manifest: Pick<SystemManifest, 'name' | 'groups'>): Layout {
  const services = Object.entries(project.services);
  const labelled = (label: string): ReplicaPort[] =>
    services
      .filter(([, { labels }]) => labels?.['gameday.system'] === manifest.name && labels[label] !== undefined)
      .sort(([, one], [, other]) => Number(one.labels![label]) - Number(other.labels![label]))
      .map(([service, { ports }]) => {
        const first = ports?.[0];
        if (first?.published !== undefined) return { service, replica: 0, port: first.target };
        throw mistake(
          `${LABELLED_FILE}: the service ${service} publishes no port, so Gameday cannot send load to it or scrape it`,
        );
      });
  const nodes = labelled('gameday.node');
  if (nodes.length === 0)
    throw mistake(
      `${LABELLED_FILE} has no services with the labels \`gameday.system: ${manifest.name}\` and \`gameday.node\``,
    );
  const started = new Set(
    services.filter(([, { labels }]) => labels?.['gameday.observer'] !== 'true').map(([name]) => name),
  );
  for (const name of started)
    for (const needed of Object.keys(project.services[name]!.depends_on ?? {}))
      if (needed in project.services) started.add(needed);
  const hasServers = Object.values(manifest.groups ?? {}).some(({ takesLoad }) => !takesLoad);
  return {
    project,
    started: [...started],
    nodes,
    entry: { ...nodes[0]!, path: '' },
    scrapeSources: {},
    scrapes: [],
    logins: [],
    leftOut: [],
    servers: hasServers ? labelled('gameday.backing') : [],
    labelled: true,
  };
}

/** Returns the base URLs of the nodes, and those of the backing servers. The first published port of each is the one for clients. */
export function labelledTargets({ project, nodes, servers }: Layout): { targets: string[]; backing: string[] } {
  const urlOf = ({ service }: ReplicaPort) => {
    const { host_ip: host = '127.0.0.1', published } = project.services[service]!.ports![0]!;
    return `http://${host}:${published}`;
  };
  return { targets: nodes.map(urlOf), backing: servers.map(urlOf) };
}

function mistake(message: string): GamedayError {
  return new GamedayError('COMPOSE', message);
}
