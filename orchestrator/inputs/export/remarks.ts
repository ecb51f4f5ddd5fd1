/** The remarks of `rules export` on stderr: what it wrote, changed and left out. */
import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatProblem } from '../../model/problems.ts';
import { LATER_DOCUMENT } from '../rules/documents.ts';
import type { Export, ExportOptions, LeftOut } from '../rules/export.ts';
import { type FileRule, type RuleFile, warningsOf } from '../rules/file.ts';
import { LINKS, pathOfLink } from '../rules/link_bases.ts';
import { SAMPLES_IN_RANGE_MIN } from '../rules/short_range.ts';

/** Returns a sentence for each remark. */
export function exportRemarks(result: Export, options: ExportOptions): string[] {
  const { groups, leftOut, changes, files } = result;
  const rules = groups.flatMap((group) => group.rules);
  const alerts = rules.filter((rule) => rule.alert !== undefined).length;
  return [
    `exported ${counted(alerts, 'alert')} and ${counted(rules.length - alerts, 'recording rule')}`,
    ...leftOutLines(leftOut),
    ...changes,
    ...files.flatMap(resourceLines),
    // The export merges all YAML documents of a file, so the warning about later documents does not apply.
    ...warningsOf(files)
      .filter(({ message }) => message !== LATER_DOCUMENT)
      .map(formatProblem),
    ...intervalLines(result, options),
    ...linkLines(rules, options),
  ];
}

function intervalLines({ widened, slowed, cautions }: Export, { scrapeIntervalMs }: ExportOptions): string[] {
  const times = (count: number) => formatDuration(count * scrapeIntervalMs);
  return [
    `made for a scrape every ${times(1)} or more often (--scrape-interval): a fault of less than ${times(2)} may not fire any alert`,
    ...(widened.length === 0
      ? []
      : [`widened ranges to ${times(SAMPLES_IN_RANGE_MIN)}, and offsets and counts with them: ${widened.join(', ')}`]),
    ...(slowed.length === 0 ? [] : [`made \`for\` longer, to span two scrapes or more: ${slowed.join(', ')}`]),
    ...cautions.map((caution) => `check ${caution}`),
  ];
}

/** Says how to give a base that is missing, and shows a link with each base that was given. */
function linkLines(rules: readonly FileRule[], options: ExportOptions): string[] {
  return LINKS.flatMap((link) => {
    const { annotation, label } = link;
    const base = options[link.base];
    if (base !== undefined) {
      const url = rules.map(({ annotations }) => annotations?.[annotation]).find((one) => one?.startsWith(base));
      if (url === undefined) return [];
      const opens = /^([a-z]+:\/\/|\{\{)/i.test(url);
      return [
        `\`${annotation}\` looks like ${url}${opens ? '' : ', which will not open: begin the base with https://'}`,
      ];
    }
    const [path] = rules.flatMap((rule) => pathOfLink(rule, link) ?? []);
    const advice = `pass --${label.replace('_', '-')} URL, or set the external label ${label} in Prometheus`;
    return path === undefined ? [] : [`\`${annotation}\` is only a path, such as ${path}: ${advice}`];
  });
}

function leftOutLines(leftOut: readonly LeftOut[]): string[] {
  const causeOf = ({ isUnread, isOptional }: LeftOut) => {
    if (isOptional) return 'whose optional objective is not given';
    return isUnread ? 'of `metrics.series` that no exported rule reads' : 'on metrics that only a run has';
  };
  const sorted = leftOut.toSorted((a, b) => a.kind.localeCompare(b.kind));
  return [...Map.groupBy(sorted, (one) => `${one.kind} ${causeOf(one)}`).values()].map((same) => {
    const names = [...new Set(same.map(({ name }) => name))];
    return `left out ${counted(names.length, same[0]!.kind)} ${causeOf(same[0]!)}: ${names.join(', ')}`;
  });
}

function resourceLines({ name, areResources, withStrategy }: RuleFile): string[] {
  const groups = listText(withStrategy.map((group) => `"${group}"`));
  return [
    ...(areResources
      ? [`left out the \`metadata\` of the PrometheusRules in ${name}: name, namespace and labels`]
      : []),
    ...(groups === '' ? [] : [`left out \`partial_response_strategy\` of ${groups}: only Thanos supports it`]),
  ];
}
