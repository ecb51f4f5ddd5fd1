import { expect, test } from '@jest/globals';
import type { Difference } from '../model/differences.ts';
import { changesBlock, lesserChangesSections } from './result/changes.ts';
import { syntheticDifference, withDifferences } from './testdata/differences.ts';
import { START, syntheticRecord } from './testdata/synthetic.ts';
import { htmlOf, markdownOf } from './testing/printed.ts';

function reports(differences: readonly Difference[]) {
  const record = withDifferences(syntheticRecord('pass'), differences);
  const folded = lesserChangesSections(record).flatMap(({ title, blocks }) =>
    title ? `<details>${title}${htmlOf(blocks)}` : [],
  );
  return { markdown: markdownOf({ record }), page: htmlOf([changesBlock(record, undefined)]) + folded.join('') };
}

const withValues = (values: readonly (number | null)[], kind: Difference['kind'] = 'stopped') =>
  syntheticDifference({
    kind,
    chart: { title: 'jobs', unit: 'count/s', points: values.map((value, place) => [START + place * 15_000, value]) },
  });

test('a healthy run has no section', () => {
  const { markdown, page } = reports([]);
  expect(page).toBe('');
  expect(markdown).not.toMatch(/What changed|minor change/);
});

test('both reports show five differences, and fold the others and the details', () => {
  const texts = ['one', 'two', 'three', 'four', 'five', 'six'].map((word) => `api: ${word}`);
  const detail = syntheticDifference({ text: 'db: detail', isDetail: true });
  for (const report of Object.values(reports([detail, ...texts.map((text) => syntheticDifference({ text }))]))) {
    const [open = '', folded = ''] = report
      .slice(report.indexOf('What changed'))
      .split(/<details><summary>\d minor|<details>Minor/);
    expect(open.match(/\b(api|db): \w+/g)).toEqual(texts.slice(0, 5));
    expect(folded.match(/\b(api|db): \w+/g)).toEqual(['db: detail', 'api: six']);
  }
});

test('details alone get no heading', () => {
  for (const report of Object.values(reports([syntheticDifference({ isDetail: true })]))) {
    expect(report).toMatch(/<details.*minor change/i);
    expect(report).not.toContain('What changed');
  }
});

test('the line breaks where the signal had no value, over the fault and the time of the difference', () => {
  const { page } = reports([withValues([10, 10, null, 5, 0])]);
  expect(page).toContain('<path d="M0.0 0h0L25.0 0M75.0 50h0L100.0 100"/>');
  expect(page).toContain('<rect class="seen" x="75" width="25"');
  expect(page).toMatch(/<rect class="fault" x="\d/);
  expect(page).toContain('aria-label="jobs, between 0/s and 10/s"');
});

test('growth is drawn from its lowest value, and other signals from zero', () => {
  expect(reports([withValues([100, 101], 'growth')]).page).toContain('between 100/s and 101/s');
  expect(reports([withValues([100, 101], 'changed')]).page).toContain('between 0/s and 101/s');
});

test.each([[[]], [[null, null]], [[3]], [[0, 0]], [[1, Number.NaN, 2]]])('the values %j break no chart', (values) => {
  const { page } = reports([withValues(values)]);
  expect(page).toContain('memory grows');
  expect(page).not.toMatch(/NaN|Infinity|∞/);
});

test('a line of a log stays text', () => {
  const text = '"><img src=x>';
  const { chart } = syntheticDifference();
  const { markdown, page } = reports([syntheticDifference({ text, chart: { ...chart, title: text } })]);
  expect(page).not.toContain('<img');
  expect(markdown).not.toMatch(/[^\\]<img/);
});
