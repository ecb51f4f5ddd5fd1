/** Clusters of short manifests in a temporary folder, which only its owner can enter. */
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodePlace, System, SystemManifest } from '../../../../api/system.ts';
import { completeManifest } from '../../../inputs/manifest/complete.ts';
import type { ClusterOptions } from '../../../members/types.ts';
import { endLeftovers, findLeftovers } from '../../../programs/process/leftovers.ts';
import { ProcessRegistry } from '../../../programs/process/registry.ts';
import { ProcessCluster } from '../cluster.ts';

/** The command of an HTTP server on this port. */
export function server(port: number | undefined): string[] {
  const script = `require('http').createServer((_, answer) => answer.end()).listen(${port}, '127.0.0.1')`;
  return [process.execPath, '--eval', script];
}

/** A command that runs the script in the node's data directory. */
export function inData({ dataDirectory }: NodePlace, script: string): string[] {
  return ['sh', '-c', `cd "$0" && ${script}`, dataDirectory];
}

export class ShortClusters {
  readonly directory = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-short-')));
  readonly registry = new ProcessRegistry({
    file: join(this.directory, 'processes.json'),
    runId: 'test',
    runDirectory: this.directory,
  });
  readonly #started: ProcessCluster[] = [];

  manifest(change: Partial<System>): SystemManifest {
    const start: System['start'] = ({ ports }) => server(ports.http);
    const system: System = { version: 1, name: 'short', ports: ['http'], paths: { ready: '/' }, start, ...change };
    return completeManifest(system, this.directory);
  }

  /** Starts one node, unless `options` say otherwise. All starts use the same data directories. */
  async start(change: Partial<System>, options: Partial<ClusterOptions> = {}): Promise<ProcessCluster> {
    const cluster = await ProcessCluster.start({
      manifest: this.manifest(change),
      count: 1,
      home: this.directory,
      registry: this.registry,
      dataDirectory: this.path('nodes'),
      logDirectory: this.path('logs'),
      readyTimeoutMs: 600_000,
      signal: new AbortController().signal,
      onReady: () => undefined,
      onUnexpectedExit: () => undefined,
      ...options,
    });
    this.#started.push(cluster);
    return cluster;
  }

  path(name: string): string {
    return join(this.directory, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  async remove(): Promise<void> {
    for (const cluster of this.#started) await cluster.stop(0);
    await endLeftovers(findLeftovers(this.directory).leftovers, 0);
    rmSync(this.directory, { recursive: true });
  }
}
