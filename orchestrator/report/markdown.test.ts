import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import { Marked } from 'marked';
import type { RunRecord } from '../model/record.ts';
import { withTerms } from '../model/terms.ts';
import { loadDashboards } from './dashboards.ts';
import { collectPanels, type PanelData, windowOf } from './panels.ts';
import { interruptedRecord, START, SyntheticQueries, syntheticRecord, withVerdict } from './testdata/synthetic.ts';
import { markdownOf } from './testing/printed.ts';
import { tileText } from './tiles.ts';

const rest = { panels: null, load: null, runbooks: new Map<string, string>() };

test('the failing criterion comes first, under the verdict and its reason', () => {
  const text = markdownOf({ record: syntheticRecord('fail'), ...rest });
  expect(text.split('\n')[0]).toBe('### ❌ FAIL: The leader is killed in the middle of a steady load');
  const rows = text.split('\n').filter((line) => line.startsWith('| ') && !line.startsWith('| Result'));
  expect(rows.map((row) => row.split('|')[2]?.trim())).toEqual([
    'RecoveryTooSlow',
    'FollowerLag',
    'KvNoLeader',
    'KvStateDivergence',
    'AvailabilityBelowObjective',
  ]);
  expect(text).toContain(
    '- leader-kill: kill leader (node 0) at +0:25; a probe succeeded after 1.2 s; all nodes ready 1.4 s after the heal',
  );
});

test('what is wrong is said in words, each reason once, and what was met is folded away', () => {
  const failed = syntheticRecord('fail');
  const record = withVerdict(failed, { reasons: [...failed.verdict!.reasons, 'the load never started'] });
  const text = markdownOf({ record, ...rest });
  expect(text).toContain('\n**A recovery takes longer than its objective.**\n');
  expect(text.split('There is no data for')).toHaveLength(2);
  expect(text).toContain(' the load never started\n');
  const [before, folded] = text.split('<details><summary>3 criteria met</summary>\n\n');
  expect(before).toContain('| FollowerLag |');
  expect(folded).toContain('| KvNoLeader |');
});

test('with `judge: recovery`, the service is back when its clients are', () => {
  const record = interruptedRecord();
  const faults = record.faults.map((fault) => ({
    ...fault,
    healedAt: fault.injectedAt!,
    clientsServedAt: fault.injectedAt! + 9000,
  }));
  const scenario = withTerms({ ...record.scenario, judge: 'recovery' });
  const text = markdownOf({ record: { ...record, scenario, faults }, ...rest });
  expect(text).toContain('recovered 9 s after the heal');
  expect(text).toMatch(/for at most \d+ s/);
});

test('an interrupted run says so, and claims no recovery that nobody saw', () => {
  const text = markdownOf({ record: interruptedRecord(), ...rest });
  expect(text).toContain('+0:25; not all nodes ready again');
  const recovery = {
    title: 'Recovery',
    unit: 's',
    reduce: 'max',
    thresholds: [],
    series: [{ name: '', values: [0, 0] }],
  };
  expect(tileText(recovery as unknown as PanelData, interruptedRecord())).toBe('not seen');
  expect(tileText(recovery as unknown as PanelData, syntheticRecord('pass'))).toBe('0 s');
  const passed = syntheticRecord('pass');
  const faults = passed.faults.map((fault) => ({ ...fault, notBack: { result: 'fail' as const, text: 'all failed' } }));
  expect(tileText(recovery as unknown as PanelData, { ...passed, faults })).toBe('not seen');
  expect(text).toContain('NO VERDICT');
  expect(text).toContain('The run was interrupted by SIGINT before it could be judged.');
});

test('a latency over the whole load says that the faults are in it', async () => {
  const file = fileURLToPath(new URL('../../grafana/dashboards/overview.json', import.meta.url));
  const window = windowOf(START, START + 71_000);
  const panels = await collectPanels(await loadDashboards([file]), new SyntheticQueries(), window);
  const record = syntheticRecord('pass');
  expect(markdownOf({ ...rest, record, panels })).toContain('Write p99, faults included **');
  expect(markdownOf({ ...rest, record: { ...record, faults: [] }, panels })).toContain('Write p99 **');
});

/** What a reader sees of Markdown, and of that what GitHub would look through for people and issues: text outside of code. */
function shown(markdown: string): { readonly all: string; readonly linkable: string } {
  const html = new Marked({ async: false, gfm: true }).parse(markdown) as string;
  const text = (part: string) =>
    part
      .replace(/<[^>]*>/g, '')
      .replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
      .replaceAll('&quot;', '"')
      .replaceAll('&amp;', '&');
  return { all: text(html), linkable: text(html.replace(/<code>.*?<\/code>/gs, '')) };
}

