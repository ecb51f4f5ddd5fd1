/**
 * `junit.xml`: a test case for each criterion, and one for each other reason for which the run has not passed, in the
 * shape of `junit-10.xsd` of Jenkins' xUnit plugin. The file has failures exactly when the run failed. When it passed,
 * it has neither failures nor errors.
 */

import { type Content, html, type Markup, trusted } from '../../basics/markup.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import { expectationText } from './criteria_table.ts';
import { deadEndLines } from './dead_end.ts';
import { explainOutcome, reasonsOfRun, runEnd } from './input.ts';

interface Case {
  readonly name: string;
  readonly seconds: number;
  readonly outcome: 'pass' | 'fail' | 'inconclusive' | 'not judged';
  readonly message: string;
  readonly text: string;
}

function criterionCase(criterion: CriterionResult, { result }: Verdict): Case {
  const place = criterion.deadEnd === undefined ? '' : `${deadEndLines(criterion.deadEnd).join('\n')}\n\n`;
  return {
    name: `${criterion.alert} ${expectationText(criterion)}`,
    seconds: (criterion.window.to - criterion.window.from) / 1000,
    // Older releases left a criterion failed in a run that too few cores made inconclusive.
    outcome: criterion.result === 'fail' ? result : criterion.result,
    message: criterion.reason,
    text: `${criterion.reason}\n\n${place}expr: ${criterion.expr}\nfor: ${criterion.for / 1000}s\nactive faults: ${criterion.faultsActive.join(', ') || 'none'}`,
  };
}

/** The test cases of a run. Without a verdict, each criterion of the scenario is an error. */
function testCases(record: RunRecord): Case[] {
  const { verdict, scenario } = record;
  if (verdict === undefined) {
    const asked = scenario.criteria.map(({ alert, expect }) => `${alert} ${expect}`);
    return (asked.length > 0 ? asked : ['verdict']).map((name) =>
      runCase(name, 'inconclusive', explainOutcome(record)),
    );
  }
  const others = reasonsOfRun(record).filter(({ criterion }) => criterion === undefined);
  return [
    ...verdict.criteria.map((criterion) => criterionCase(criterion, verdict)),
    // The name has no figures, so it stays the same from run to run and a build server can show its history.
    ...others.map(({ text, result }, place) => runCase(`the run as a whole, ${place + 1}`, result, text)),
    ...(verdict.notJudged ?? []).map(({ alert, reason }) => runCase(alert, 'not judged', reason)),
  ];
}

function runCase(name: string, outcome: Case['outcome'], message: string): Case {
  return { name, seconds: 0, outcome, message, text: message };
}

function element(entry: Case, classname: string): Markup {
  const open = html`<testcase classname="${classname}" name="${entry.name}" time="${entry.seconds.toFixed(3)}">`;
  const inner: Readonly<Record<Case['outcome'], Content>> = {
    pass: false,
    fail: html`<failure type="fail" message="${entry.message}">${entry.text}</failure>`,
    inconclusive: html`<error type="inconclusive" message="${entry.message}">${entry.text}</error>`,
    'not judged': html`<skipped>${entry.message}</skipped>`,
  };
  return html`    ${open}${inner[entry.outcome]}</testcase>
`;
}

export function renderJunit(record: RunRecord): string {
  const cases = testCases(record);
  const [failures, errors, skipped] = (['fail', 'inconclusive', 'not judged'] as const).map(
    (outcome) => cases.filter((entry) => entry.outcome === outcome).length,
  );
  const seconds = ((runEnd(record) - record.startedAt) / 1000).toFixed(3);
  const name = `gameday.${record.system}.${record.scenario.id}`;
  const totals = trusted(`tests="${cases.length}" failures="${failures}" errors="${errors}" time="${seconds}"`);
  const properties = Object.entries({
    run: record.id,
    seed: String(record.seed),
    gameday: record.gamedayVersion,
    ...record.tools,
  });
  return html`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" ${totals}>
  <testsuite name="${name}" ${totals} skipped="${skipped}" timestamp="${new Date(record.startedAt).toISOString().slice(0, 19)}" hostname="${record.runtime.platform}">
    <properties>
${properties.map(([key, value]) => html`      <property name="${key}" value="${value}"/>\n`)}    </properties>
${cases.map((entry) => element(entry, name))}  </testsuite>
</testsuites>
`.text;
}
