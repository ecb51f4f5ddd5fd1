/** The configuration of a Prometheus that watches a standing cluster. */

import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { readText } from '../../files/read_text.ts';
import { type RuleSource, readRuleFile, rulesYaml } from '../../inputs/rules/file.ts';
import { LINKS, type LinkBases, withLinkBases } from '../../inputs/rules/link_bases.ts';
import { nodeRules } from '../../inputs/rules/node_rules.ts';
import { seriesRules } from '../../inputs/rules/series_rules.ts';
import type { TargetGroup } from '../../members/scraping.ts';
import { membersOf } from '../../model/groups.ts';
import { delayRules, memberTarget, writePrometheusFiles, writeTargets } from '../../run/index.ts';
import type { StandingCluster } from '../clusters.ts';

export interface WatchedCluster {
  readonly root: string;
  readonly home: string;
  readonly manifest: SystemManifest;
  readonly nodes: StandingCluster['nodes'];
}

/**
 * Writes the configuration, with the system's own rules and those that notice a dead node. The shared rules are about
 * a run and its load.
 * @param others addresses as `host:port`
 * @param links where the links of alerts lead, unless `GAMEDAY_RUNBOOK_BASE` or `GAMEDAY_DASHBOARD_BASE` says it
 * @returns the configuration file
 */
export function writeStandingFiles(
  { root, home, manifest, nodes }: WatchedCluster,
  directory: string,
  others?: { readonly alertmanager?: string; readonly spanMetrics?: string },
  links: LinkBases = {},
): string {
  const { metrics, name, files } = manifest;
  const rules = [
    ...files.rules.map((file) => linkedRules(join(home, file))),
    ...seriesRules(manifest),
    nodeRules(root, { system: name, job: metrics?.job ?? name }),
  ];
  const { configFile } = writePrometheusFiles(root, directory, [], rules, (document) => {
    delayRules(document, metrics);
    for (const { label, base } of LINKS)
      if (links[base] !== undefined && !process.env[`GAMEDAY_${label.toUpperCase()}`])
        document.setIn(['global', 'external_labels', label], links[base]);
    if (others?.alertmanager)
      document.set('alerting', { alertmanagers: [{ static_configs: [{ targets: [others.alertmanager] }] }] });
  });
  const members = membersOf(manifest, { count: nodes.length });
  const targets: TargetGroup[] = metrics
    ? nodes.flatMap(
        (node) => memberTarget({ ...node, place: { ...node, group: members[node.index]!.group.name } }, manifest) ?? [],
      )
    : [];
  if (others?.spanMetrics) targets.push({ targets: [others.spanMetrics], labels: { job: 'collector' } });
  writeTargets(directory, targets);
  return configFile;
}

/** Reads a rule file, and puts the external label of its base before each link that is only a path. */
function linkedRules(name: string): RuleSource {
  const { groups } = readRuleFile({ name, text: readText(name) });
  const linked = groups.map((group) => ({ ...group, rules: group.rules.map((rule) => withLinkBases(rule)) }));
  return { name, text: rulesYaml({ groups: linked }) };
}
