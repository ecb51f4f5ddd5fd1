/** The alert for dead nodes in an export. Its runbook is Gameday's, so the repository of a user's system needs a copy. */
import { join, posix } from 'node:path';
import { NODE_ALERT } from '../../model/other_alerts.ts';
import type { Systems } from '../manifest/systems.ts';
import { type RuleSource, readRuleFile } from '../rules/file.ts';
import { pathOfLink, RUNBOOK_LINK } from '../rules/link_bases.ts';
import { isInRepository } from '../rules/links.ts';
import { nodeRules, type WatchedNodes } from '../rules/node_rules.ts';

const RUNBOOK = `docs/runbooks/${NODE_ALERT}.md`;

interface NodeAlert {
  readonly source: RuleSource;
  readonly remarks: readonly string[];
}

/** @param own the system's rule files */
export function nodeAlert(
  { root, systems }: { readonly root: string; readonly systems: Systems },
  nodes: WatchedNodes,
  own: readonly RuleSource[],
): NodeAlert {
  const expected =
    nodes.count === undefined
      ? 'as many as in the last day: without --nodes, it is silent if your Prometheus has no such job'
      : `${nodes.count} of them`;
  const remarks = [`${NODE_ALERT} watches the targets with job="${nodes.job}" (--job), and expects ${expected}`];
  const runbook = systems.manifestFile === undefined ? RUNBOOK : posix.join(runbookFolder(own), `${NODE_ALERT}.md`);
  if (isInRepository(runbook, systems.home)) return { source: nodeRules(root, nodes, runbook), remarks };
  const advice = `${NODE_ALERT} has no link to a runbook: copy ${join(root, RUNBOOK)} to ${runbook}, and export again`;
  return { source: nodeRules(root, nodes, null), remarks: [...remarks, advice] };
}

/** Returns the folder of the system's runbooks, as its links name it. */
function runbookFolder(own: readonly RuleSource[]): string {
  const rules = own.flatMap((source) => readRuleFile(source).groups.flatMap((group) => group.rules));
  const [path] = rules.flatMap((rule) => pathOfLink(rule, RUNBOOK_LINK) ?? []);
  return path === undefined ? 'runbooks' : posix.dirname(path);
}
