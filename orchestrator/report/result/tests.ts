/**
 * The test cases of a run: one for each criterion, and one for each other reason for which it has not passed. There are
 * failures exactly when the run failed. When it passed, there are neither failures nor errors.
 */
import type { RunRecord } from '../../model/record.ts';
import { blindSpotsOf, type CriterionResult, type Verdict } from '../../model/verdict.ts';
import type { TestCase, TestSuite } from '../../print/document.ts';
import { codeLines } from '../../print/monospace.ts';
import { expectationText } from '../expectations.ts';
import { reasonsOfRun, runEnd } from '../input.ts';
import { deadEndCode } from './dead_ends.ts';

export function testsOf(record: RunRecord, headline: string): TestSuite {
  const { id, seed, gamedayVersion, tools, startedAt } = record;
  return {
    name: `gameday.${record.system}.${record.scenario.id}`,
    startedAt,
    seconds: (runEnd(record) - startedAt) / 1000,
    host: record.runtime.platform,
    properties: { run: id, seed: String(seed), gameday: gamedayVersion, ...tools },
    cases: casesOf(record, headline),
  };
}

/** Without a verdict, each criterion of the scenario is an error. */
function casesOf(record: RunRecord, headline: string): TestCase[] {
  const { verdict, scenario } = record;
  if (verdict === undefined) {
    const asked = scenario.criteria.map(({ alert, expect }) => `${alert} ${expect}`);
    return (asked.length > 0 ? asked : ['verdict']).map((name) => ({
      name,
      result: 'inconclusive',
      message: headline,
    }));
  }
  const others = reasonsOfRun(record).filter(({ criterion }) => criterion === undefined);
  return [
    ...verdict.criteria.map((criterion) => criterionCase(criterion, verdict)),
    ...others.map(({ result, text }, place) => ({ name: `the run as a whole, ${place + 1}`, result, message: text })),
    ...blindSpotsOf(verdict).map(({ alert, reason }) => ({
      name: alert,
      result: 'not judged' as const,
      message: reason,
    })),
  ];
}

function criterionCase(criterion: CriterionResult, { result }: Verdict): TestCase {
  const { alert, window, deadEnd, reason, expr, faultsActive } = criterion;
  const place = deadEnd === undefined ? [] : [...deadEndCode(deadEnd).flatMap((code) => codeLines(code)), ''];
  const rule = [
    `expr: ${expr}`,
    `for: ${criterion.for / 1000}s`,
    `active faults: ${faultsActive.join(', ') || 'none'}`,
  ];
  return {
    name: `${alert} ${expectationText(criterion)}`,
    seconds: (window.to - window.from) / 1000,
    // Older releases left a criterion failed in a run that too few cores made inconclusive.
    result: criterion.result === 'fail' ? result : criterion.result,
    message: reason,
    details: [...place, ...rule].join('\n'),
  };
}
