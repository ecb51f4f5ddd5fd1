/** A scrape proxy for tests. */
import { join } from 'node:path';
import { ProcessRegistry } from '../../../../programs/process/registry.ts';
import { type ScrapeProxy, startScrapeProxy } from '../start.ts';

/** @param ports for each `host:port`, the ports on loopback to which it leads */
export function startProxyIn(
  folder: string,
  ports: Record<string, number[]>,
  timeoutMs?: number,
): Promise<ScrapeProxy> {
  const routes = Object.entries(ports).map(
    ([address, some]) => [address, { places: some.map((port) => ({ host: '127.0.0.1', port })), timeoutMs }] as const,
  );
  const registry = new ProcessRegistry({ file: join(folder, 'processes.json'), runId: 'test', runDirectory: folder });
  return startScrapeProxy(new Map(routes), registry);
}
