/** Makes the links of alerts absolute. A link is a URL, or a path that follows the external label of its base. */
import type { FileRule } from './file.ts';

/** The base URLs of the links. Each ends with a slash. */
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

function baseTemplate({ label }: Link): RegExp {
  return new RegExp(`\\{\\{\\s*\\$externalLabels\\.${label}\\s*\\}\\}`, 'g');
}

/** Prefixes each link that is a path with its base URL. If no base is given, the external label is used. */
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
      annotations[name] = text.replaceAll(baseTemplate(link), () => base);
  }
  return { ...rule, annotations };
}

/**
 * Returns the path that follows the base in the rule's link, or undefined if the link does not depend on the external
 * label.
 */
export function pathOfLink(rule: FileRule, link: Link): string | undefined {
  const url = withLinkBases(rule).annotations?.[link.annotation] ?? '';
  const [before, path] = url.split(baseTemplate(link));
  return before === '' ? path : undefined;
}
