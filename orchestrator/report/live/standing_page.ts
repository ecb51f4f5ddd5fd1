/** Prepares the process that serves the live page of a standing cluster; `standing_main.ts` is its program. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { counted } from '../../../basics/counted.ts';
import { programCommand } from '../../../basics/program_command.ts';
import { keepSecretDigests } from '../../files/secret_digests.ts';
import { RUNBOOKS } from '../../model/runbook_text.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import { FAULTS_FILE } from './faults_by_hand.ts';
import type { Subject } from './subject.ts';

export interface StandingPageOptions {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly home: string;
  readonly manifest: SystemManifest;
  readonly nodes: readonly unknown[];
  /** The folder of the observers, which has `prometheus/prometheus.yml`. */
  readonly directory: string;
  /** `127.0.0.1:port`. */
  readonly address: string;
  readonly prometheusUrl: string;
}

/** The content of `page.json`. With it, the process does not have to load the manifest. */
export interface StandingPageSettings {
  readonly port: number;
  readonly prometheusUrl: string;
  readonly manifest: Pick<SystemManifest, 'metrics' | 'paths'>;
  readonly subject: Omit<Subject, 'traffic' | 'record' | 'faults'>;
}

export const SETTINGS_FILE = 'page.json';

/** Writes the settings into the directory, and says how to start the process. */
export function standingPage({ root, home, manifest, nodes, directory, address, prometheusUrl }: StandingPageOptions) {
  const { name, files, metrics, paths } = manifest;
  const own = (files.dashboards ?? []).map((file) => join(home, file));
  const url = `http://${address}`;
  const settings: StandingPageSettings = {
    port: Number(new URL(url).port),
    prometheusUrl,
    manifest: { metrics, paths },
    subject: {
      system: name,
      job: metrics?.job,
      title: `Standing cluster ${name}`,
      facts: [counted(nodes.length, 'node'), 'times in UTC'],
      dashboards: [...own, join(root, 'grafana/dashboards/cluster.json')],
      drawsOwnMetrics: own.length === 0,
      home,
      runbooks: [...new Set([join(root, RUNBOOKS), join(home, files.runbooks ?? RUNBOOKS)])],
      scrapeIntervalMs: scrapeTimes(metrics).intervalMs,
    },
  };
  keepSecretDigests(directory);
  writeFileSync(join(directory, SETTINGS_FILE), JSON.stringify(settings, null, 2));
  // The faults of an earlier cluster ended with it.
  rmSync(join(directory, FAULTS_FILE), { force: true });
  const {
    command,
    arguments: words,
    environment = {},
  } = programCommand(join(import.meta.dirname, 'standing_main.ts'), { directory });
  return { name: 'page', command, arguments: words, environment, url, readyUrl: `${url}/ready` };
}
