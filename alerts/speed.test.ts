import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { analysisOf } from '../orchestrator/inputs/rules/analysis.ts';
import { isNeverExcused } from '../orchestrator/model/speed.ts';

interface Rule {
  readonly alert?: string;
  readonly expr: string;
  readonly annotations: Record<string, string>;
}

const alerts = readdirSync(import.meta.dirname)
  .filter((file) => file.endsWith('.rules.yml'))
  .flatMap((file): { rules: Rule[] }[] => parse(readFileSync(join(import.meta.dirname, file), 'utf8')).groups)
  .flatMap(({ rules }) => rules)
  .filter(({ alert }) => alert !== undefined)
  .map((rule) => ({ ...rule, ...analysisOf(rule) }));

test('a rule that a slow machine excuses declares it', () => {
  const inferred = alerts.filter((rule) => rule.dependsOnSpeed !== (rule.annotations.depends_on_speed ?? 'never'));
  expect(inferred.map(({ alert }) => alert)).toEqual([]);
});

test('neither a machine nor a criterion excuses an alert on safety', () => {
  const names = /Lost|Diverged|Reversed|DoubleSpend|Conflicting|Corrupt|StaleRead|Duplicated|TwoLeaders|BeforeSync/;
  const onSafety = alerts.filter(({ alert, expr }) => names.test(alert!) || expr.includes('gameday_checker_pending'));
  expect(onSafety.length).toBeGreaterThan(20);
  expect(onSafety.filter((rule) => !isNeverExcused(rule)).map(({ alert }) => alert)).toEqual([]);
});