const NASTY = [
  'ask @somebody or @org/team, see #12, GH-12, org/repo#1 and somebody#3',
  'since 0123abcd456 and 1234567, at https://github.com/org/repo/issues/7 or www.example.org',
  '<!-- hidden --> <script>alert(1)</script> <img src=x> </sub> &amp; &#64;',
  'a | b || c \\| d \\\\| `e | f` \\',
  '**bold** _it_ ~~gone~~ [x](y) ![x](y) `code` ```` :tada: $x^2$ \\*',
  '1. first',
  '- a list',
  '+ a list',
  '# a heading',
  '--- and',
  '> quoted',
  'me@example.org <me@example.org>',
];

test.each(NASTY)('text of a run is shown as it was written, and mentions nobody: %s', (nasty) => {
  const record = syntheticRecord('fail');
  const criteria = record.verdict!.criteria.map((criterion) => ({ ...criterion, alert: nasty, reason: nasty }));
  const text = markdownOf({
    record: {
      ...record,
      scenario: { ...record.scenario, title: nasty },
      faults: record.faults.map((fault) => ({ ...fault, name: nasty, target: nasty })),
      verdict: withVerdict(record, { result: 'fail', reasons: [nasty, `${nasty}!`], criteria }).verdict,
    },
    ...rest,
  });
  const { all, linkable } = shown(text);
  // Title, first reason, second one, alert and reason of five criteria, and twice name and target of the fault.
  expect(all.split(nasty)).toHaveLength(1 + 3 + 2 * 5 + 2 * 2);
  expect(linkable).not.toMatch(/@\w|#\d|GH-\d|\b[0-9a-f]{7,40}\b|:\/\/|www\.|:tada:|\$x/);
  expect(
    text
      .split('\n')
      .filter((line) => line.startsWith('| '))
      .every((line) => line.match(/(?<!\\)\|/g)?.length === 5),
  ).toBe(true);
});

test('punctuation is not part of what stands as code, and a name with hyphens can be read in the file itself', () => {
  const record = { ...syntheticRecord('pass'), id: '20260304T03-kv-kill' };
  const error = { code: 'X', message: 'states differ (node 0 52f73d3e06690d74, node 1 fd52e215dbe1ff96).' };
  const text = markdownOf({ record: { ...record, verdict: undefined, error } as unknown as RunRecord, ...rest });
  expect(text).toContain('(node 0 <code>52f73d3e06690d74</code>, node 1 <code>fd52e215dbe1ff96</code>).');
  expect(text).toContain('· <code>20260304T03-kv-kill</code>');
});

test('what a node wrote over several lines, with colours, stays one line', () => {
  const record = {
    ...interruptedRecord(),
    interrupted: undefined,
    error: { code: 'X', message: '\u001b[31mred\u001b[0m\r\nmore' },
  };
  expect(shown(markdownOf({ record: record as unknown as RunRecord, ...rest })).all).toContain('failed: red\n');
});

test('what nodes logged is code, whatever is in it', () => {
  const line = '```\n@somebody </details> #12 | <b>';
  const clues = [{ at: 0, source: 'node 1', file: 'logs/node_1.log', line: 1, text: line, count: 1 }];
  const { all, linkable } = shown(markdownOf({ record: { ...syntheticRecord('fail'), clues }, ...rest }));
  expect(all).toContain(line);
  expect(linkable).not.toMatch(/@\w|#\d/);
});

test('has the command that repeats the run', () => {
  const record = { ...syntheticRecord('fail'), repeat: 'gameday run smoke --seed 42' };
  const text = markdownOf({ record, panels: null, load: null, runbooks: new Map() });
  expect(text).toContain('\ngameday run smoke --seed 42\n```');
});

test('repetitions that the run did not reach share a line, but one with an error has its own', () => {
  const planned = { name: 'kills', kind: 'kill', target: 'leader' } as const;
  const faults = [1, 2, 3, 4].map((injection) => ({
    ...planned,
    injection,
    ...(injection === 1 && { error: 'no leader' }),
  }));
  const lines = markdownOf({ record: { ...syntheticRecord('fail'), faults }, ...rest }).split('\n');
  expect(lines.filter((line) => line.startsWith('- kills'))).toEqual([
    '- kills-1: kill leader was not injected: no leader',
    '- kills-2 to kills-4: kill leader was not injected',
  ]);
});
