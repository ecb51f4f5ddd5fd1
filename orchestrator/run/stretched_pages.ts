/**
 * An alert with `stretch` fires only in the judge. With `--page` it is sent to Alertmanager after the verdict, to test
 * its route.
 */

import type { Journal } from '../context/journal.ts';
import type { RunOptions, Tools } from '../context/options.ts';
import { rulesOf } from '../inputs/project.ts';
import { LINKS } from '../inputs/rules/link_bases.ts';
import type { AlertingRule } from '../inputs/rules/rule_set.ts';
import { expandTemplate } from '../inputs/rules/text.ts';
import { Rehearsal } from '../programs/alertmanager/rehearsal.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';

const GRACE_MS = 1500;

/** Returns the rule's links, with the base URLs that the Prometheus of a run would fill in. */
function expandLinks({ annotations }: AlertingRule): Record<string, string> {
  const baseOf = (_: string, label: string) => process.env[`GAMEDAY_${label.toUpperCase()}`] ?? '';
  const links = LINKS.filter(({ annotation }) => annotations[annotation] !== undefined).map(({ annotation }) => [
    annotation,
    annotations[annotation]!.replaceAll(/\{\{\s*\$externalLabels\.(\w+_base)\s*\}\}/g, baseOf),
  ]);
  return Object.fromEntries(links);
}

export async function pageStretched(
  { routes, root, loaded, signal, emit }: RunOptions,
  journal: Journal,
  registry: ProcessRegistry,
  tools: Tools,
): Promise<void> {
  const { paging, verdict } = journal.record;
  const fired = verdict?.criteria.filter(({ stretch, firing }) => stretch !== undefined && firing.length > 0) ?? [];
  if (routes === undefined || paging === undefined || fired.length === 0) return;
  const rules = await rulesOf(root, loaded);
  // The verdict does not say which rule of a name fired, so the labels of each are tried.
  const alerts = fired.flatMap(({ alert, firing }) =>
    rules.alerts.get(alert)!.flatMap((rule) =>
      firing.map((interval) => {
        const own = Object.entries(rule.labels).map(([name, value]) => [name, expandTemplate(value, interval)]);
        const annotations = { summary: expandTemplate(rule.annotations.summary ?? '', interval), ...expandLinks(rule) };
        return { labels: { ...interval.labels, ...Object.fromEntries(own), alertname: alert }, annotations };
      }),
    ),
  );
  const rehearsal = new Rehearsal({
    binary: tools.get('alertmanager')!.path,
    routes,
    registry,
    signal,
    onNotification: (notification) => emit({ type: 'notified', notification, isStretched: true }),
  });
  try {
    await rehearsal.start();
    await rehearsal.send(alerts);
    const later = await rehearsal.finish();
    journal.update({
      paging: {
        notifications: [...paging.notifications, ...later.notifications],
        routed: { ...paging.routed, ...later.routed },
        alerts: [...(paging.alerts ?? []), ...(later.alerts ?? [])],
        problem: paging.problem ?? later.problem,
      },
    });
  } finally {
    await rehearsal.stop(GRACE_MS);
  }
}
