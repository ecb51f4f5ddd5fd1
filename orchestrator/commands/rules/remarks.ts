/** The remarks of `rules export` on stderr: what it wrote, changed and left out. */
import { counted } from '../../../kit/counted.ts';
import { groupBy } from '../../../kit/group_by.ts';
import { listText } from '../../../kit/list_text.ts';
import { LATER_DOCUMENT } from '../../home/rules/documents.ts';
import type { Export, LeftOut } from '../../home/rules/export.ts';
import { type RuleFile, warningsOf } from '../../home/rules/file.ts';
import { SAMPLES_IN_RANGE_MIN } from '../../home/rules/short_range.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatProblem } from '../../model/problems.ts';

/** One sentence each. */
export function exportRemarks(result: Export): string[] {
  const { groups, leftOut, changes, files, shortest } = result;
  const rules = groups.flatMap((group) => group.rules);
  const alerts = rules.filter((rule) => rule.alert !== undefined).length;
  const lines = [
    `exported ${counted(alerts, 'alert')} and ${counted(rules.length - alerts, 'recording rule')}`,
    ...leftOutLines(leftOut),
    ...changes,
    ...files.flatMap(resourceLines),
    // The export merges all YAML documents of a file, so the warning about later documents does not apply.
    ...warningsOf(files)
      .filter(({ message }) => message !== LATER_DOCUMENT)
      .map(formatProblem),
  ];
  if (shortest !== null)
    lines.push(
      `scrape at least every ${formatDuration(shortest.rangeMs / SAMPLES_IN_RANGE_MIN)}: ${shortest.rule} has a range of ${formatDuration(shortest.rangeMs)}, which needs ${SAMPLES_IN_RANGE_MIN} samples`,
    );
  return lines;
}

function leftOutLines(leftOut: readonly LeftOut[]): string[] {
  const causeOf = ({ isUnread }: LeftOut) =>
    isUnread ? 'of `metrics.series` that no exported rule reads' : 'on metrics that only a run has';
  const sorted = leftOut.toSorted((a, b) => a.kind.localeCompare(b.kind));
  return [...groupBy(sorted, (one) => `${one.kind} ${causeOf(one)}`).values()].map((same) => {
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
    ...(groups === '' ? [] : [`left out \`partial_response_strategy\` of ${groups}: only Thanos knows it`]),
  ];
}
