/**
 * Passes the credentials in the nodes' URLs to the run's Prometheus. They go into temporary files, because the
 * configuration outlives the run.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Document } from 'yaml';
import type { SystemManifest } from '../../../api/system.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { urlOf } from '../../model/node_address.ts';

const FOLDER = '.node-credentials';

/** Gives each node that has credentials a scrape configuration of its own. */
export function scrapeWithCredentials(
  configuration: Document,
  { elsewhere }: Pick<SystemManifest, 'elsewhere'>,
  runDirectory: string,
): void {
  const urls = (elsewhere?.targets ?? []).map((target) => new URL(urlOf(target)));
  const guarded = [...urls.entries()].filter(([, { username, password }]) => username !== '' || password !== '');
  if (guarded.length === 0) return;
  mkdirSync(join(runDirectory, FOLDER), { mode: 0o700 });
  const secret = (name: string, encoded: string): string => {
    const file = join(runDirectory, FOLDER, name);
    writeFileSync(file, decodeURIComponent(encoded), { mode: 0o600 });
    return file;
  };
  const [common] = configuration.toJS().scrape_configs as object[];
  const own = guarded.map(([index, { username, password }]) => ({
    ...common,
    job_name: `node-${index}`,
    relabel_configs: [{ source_labels: ['node'], regex: `${index}`, action: 'keep' }],
    basic_auth: {
      username_file: secret(`${index}.user`, username),
      password_file: secret(`${index}.password`, password),
    },
  }));
  const regex = guarded.map(([index]) => index).join('|');
  const others = { ...common, relabel_configs: [{ source_labels: ['node'], regex, action: 'drop' }] };
  configuration.set('scrape_configs', configuration.createNode([others, ...own], { aliasDuplicateObjects: false }));
}

/** Deletes the files with the credentials. Call this after Prometheus has exited. */
export function removeScrapeCredentials(runDirectory: string): void {
  tidyAway(join(runDirectory, FOLDER));
}
