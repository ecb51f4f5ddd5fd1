/** Writes rules and series to the directory of a run that no Prometheus scraped live. */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { RunOptions, StageInput } from '../../context/options.ts';
import { ruleFilesOfRun } from '../../inputs/manifest/systems.ts';
import { seriesRules } from '../../inputs/rules/series_rules.ts';
import { RUN_FILES } from '../../model/record.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { judgeConfiguration, startPrometheus } from '../../programs/prometheus/server.ts';
import { store } from '../../programs/prometheus/write_series.ts';
import { writePrometheusFiles } from './files.ts';

/**
 * Writes the run's rules. They are evaluated at the sample interval and without a query offset, because no sample
 * arrives late.
 */
export function writeRules({ root, loaded }: RunOptions, runDirectory: string, intervalMs: number): void {
  const { home, manifest } = loaded;
  const files = ruleFilesOfRun(root, home, manifest.files.rules, loaded.scenario);
  writePrometheusFiles(root, runDirectory, files, seriesRules(manifest), (document) => {
    for (const key of ['scrape_interval', 'scrape_timeout', 'evaluation_interval'])
      document.setIn(['global', key], `${intervalMs}ms`);
    document.setIn(['global', 'rule_query_offset'], '0s');
    document.delete('scrape_configs');
  });
}

export async function backfill<T>(
  runDirectory: string,
  { signal, registry, tools }: Pick<StageInput, 'signal' | 'registry' | 'tools'>,
  fill: (write: (series: readonly WrittenSeries[]) => Promise<void>, api: PromApi) => Promise<T>,
): Promise<T> {
  const configFile = join(runDirectory, RUN_FILES.prometheus, 'copy.yml');
  await writeFile(configFile, judgeConfiguration());
  const prometheus = await startPrometheus({
    binary: tools.get('prometheus')!.path,
    directory: join(runDirectory, RUN_FILES.tsdb),
    configFile,
    logFile: join(runDirectory, RUN_FILES.logs, 'prometheus.log'),
    mode: 'judge',
    signal,
    environment: registry.environment(),
    onProcess: (pid) => registry.add('prometheus (copy)', pid),
  });
  try {
    return await fill((series) => store(series, prometheus.api), prometheus.api);
  } finally {
    await prometheus.stop();
    await rm(configFile, { force: true });
  }
}
