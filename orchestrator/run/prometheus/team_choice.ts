/** Chooses whose jobs a run scrapes by: those of a team's `prometheus.yml`, else those of its chart. */

import type { RunContext } from '../../context/run_context.ts';
import { renderChart } from '../../inputs/kubernetes/render.ts';
import { type RuleSource, readRuleFile } from '../../inputs/rules/file.ts';
import { seriesRules } from '../../inputs/rules/series_rules.ts';
import type { Cluster } from '../../members/types.ts';
import type { Span } from '../../model/verdict.ts';
import { ChartScrapes } from './chart_scrapes.ts';
import { labelsInChart } from './chart_targets.ts';
import { TeamScrapes } from './team_scrapes.ts';

/** Resolves with undefined if the team has neither. */
export async function teamScrapesOf(cluster: Cluster, ownRules: readonly RuleSource[], context: RunContext) {
  const { journal, options } = context;
  const { manifest, home } = options.loaded;
  const { scrapedContainers, scrapedPods } = cluster;
  const rendered = scrapedPods?.rendered ?? (manifest.kubernetes && (await renderChart(manifest.kubernetes, home)));
  if ((scrapedContainers ?? rendered) === undefined) return undefined;
  const sources = [...ownRules, ...seriesRules(manifest)];
  const rules = sources.flatMap((source) => readRuleFile(source).groups.flatMap((group) => group.rules));
  if (scrapedContainers === undefined) return new ChartScrapes(cluster, rendered!, rules, context);
  const onReturn = (span: Span) => journal.update({ undiscovered: [...(journal.record.undiscovered ?? []), span] });
  return new TeamScrapes(scrapedContainers, rules, onReturn, rendered && labelsInChart(cluster, manifest, rendered));
}
