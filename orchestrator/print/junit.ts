/** Prints a result as `junit.xml`, in the shape of `junit-10.xsd` of Jenkins' xUnit plugin. */
import { type Content, html, type Markup, trusted } from '../../basics/markup.ts';
import type { ResultDocument, TestCase, TestSuite } from './document.ts';

export function printJunit({ headline, figures = [], tests }: ResultDocument & { readonly tests: TestSuite }): string {
  const { name, startedAt, seconds, host, cases } = tests;
  const [failures, errors, skipped] = (['fail', 'inconclusive', 'not judged'] as const).map(
    (wanted) => cases.filter(({ result }) => result === wanted).length,
  );
  const totals = trusted(
    `tests="${cases.length}" failures="${failures}" errors="${errors}" time="${seconds.toFixed(3)}"`,
  );
  const properties = [
    ...Object.entries(tests.properties),
    ['result', headline],
    ...figures.map((figure) => [figure.name, figure.value]),
  ];
  return html`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" ${totals}>
  <testsuite name="${name}" ${totals} skipped="${skipped}" timestamp="${new Date(startedAt).toISOString().slice(0, 19)}" hostname="${host}">
    <properties>
${properties.map(([key, value]) => html`      <property name="${key}" value="${value}"/>\n`)}    </properties>
${cases.map((each) => element(each, name))}  </testsuite>
</testsuites>
`.text;
}

function element({ name, result, message, seconds = 0, details }: TestCase, classname: string): Markup {
  const text = details === undefined ? message : `${message}\n\n${details}`;
  const inner: Readonly<Record<TestCase['result'], Content>> = {
    pass: false,
    fail: html`<failure type="fail" message="${message}">${text}</failure>`,
    inconclusive: html`<error type="inconclusive" message="${message}">${text}</error>`,
    'not judged': html`<skipped>${message}</skipped>`,
  };
  return html`    <testcase classname="${classname}" name="${name}" time="${seconds.toFixed(3)}">${inner[result]}</testcase>\n`;
}
