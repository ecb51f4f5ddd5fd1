/** The configuration of a Prometheus that watches a standing cluster. */
import { join } from 'node:path';
import type { SystemManifest } from '../../../../kit/system.ts';
import type { StandingCluster } from '../../../backends/processes/standing.ts';
import { seriesRules } from '../../../home/rules/series_rules.ts';
import { type TargetGroup, writePrometheusFiles, writeTargets } from '../../../run/prometheus/files.ts';
import { delayRules, nodeTarget } from '../../../run/prometheus/scrape.ts';

export interface WatchedCluster {
  readonly root: string;
  readonly home: string;
  readonly manifest: SystemManifest;
  readonly nodes: StandingCluster['nodes'];
}

/**
 * Writes the configuration, with the system's own rules only: the shared ones are about a run and its load.
 * @param others addresses as `host:port`
 * @returns the configuration file
 */
export function writeStandingFiles(
  { root, home, manifest, nodes }: WatchedCluster,
  directory: string,
  others?: { readonly alertmanager: string; readonly spanMetrics: string },
): string {
  const { metrics, name, files } = manifest;
  const rules = files.rules.map((file) => join(home, file));
  const { configFile } = writePrometheusFiles(root, directory, rules, seriesRules(manifest), (document) => {
    delayRules(document, metrics);
    if (others) document.set('alerting', { alertmanagers: [{ static_configs: [{ targets: [others.alertmanager] }] }] });
  });
  const targets: TargetGroup[] = metrics
    ? nodes.map((node) => nodeTarget({ ...node, place: node }, metrics, name))
    : [];
  if (others) targets.push({ targets: [others.spanMetrics], labels: { job: 'collector' } });
  writeTargets(directory, targets);
  return configFile;
}
