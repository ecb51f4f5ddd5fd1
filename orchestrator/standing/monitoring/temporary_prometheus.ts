/** A Prometheus that watches a standing cluster for as long as one command does. */
import { basename, join } from 'node:path';
import { tidyAway } from '../../files/housekeeping.ts';
import { type Prometheus, startPrometheus } from '../../programs/prometheus/server.ts';
import type { WatchedCluster } from './prometheus_files.ts';
import { startWithRulesLast } from './prometheus_start.ts';

/** Starts Prometheus in the empty folder `path`. When `work` has ended, it stops Prometheus and deletes the folder. */
export async function withTemporaryPrometheus<T>(
  cluster: WatchedCluster,
  { binary, path, signal }: { readonly binary: string; readonly path: string; readonly signal: AbortSignal },
  work: (url: string) => Promise<T>,
): Promise<T> {
  const { runRegistry } = await import('../../run/index.ts');
  const { writeStandingFiles } = await import('./prometheus_files.ts');
  let prometheus: Prometheus | undefined;
  try {
    const registry = runRegistry({ id: basename(path), path });
    const configFile = writeStandingFiles(cluster, path);
    const start = async () => {
      prometheus = await startPrometheus({
        binary,
        mode: 'run',
        directory: join(path, 'tsdb'),
        logFile: join(path, 'prometheus.log'),
        configFile,
        environment: registry.environment(),
        onProcess: (pid) => registry.add('prometheus', pid),
      });
      const { url, pid } = prometheus;
      return { url, reload: () => process.kill(pid, 'SIGHUP') };
    };
    const nodes = cluster.manifest.metrics === undefined ? 0 : cluster.nodes.length;
    await startWithRulesLast(start, { configFile, nodes }, signal).catch((error: unknown) => {
      // After a signal, `work` ends at once and returns that signal's exit code.
      if (!signal.aborted || prometheus === undefined) throw error;
    });
    return await work(prometheus!.url);
  } finally {
    await prometheus?.stop(0);
    tidyAway(path);
  }
}
