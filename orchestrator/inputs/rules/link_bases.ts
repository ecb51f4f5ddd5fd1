/** Makes the links of alerts absolute. A link is a URL, or a path that follows the external label of its base. */
import type { FileRule } from './file.ts';

/** The start of the links, each with a slash at the end. */
export interface LinkBases {
  readonly runbookBase?: string;
  readonly dashboardBase?: string;
}

export const RUNBOOK_LINK = { annotation: 'runbook_url', label: 'runbook_base', base: 'runbookBase' } as const;
const DASHBOARD_LINK = { annotation: 'dashboard_url', label: 'dashboard_base', base: 'dashboardBase' } as const;
export const LINKS = [RUNBOOK_LINK, DASHBOARD_LINK] as const;

export type Link = (typeof LINKS)[number];

/** Matches the start of a URL, and of a template, which may expand to one. */
const NO_PATH = /^\s*(?:[a-z][a-z0-9+.-]*:|\/\/|\{\{|$)/i;

function templateOf({ label }: Link): RegExp {
  return new RegExp(`\\{\\{\\s*\\$externalLabels\\.${label}\\s*\\}\\}`, 'g');
}

/** Begins each path with its base. Where no base is given, the external label takes its place. */
export function withLinkBases(rule: FileRule, bases: LinkBases = {}): FileRule {
  if (rule.annotations === undefined) return rule;
  const annotations = { ...rule.annotations };
  for (const link of LINKS) {
    const url = annotations[link.annotation];
    if (url !== undefined && !NO_PATH.test(url))
      annotations[link.annotation] = `{{ $externalLabels.${link.label} }}${url.replace(/^\.?\//, '')}`;
    const base = bases[link.base];
    if (base === undefined) continue;
    for (const [name, text] of Object.entries(annotations))
      annotations[name] = text.replaceAll(templateOf(link), () => base);
  }
  return { ...rule, annotations };
}

/** The path that follows the base in the rule's link; undefined if the link does not depend on the external label. */
export function pathOfLink(rule: FileRule, link: Link): string | undefined {
  const url = withLinkBases(rule).annotations?.[link.annotation] ?? '';
  const [before, path] = url.split(templateOf(link));
  return before === '' ? path : undefined;
}
