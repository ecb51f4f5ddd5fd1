/** The reason of every alert in `alerts/`: it has a unit and the real limit. promtool evaluates the limits on the alerts' own test data. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { parse } from 'yaml';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { obtain } from '../../tools/obtain.ts';
import { parseExpression } from '../inputs/rules/expression.ts';
import { comparisonsOf, limitExpression } from '../inputs/rules/limit.ts';
import { lowIsBad } from '../inputs/rules/required_series.ts';
import { expandTemplate, isMeasure } from '../inputs/rules/text.ts';
import { describeFirings } from './firing_text.ts';
import { RUN } from './testing/judgement.ts';

interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

interface TestFile {
  readonly rule_files: readonly string[];
  readonly evaluation_interval: string;
  readonly tests: readonly {
    readonly interval?: string;
    readonly input_series: readonly unknown[];
    readonly alert_rule_test?: readonly {
      alertname: string;
      eval_time: string;
      exp_alerts?: readonly { exp_labels: Alert['labels'] }[];
    }[];
  }[];
}

const folder = resolve(import.meta.dirname, '../../alerts');
const read = <T>(pattern: string) =>
  globSync(pattern, { cwd: folder })
    .sort()
    .map((file) => parse(readFileSync(join(folder, file), 'utf8'), { merge: true }) as T);
const alerts = read<{ groups: { rules: Alert[] }[] }>('*.rules.yml')
  .flatMap(({ groups }) => groups.flatMap(({ rules }) => rules))
  .filter(({ alert }) => alert !== undefined);
const measures = alerts.filter(({ expr, annotations }) => isMeasure(expr, annotations));

/** Its branches have different units, and it is no criterion of a run: `gameday scale` words it. */
const WITHOUT_UNIT = ['ScaleLimitExceeded'];

const directory = temporaryFolder();

/** A copy of the file without its alerts, which promtool would evaluate at every step. @returns its path */
function recordingRulesOf(file: string): string {
  const { groups } = parse(readFileSync(file, 'utf8')) as { groups: { rules: Partial<Alert>[] }[] };
  const kept = groups.map((group) => ({ ...group, rules: group.rules.filter(({ alert }) => alert === undefined) }));
  const copy = join(directory, relative(dirname(folder), file).replaceAll('/', '-'));
  writeFileSync(copy, JSON.stringify({ groups: kept }));
  return copy;
}

test('a reason says what its value is, never rounds it to 0, and names the limit and all nodes', () => {
  const reasons = measures.map(({ alert, expr, annotations }) => {
    const firings = ['0', '1', '2'].map((node) => ({
      from: 0,
      to: 1,
      since: 0,
      labels: { node },
      peak: 0.2,
      limit: 0.3,
    }));
    const rule = { expr, annotations, lowIsBad: lowIsBad(parseExpression(expr)) };
    return [alert, describeFirings(firings[0]!, firings, rule, RUN).reason.split('; ')[1]!] as const;
  });
  const withUnit =
    /^(\w+ value (200 ms|20 %|0\.2\/s)|.+: (up|down) to (0\.2(\/s)?|20 %)), limit (300 ms|30 %|0\.3(\/s)?)/;
  expect(measures.length).toBeGreaterThan(50);
  expect(reasons.filter(([alert, text]) => !WITHOUT_UNIT.includes(alert) && !withUnit.test(text))).toEqual([]);
  expect(reasons.filter(([, text]) => !text.endsWith(', at nodes 0, 1 and 2'))).toEqual([]);
});

test('a report can expand every summary and description', () => {
  const texts = alerts.flatMap(({ annotations: { summary = '', description = '' } }) => [summary, description]);
  expect(
    texts.map((text) => expandTemplate(text, { labels: {}, peak: 1 })).filter((text) => text.includes('{{')),
  ).toEqual([]);
});

test('wherever an alert fires, its limit has the same labels, and the value is beyond it', async () => {
  const waiting = new Set(measures);
  const files = read<TestFile>('tests/*.test.yml').map((file, number) => {
    const tests = file.tests.flatMap(({ interval, input_series, alert_rule_test: cases = [] }) => {
      const checks = cases.flatMap(({ alertname, eval_time, exp_alerts = [] }) => {
        // An alert may have several rules, which differ in their labels.
        const fired = exp_alerts[0]?.exp_labels;
        const hasFired = ({ alert, labels }: Alert) =>
          alert === alertname &&
          Object.entries(labels).every(([name, value]) => value.includes('{{') || fired?.[name] === value);
        const rule = fired && [...waiting].find(hasFired);
        if (rule === undefined) return [];
        waiting.delete(rule);
        const expression = parseExpression(rule.expr);
        const operator = comparisonsOf(expression)!
          .map((each) => each.operator)
          .sort()
          .at(-1);
        const beyond = `(${expression.text}) ${operator} (${limitExpression(expression)})`;
        const expr = `count(${beyond}) / count(${expression.text})`;
        return [{ expr, eval_time, exp_samples: [{ labels: '{}', value: 1 }] }];
      });
      return checks.length === 0 ? [] : [{ interval, input_series, promql_expr_test: checks }];
    });
    const path = join(directory, `${number}.test.yml`);
    const ruleFiles = file.rule_files.map((name) => recordingRulesOf(join(folder, 'tests', name)));
    writeFileSync(path, JSON.stringify({ ...file, rule_files: ruleFiles, tests }));
    return path;
  });
  expect([...waiting].map(({ alert }) => alert)).toEqual([]);
  const promtool = (await obtain(['promtool'])).get('promtool')!.path;
  const { stdout } = await promisify(execFile)(promtool, ['test', 'rules', ...files]);
  expect(stdout.match(/SUCCESS/g)).toHaveLength(files.length);
});
