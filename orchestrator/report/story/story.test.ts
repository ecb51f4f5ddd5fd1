import { expect, test } from '@jest/globals';
import { marked } from 'marked';
import { readRow } from '../../audit/rows.ts';
import type { RunRecord } from '../../model/record.ts';
import { START, syntheticRecord } from '../testdata/synthetic.ts';
import { markdownOf, pageOf, resultOf, screenOf } from '../testing/printed.ts';
import { headlineOf } from './headline.ts';
import { tellStory } from './story.ts';

const at = (seconds: number) => START + 1000 * seconds;
const calm = { requests: 100, failed: 0, unanswered: 0, p95Ms: 5, checks: 0, failedChecks: 0 };
const NOT_BACK = '25 s later, 100 % of the requests failed';
const NOSCRIPT = {
  at: at(35),
  until: at(60),
  count: 300,
  source: 'api',
  isOfMember: true,
  text: 'NOSCRIPT No matching script',
};

/** A row of `--dependencies` in which the service never comes back, as a check, a threshold and an alert have seen. */
function lostRow(changes: object = {}): RunRecord {
  const base = syntheticRecord('fail');
  const criteria = base.verdict!.criteria.filter(({ result }) => result !== 'inconclusive');
  const { alert, reason } = criteria.find(({ result }) => result === 'fail')!;
  const findings = [
    { kind: 'alert', subject: alert, text: `${alert}: ${reason}` },
    { kind: 'recovery', subject: 'dies', text: `the service did not come back after the fault "dies": ${NOT_BACK}` },
    { kind: 'threshold', subject: 'http_req_failed', text: 'k6 crossed the threshold on http_req_failed' },
  ].map((finding) => ({ ...finding, result: 'fail' }));
  const times = { injectedAt: at(25), healedAt: at(35), effect: 'it died' };
  const alerts = [{ alert: 'HighErrorRate', outcome: 'fires', afterMs: 360_000, reason: 'why' }];
  return {
    ...base,
    nodes: ['api', 'worker', 'redis'].map((group, index) => ({ ...base.nodes[index], group })),
    faults: [
      { name: 'dies', kind: 'kill', target: 'redis', node: 2, ...times, notBack: { result: 'fail', text: NOT_BACK } },
    ],
    incidents: [
      {
        from: at(25),
        to: at(60),
        isOpen: true,
        cause: 'fault',
        fault: 'dies',
        symptoms: ['errors'],
        routes: [],
        text: 'all failed',
      },
    ],
    clients: { before: calm, during: { ...calm, failed: 100 }, isNoticed: true },
    clues: [NOSCRIPT],
    verdict: { ...base.verdict, criteria, findings, ifFaultsLasted: [{ fault: 'dies', alerts }] },
    ...changes,
  } as never;
}

const answerOf = (record: RunRecord) =>
  /^✘ FAIL.*?(?=\n {2}kv-)/ms.exec(screenOf(resultOf({ record })))![0].split('\n');

test('the worst incident is told once: what happened, what the clients saw, why, and who would be paged', () => {
  expect(answerOf(lostRow())).toEqual([
    '✘ FAIL  The service did not recover after redis was killed.',
    '  Clients  25 s after redis was back, 100 % of the requests failed.',
    '  Cause    api logs "NOSCRIPT No matching script" 12 times a second since +0:35.',
    '  Paging   HighErrorRate would fire after 6 min.',
    '  Seen by  The alert RecoveryTooSlow and the threshold on http_req_failed.',
  ]);
});

test.each([
  [{ ...NOSCRIPT, count: 1, until: undefined }, 'api logged "NOSCRIPT No matching script" at +0:35.'],
  [{ ...NOSCRIPT, until: at(40) }, 'api logged "NOSCRIPT No matching script" at +0:35 (300 such lines).'],
  [{ ...NOSCRIPT, logs: 2 }, 'api and 1 other log "NOSCRIPT No matching script" 12 times a second since +0:35.'],
  [{ ...NOSCRIPT, source: 'k6', isOfMember: undefined }, "Not found in the members' logs and metrics."],
])('the cause is what a member logged, and it goes on only if the lines do: %#', (clue, cause) => {
  expect(answerOf(lostRow({ clues: [clue] }))[2]).toBe(`  Cause    ${cause}`);
});

