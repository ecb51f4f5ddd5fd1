/** Finds alerts that read a label of the nodes which the run's Prometheus has replaced with a target label. */
import { listText } from '../../../basics/list_text.ts';
import { type LabelMatcher, labelMatchers, type Selector, selectorsOf } from '../../inputs/rules/expression.ts';
import { compileMatcher } from '../../inputs/rules/matching.ts';
import type { Rule } from '../../inputs/rules/rule_set.ts';
import type { Change } from '../../model/evidence.ts';
import { groupingLabels } from './label_use.ts';
import { nodeNumberEdits } from './run_rules.ts';

type Labels = Readonly<Record<string, string>>;

/** An alerting rule with the recording rules that it reads. */
export interface Reader {
  readonly alert: string;
  readonly rules: readonly Rule[];
}

/** One value of a label: as it is stored, and as the node exports it. */
interface Pair {
  readonly stored: string;
  readonly exported: string;
}

const TARGET_LABELS = ['job', 'instance', 'node'];

/** @param series label sets of the nodes' series that the alerts read, and of `up` */
export function labelChanges(readers: readonly Reader[], series: readonly Labels[]): Change[] {
  const byMetric = Map.groupBy(series, (labels) => labels.__name__);
  const numbers = new Map(byMetric.get('up')?.map(({ instance, node }) => [instance, node]));
  // Each alert looks at all series of its metrics, so those without any conflict are set aside first.
  const conflicts = (labels: Labels) =>
    labels.node !== numbers.get(labels.instance) || TARGET_LABELS.some((label) => `exported_${label}` in labels);
  for (const [metric, all] of byMetric) if (!all.some(conflicts)) byMetric.delete(metric);
  const found = readers.flatMap((reader) => {
    const metrics = new Set(selectorsIn(reader).flatMap(({ name }) => name ?? []));
    return [...metrics].flatMap((metric) => {
      const texts = describeConflicts(reader, metric, byMetric.get(metric) ?? [], numbers);
      return texts.map((text) => ({ text, alert: reader.alert }));
    });
  });
  return [...Map.groupBy(found, ({ text }) => text)].map(([text, all]) => {
    const alerts = [...new Set(all.map(({ alert }) => alert))];
    return { text: `${listText(alerts)}: ${text}`, alerts };
  });
}

/**
 * Describes the label conflicts that affect one alert on one metric.
 * @param numbers each node's number, by its `instance`
 */
function describeConflicts(
  reader: Reader,
  metric: string,
  series: readonly Labels[],
  numbers: ReadonlyMap<string | undefined, string | undefined>,
): string[] {
  const texts = TARGET_LABELS.filter((label) => meansExported(reader, metric, label, series)).map(
    (label) =>
      `the label \`${label}\` that the nodes export on \`${metric}\` is stored as \`exported_${label}\`, and \`${label}\` is the target's: write \`exported_${label}\` in the rule, or export the label under another name`,
  );
  const own = series.filter(({ instance, node }) => node !== numbers.get(instance));
  if (own.length === 0) return texts;
  if (own.some(({ node = '' }) => /^\d+$/.test(node))) {
    if (reader.rules.some((rule) => nodeNumberEdits(rule).length > 0))
      texts.push(
        `\`${metric}\` has a label \`node\` with numbers, which cannot be distinguished from those that Gameday gives the nodes, and is dropped with \`instance\`: write \`by (…)\` or \`on (…)\` in the rule`,
      );
    return texts;
  }
  const numbered = series.filter(({ instance, node }) => node === numbers.get(instance));
  if (seesNodeNumbers(reader, metric, numbered))
    texts.push(
      `some series of \`${metric}\` have a label \`node\` and the others get their node's number as that label: select the series by another label, or export them as two metrics`,
    );
  return texts;
}

/** Returns whether the alert appears to mean the label as the nodes export it, rather than the target label. */
function meansExported(reader: Reader, metric: string, label: string, series: readonly Labels[]): boolean {
  const renamed = `exported_${label}`;
  const pairs = series.flatMap((labels): Pair[] => {
    const exported = labels[renamed];
    return exported === undefined ? [] : [{ stored: labels[label] ?? '', exported }];
  });
  if (pairs.length === 0) return false;
  // A rule that names `exported_…` was written with both labels in mind.
  if (isGroupedBy(reader, renamed) || labelMatchersIn(reader, metric, renamed).length > 0) return false;
  const matchers = labelMatchersIn(reader, metric, label);
  const some = (test: (matcher: LabelMatcher, pair: Pair) => boolean) =>
    matchers.some((matcher) => pairs.some((pair) => test(matcher, pair)));
  if (some((matcher, { stored, exported }) => matchesValue(matcher, exported) && !matchesValue(matcher, stored)))
    return true;
  // `job="store"` says that the target's label is meant.
  if (some((matcher, { stored, exported }) => matchesValue(matcher, stored) && !matchesValue(matcher, exported)))
    return false;
  return isGroupedBy(reader, label) && !groupsAlike(pairs);
}

/** Returns whether the alert treats a series differently once Gameday has added the node's number to it. */
function seesNodeNumbers(reader: Reader, metric: string, numbered: readonly Labels[]): boolean {
  const matchers = labelMatchersIn(reader, metric, 'node');
  const selects = (value: string) =>
    matchers.every((each) => matchesValue(each, value) !== each.operator.startsWith('!'));
  const seen = numbered.filter((labels) => isSelectable(reader, metric, labels));
  return seen.some(({ node = '' }) => selects(node) !== selects('') || (selects(node) && isGroupedBy(reader, 'node')));
}

/** Returns whether any selector of the alert matches the series, ignoring the label `node`. */
function isSelectable(reader: Reader, metric: string, labels: Labels): boolean {
  const accepts = (matcher: LabelMatcher) =>
    matcher.label === 'node' || matchesValue(matcher, labels[matcher.label] ?? '') !== matcher.operator.startsWith('!');
  return selectorsIn(reader).some(({ name, text }) => name === metric && labelMatchers(text).every(accepts));
}

/** Returns whether grouping by the stored values makes the same groups as by the exported ones. */
function groupsAlike(pairs: readonly Pair[]): boolean {
  const count = (keyOf: (pair: Pair) => string) => new Set(pairs.map(keyOf)).size;
  const both = count((pair) => JSON.stringify(pair));
  return both === count(({ stored }) => stored) && both === count(({ exported }) => exported);
}

function isGroupedBy({ rules }: Reader, label: string): boolean {
  return rules.some(({ expression }) => groupingLabels(expression).has(label));
}

export function selectorsIn({ rules }: Reader): Selector[] {
  return rules.flatMap(({ expression }) => selectorsOf(expression));
}

/** Returns the matchers on the label, in selectors of the metric and of the recording rules that the alert reads. */
function labelMatchersIn(reader: Reader, metric: string, label: string): LabelMatcher[] {
  const recorded = reader.rules.filter(({ kind }) => kind === 'recording').map(({ name }) => name);
  return selectorsIn(reader)
    .filter(({ name }) => name === metric || recorded.includes(name ?? ''))
    .flatMap(({ text }) => labelMatchers(text))
    .filter((matcher) => matcher.label === label);
}

/** Returns whether the matcher's value or pattern matches the candidate, ignoring any negation. */
function matchesValue(matcher: LabelMatcher, candidate: string): boolean {
  const accepts = compileMatcher(matcher);
  return accepts !== null && accepts(candidate) !== matcher.operator.startsWith('!');
}
