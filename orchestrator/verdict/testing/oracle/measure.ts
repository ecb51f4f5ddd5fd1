/**
 * Compares `stretch: auto` with Prometheus on the rule files of a folder, and prints what is not right, and the figures.
 * Usage: npm run -s node -- orchestrator/verdict/testing/oracle/measure.ts FOLDER [--seed N] [--cases N] [--only PATTERN]
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { drawCases } from './cases.ts';
import { type Comparison, compare, comparisonText, isWrong } from './comparison.ts';
import { readAlerts } from './rules.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    /** The number of cases for each alert. */
    cases: { type: 'string', default: '3' },
    /** A regular expression for the ids of the cases to compare, such as `A12_0|A7_`. */
    only: { type: 'string', default: '' },
  },
});
const [folder = import.meta.dirname] = positionals;
const files = readdirSync(folder).filter((name) => /\.ya?ml$/.test(name));
const alerts = readAlerts(files.sort().map((name) => readFileSync(join(folder, name), 'utf8')));
const cases = drawCases(alerts, Number(values.cases), Number(values.seed));
const comparisons = await compare(cases.filter(({ id }) => new RegExp(`^(${values.only})`).test(id)));

for (const each of comparisons.filter(({ result }) => result !== 'right')) console.log(comparisonText(each));
const without = alerts.filter((alert) => cases.every((each) => each.alert !== alert));
console.log(
  `\n${alerts.length} alerts, ${without.length} without a case: ${without.map(({ name }) => name).join(', ')}`,
);
const whole = comparisons.filter((each) => each.case.isSeenWhole);
console.table({
  'seen whole': figures(whole),
  'seen in part': figures(comparisons.filter((each) => !each.case.isSeenWhole)),
});
console.table(figuresBy(({ question }) => question));
console.table(figuresBy((each) => each.case.kind));
process.exitCode = whole.some(isWrong) ? 1 : 0;

function figuresBy(keyOf: (each: Comparison) => string) {
  const keys = [...new Set(whole.map(keyOf))];
  return Object.fromEntries(keys.map((key) => [key, figures(whole.filter((each) => keyOf(each) === key))]));
}

function figures(some: readonly Comparison[]): Record<string, number> {
  const count = (word: string) => [
    word,
    some.filter(({ oracle, result }) => oracle === word || result === word).length,
  ];
  const words = ['fires', 'silent', 'either', 'wrong pass', 'wrong fail', 'wrong time', 'inconclusive'];
  return { answers: some.length, ...Object.fromEntries(words.map(count)) };
}