test('the report of a row names the alert and the time that the row names', () => {
  const record = lostRow();
  expect(readRow({ service: 'redis', fault: 'kill' }, record).alerts).toMatchObject([{ afterMs: 360_000 }]);
  for (const text of [markdownOf({ record }), pageOf({ record })]) {
    expect(text).toContain('HighErrorRate would fire after 6 min.');
    expect(text).not.toContain('would stay silent');
  }
});

test('a row that nobody would be paged for is not green', () => {
  const { verdict, faults } = lostRow();
  const ifFaultsLasted = [{ fault: 'dies', alerts: [{ alert: 'HighErrorRate', outcome: 'silent', reason: 'why' }] }];
  const record = lostRow({
    faults: [{ ...faults[0], notBack: undefined }],
    incidents: [],
    verdict: { ...verdict, result: 'pass', criteria: [], findings: [], ifFaultsLasted },
  });
  expect(resultOf({ record })).toMatchObject({
    outcome: 'warning',
    headline: 'The service recovered after redis was killed, but no alert would fire.',
  });
});

test('an alert of the system that fired without a criterion would still page', () => {
  const { verdict } = lostRow();
  const record = lostRow({ clients: undefined, verdict: { ...verdict, ifFaultsLasted: undefined } });
  const firing = [
    { alert: 'TargetMissing', isShared: true, from: at(26), to: at(40) },
    { alert: 'DiskSlow', from: at(30), to: at(40) },
  ];
  const { story } = tellStory({ record, panels: { firing }, load: null, runbooks: new Map() } as never).answer;
  expect(story).toContainEqual({
    label: 'Paging',
    text: 'KvNoLeader fired at +0:26. So did DiskSlow and RecoveryTooSlow.',
  });
});

test('what fired for the incident is named, also just before it and without extrapolation, but not what a later fault raised', () => {
  const { verdict, faults, incidents } = lostRow();
  const fires = (alert: string, second: number) => ({
    ...verdict!.criteria[0],
    alert,
    firing: [{ from: at(second), to: at(60), labels: {}, peak: null }],
  });
  const record = lostRow({
    faults: [...faults, { name: 'later', kind: 'kill', target: 'api', node: 0, injectedAt: at(50) }],
    incidents: [{ ...incidents![0], from: at(28), to: at(40) }],
    verdict: {
      ...verdict,
      criteria: [fires('Early', 26), fires('Late', 52)],
      findings: verdict!.findings.slice(1),
      ifFaultsLasted: undefined,
    },
  });
  expect(answerOf(record)).toContain('  Paging   Early fired at +0:26.');
});

test('a log in an error stays text in Markdown, also after a list', () => {
  const message = 'node 0 did not start\n```\n@octocat <img src="x.png"> [click](x)';
  const html = marked.parse(markdownOf({ record: lostRow({ verdict: undefined, error: { message } }) })) as string;
  expect(html).toMatch(/<pre><code>could not run: [^<]*@octocat &lt;img[^<]*<\/code><\/pre>/);
});

test('a report links to the page of its command', () => {
  expect(pageOf({ record: lostRow({ overview: '../first/overview.html' }) })).toContain(
    'href="../first/overview.html"',
  );
});

test('an incident that the next fault cuts short is no failure to recover', () => {
  const record = lostRow();
  const [incident] = record.incidents!;
  const first = { ...record.faults[0]!, notBack: undefined };
  const next = { ...first, name: 'next', injectedAt: incident!.to, healedAt: incident!.to + 1 };
  const problem = { fault: first, incident, reasons: record.verdict!.findings } as never;
  expect(headlineOf(problem, { ...record, faults: [first] })).toContain('did not recover');
  expect(headlineOf(problem, { ...record, faults: [first, next] })).not.toContain('did not recover');
});
