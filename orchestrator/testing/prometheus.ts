/** A Prometheus for tests that store series and query them. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { obtain } from '../../tools/obtain.ts';
import { judgeConfiguration, type Prometheus, startPrometheus } from '../programs/prometheus/server.ts';

/** Starts a Prometheus that neither scrapes nor evaluates rules. Its series are in `tsdb/` of the folder. */
export async function startJudge(folder: string): Promise<Prometheus> {
  const configFile = join(folder, 'store.yml');
  await writeFile(configFile, judgeConfiguration());
  return startIn(folder, configFile, 'judge');
}

/** Starts a Prometheus that scrapes and evaluates as the file says. */
export function startScraper(folder: string, configFile: string, features?: string[]): Promise<Prometheus> {
  return startIn(folder, configFile, 'run', features);
}

async function startIn(
  folder: string,
  configFile: string,
  mode: 'run' | 'judge',
  features: string[] = [],
): Promise<Prometheus> {
  return startPrometheus({
    binary: (await obtain(['prometheus'])).get('prometheus')!.path,
    directory: join(folder, 'tsdb'),
    configFile,
    logFile: join(folder, 'logs/store.log'),
    mode,
    features,
  });
}
