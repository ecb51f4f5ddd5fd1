import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { beforeAll, describe, expect, test } from '@jest/globals';
import type { CriterionResult } from '../model/verdict.ts';
import { loadAssets, type PageAssets } from '../print/page/frame.ts';
import { parseLoadSummary } from '../programs/k6/summary.ts';
import { loadDashboards } from './dashboards.ts';
import type { ReportInput } from './input.ts';
import { collectPanels, type Panels, windowOf } from './panels.ts';
import {
  interruptedRecord,
  K6_SUMMARY,
  RUNBOOKS,
  START,
  SyntheticQueries,
  syntheticRecord,
  withVerdict,
} from './testdata/synthetic.ts';
import { pageOf } from './testing/printed.ts';

const FILES = ['overview', 'kv', 'faults'].map((name) =>
  fileURLToPath(new URL(`../../grafana/dashboards/${name}.json`, import.meta.url)),
);

let assets: PageAssets;
let panels: Panels;
beforeAll(async () => {
  assets = await loadAssets();
  panels = await collectPanels(await loadDashboards(FILES), new SyntheticQueries(), windowOf(START, START + 71_000));
});

function page(input: Partial<ReportInput> = {}): string {
  return pageOf(
    { record: syntheticRecord('fail'), panels, load: parseLoadSummary(K6_SUMMARY), runbooks: RUNBOOKS, ...input },
    assets,
  );
}

describe("the page's script", () => {
  test('is what browser/*.ts generates (else: node orchestrator/print/page/generate.ts)', () => {
    const program = fileURLToPath(new URL('../print/page/generate.ts', import.meta.url));
    expect(() => execFileSync(process.execPath, [program, '--check'], { stdio: 'pipe' })).not.toThrow();
  });

  test.each(['page.js', 'live.js'])('%s is one script without imports', async (name) => {
    const { script } = await loadAssets(name);
    expect(() => new Script(script)).not.toThrow();
    expect(script).not.toMatch(/^\s*(import|export)\s/m);
  });

  test('has no type errors', () => {
    const root = fileURLToPath(new URL('../../', import.meta.url));
    execFileSync(
      process.execPath,
      [`${root}node_modules/typescript/bin/tsc`, '--noEmit', '-p', `${root}orchestrator/print/browser`],
      { encoding: 'utf8' },
    );
  });
});

describe('the page', () => {
  test('needs nothing from anywhere else', () => {
    const html = page()
      .replace(/<script type="application\/json"[\s\S]*?<\/script>/, '')
      .replace(assets.script, '');
    expect(html).not.toMatch(/<(img|link|iframe|object|embed|form)\b/);
    expect(html).not.toMatch(/(src|srcset|action)=/);
    expect(html).not.toMatch(/@import|url\(/);
  });

  test('runs only the script and style that its policy names', () => {
    const html = page();
    const policy = /Content-Security-Policy" content="([^"]*)"/.exec(html)?.[1] ?? '';
    expect(policy).toContain('default-src &#39;none&#39;');
    for (const text of [assets.script, assets.style])
      expect(policy).toContain(createHash('sha256').update(text).digest('base64'));
    expect(html).not.toMatch(/\sstyle="|\son[a-z]+="/);
  });

  test('is small', () => {
    expect(page().length).toBeLessThan(3_000_000);
  });

  test('says the verdict in a word and a symbol, and why', () => {
    const html = page();
    expect(html).toMatch(/<span class="symbol" aria-hidden="true">✘<\/span> <span class="word">FAIL<\/span>/);
    expect(html).toContain('the recovery took 11.4 s, and its objective is 10 s');
  });

  /** With other criteria than the synthetic run's, all of one result. */
  const pageWith = (result: 'pass' | 'fail', change: Partial<CriterionResult>) => {
    const record = syntheticRecord(result);
    const criterion = { ...record.verdict!.criteria.find((it) => it.result === result)!, expect: 'silent', ...change };
    const reasons = result === 'fail' ? [`${criterion.alert}: ${criterion.reason}`] : [];
    return page({ record: withVerdict(record, { criteria: [criterion as CriterionResult], reasons }) });
  };

  test('begins with what is wrong in words, unless the reason says it itself', () => {
    const headline = '<h1>A recovery takes longer than its objective.</h1>';
    expect(pageWith('fail', { reason: 'fired for 3 s' })).toContain(headline);
    expect(pageWith('fail', { expect: 'firing', firing: [] })).toContain('<h1>The alert RecoveryTooSlow did not fire.');
  });

  test('has no lane for an alert that was about to fire, and rightly did not', () => {
    const pending = [{ from: START, to: START + 1000, labels: {}, peak: 1 }];
    expect(pageWith('pass', { alert: 'Calm', firing: [], pending })).not.toContain('alert: Calm');
    expect(pageWith('fail', { alert: 'Late', firing: [], pending })).toContain('alert: Late');
  });

  test('draws a failed alert as such, also if it met another criterion', () => {
    const record = syntheticRecord('fail');
    const failed = record.verdict!.criteria.find(({ result }) => result === 'fail')!;
    const verdict = { ...record.verdict!, criteria: [failed, { ...failed, result: 'pass' as const, during: 'other' }] };
    const lane = /alert: RecoveryTooSlow<\/span>.*?<\/div>/.exec(page({ record: { ...record, verdict } }))![0];
    expect([...lane.matchAll(/<rect class="(\w+)"/g)].map(([, kind]) => kind)).toEqual(['pending', 'firing']);
  });

  test('marks lost writes where they were acknowledged, and nothing between them', () => {
    const moments = [
      { from: START + 2000, to: START + 2000, count: 1 },
      { from: START + 23_000, to: START + 24_000, count: 100 },
      { from: START + 24_100, to: START + 25_000, count: 72 },
    ];
    const provenBy = { from: START + 2000, to: START + 25_000, nodes: [0], moments };
    const text = pageWith('fail', { expr: 'gameday_acknowledged_writes_lost > 0', provenBy, firing: [] });
    expect(text).toContain('alert: RecoveryTooSlow: 1 lost write +0:02 to +0:02; 172 lost writes +0:23 to +0:25');
  });

  test('shows when an alert had to fire and did not', () => {
    const text = pageWith('fail', { alert: 'Mute', expect: 'firing', during: 'leader-kill', firing: [], pending: [] });
    expect(text).toContain('alert: Mute: did not fire +0:25 to +0:35');
  });

  test('lets many faults share lanes, unless they overlap', () => {
    const record = syntheticRecord('fail');
    const faults = [0, 10, 12, 20, 30].map((second) => {
      const injectedAt = START + second * 1000;
      const healedAt = injectedAt + 5000;
      return { ...record.faults[0]!, name: `at-${second}`, injectedAt, healedAt, recoveredAt: healedAt };
    });
    const lanes = [...page({ record: { ...record, faults } }).matchAll(/aria-label="faults: ([^"]*)"/g)];
    expect(lanes.map(([, bars]) => bars!.match(/at-\d+/g))).toEqual([['at-0', 'at-10', 'at-20', 'at-30'], ['at-12']]);
  });

  test('has the command that repeats a failed run at its top', () => {
    const record = { ...syntheticRecord('fail'), repeat: 'gameday run smoke --seed 42' };
    expect(/<header.*<\/header>/s.exec(page({ record }))![0]).toContain('>gameday run smoke --seed 42</code>');
  });

  test('links only to the web and to itself', () => {
    for (const [, href = ''] of page().matchAll(/<a [^>]*href="([^"]*)"/g)) {
      expect(href).toMatch(/^(#|https:\/\/)/);
      if (href.startsWith('#')) expect(page()).toContain(`id="${href.slice(1)}"`);
    }
  });

  test('shows the runbook of a failing alert as text', () => {
    const html = page();
    expect(html).toContain('within <code>recovery</code>');
    expect(html).toContain('&lt;script&gt;alert(1)&lt;/script&gt;');
    expect(html).not.toMatch(/href="[^"]*guides\/operations/);
  });

  test('obeys nothing that came from the run', () => {
    const evil = '</script><script>alert(1)</script><img src=x onerror=alert(1)>';
    const record = syntheticRecord('fail');
    const criteria = (record.verdict?.criteria ?? []).map((criterion) => ({
      ...criterion,
      alert: evil,
      reason: evil,
      expr: evil,
      annotations: { summary: evil },
      faultsActive: [evil],
      firing: [{ from: START, to: START + 1000, peak: 1, labels: { [evil]: evil } }],
    }));
    const poisoned: Panels = {
      ...panels,
      unsupported: [evil],
      dashboards: panels.dashboards.map((dashboard) => ({
        ...dashboard,
        rows: dashboard.rows.map((row) => ({
          title: evil,
          panels: row.panels.map((panel) => ({
            ...panel,
            title: evil,
            errors: [evil],
            queries: [evil],
            series: panel.series.map((series) => ({ ...series, name: evil })),
          })),
        })),
      })),
    };
    const html = page({
      record: {
        ...record,
        error: { code: 'X', message: evil },
        scenario: { ...record.scenario, title: evil },
        verdict: {
          result: 'fail',
          reasons: [evil],
          findings: [{ kind: 'run', result: 'fail', text: evil }],
          judgedAt: 0,
          criteria,
        },
      },
      panels: poisoned,
    });
    expect(html).not.toContain('<img');
    expect(html).not.toContain('<script>alert');
  });

  test('flags what is worse than its objective, whatever the verdict', () => {
    const record = { ...syntheticRecord('pass'), faults: [] };
    const strict = { ...record.scenario, objectives: { write_p99: { unit: 'seconds', value: 0.001 } as const } };
    expect(page({ record: { ...record, scenario: strict } })).toContain(
      '<span class="flag">worse than 1\u00a0ms</span>',
    );
    expect(page({ record: { ...record, scenario: { ...strict, objectives: {} } } })).not.toContain('worse than');
  });

  test('does not hold a latency that includes faults against an objective that may leave them out', () => {
    const record = syntheticRecord('pass');
    const strict = { ...record.scenario, objectives: { write_p99: { unit: 'seconds', value: 0.001 } as const } };
    const text = page({ record: { ...record, scenario: strict } });
    expect(text.includes('worse than')).toBe(false);
    expect(text.includes('Write p99, faults included')).toBe(true);
  });

  test('fills the labels that a summary names in, or shows their names', () => {
    const record = syntheticRecord('pass');
    const [first, ...others] = record.verdict?.criteria ?? [];
    const summary = 'Node {{ $labels.instance }} and {{ $labels.nobody }}.';
    const firing = [{ from: START, to: START + 1, labels: { instance: 'n:1' }, peak: null }];
    const criteria = [{ ...first!, annotations: { summary }, firing }, ...others];
    const text = page({ record: { ...record, verdict: { ...record.verdict!, criteria } } });
    expect(text.includes('Node n:1 and ‹nobody›.')).toBe(true);
  });

  const openSections = (text: string) =>
    [...text.matchAll(/<details class="fold" open>.*?<div id="([^"]+)"/g)].map(([, id]) => id);

  test('folds the sections and the criteria that do not explain the verdict', () => {
    expect(openSections(page())).toEqual(['criteria', 'faults']);
    expect(page()).toContain('<details class="met"><summary>3 criteria met</summary>');
    const passed = page({ record: syntheticRecord('pass') });
    expect(openSections(passed)).toEqual(['criteria', 'faults']);
    expect(passed).toMatch(
      /<td data-label="Alert">KvNoLeader.*<details class="met"><summary[^>]*>2 more criteria met/s,
    );
  });

  test('has two cards open, and names the other criteria that were not met', () => {
    const record = syntheticRecord('fail');
    const failed = record.verdict!.criteria.find(({ result }) => result === 'fail')!;
    const criteria = ['A', 'B', 'C', 'D'].map((alert) => ({ ...failed, alert }));
    const text = page({ record: { ...record, verdict: { ...record.verdict!, criteria } } });
    const cards = text.split('2 more not met: ✘ C · ✘ D').map((part) => part.match(/<div class="card"/g)?.length);
    expect(cards).toEqual([2, 2]);
  });

  test('an interrupted run has numbers so far, none of them good', () => {
    const top = (text: string) => text.slice(0, text.indexOf('<main>'));
    expect(top(page({ record: syntheticRecord('pass') }))).toContain('class="tile" data-outcome="pass"');
    const text = top(page({ record: interruptedRecord() }));
    expect(text).toContain('<span class="name">Recovery, so far</span>');
    expect(text).not.toContain('class="tile" data-outcome="pass"');
  });

  test('says what the nodes started from, how far times are stretched and how late an injection was', () => {
    const record = syntheticRecord('pass');
    const criteria = record.verdict!.criteria.map((criterion) => ({ ...criterion, stretch: 60 }));
    const text = page({
      record: {
        ...record,
        startedFrom: { version: '0.1.0', ref: 'v0.1.0' },
        verdict: { ...record.verdict!, criteria },
        faults: record.faults.map((fault) => ({ ...fault, lateMs: 1200 })),
      },
    });
    expect(text).toContain('<span>started from 0.1.0 (v0.1.0)</span>');
    expect(text).toContain('silent, time × 60');
    expect(text).toContain('(1.2 s late)');
  });

  test('names alerts that fired without a criterion', () => {
    const html = page({ record: syntheticRecord('pass') });
    expect(html).toContain('These alerts also fired, but do not affect the verdict: RecoveryTooSlow.');
  });

  test('says the first line of an error at the top and has the rest at hand', () => {
    const { verdict: _, ...record } = syntheticRecord('fail');
    const html = page({ record: { ...record, error: { code: 'X', message: 'node 1 exited:\n  at line 7' } } });
    expect(html).toContain('<h1>The run failed: node 1 exited:</h1>');
    expect(html).toContain('node 1 exited:\n  at line 7</code></pre>');
  });

  test('of an interrupted run without data still says what was asked for', () => {
    const html = page({ record: interruptedRecord(), panels: null, load: null, runbooks: new Map() });
    expect(html).toContain('NO VERDICT');
    expect(html).toContain('The run was interrupted by SIGINT before it could be judged.');
    expect(html).toContain('No charts');
    expect(html).toContain('KvStateDivergence: silent');
    expect(html).toMatch(/<li>\w+: firing during leader-kill/);
  });

  test('of an interrupted run with data tells its criteria from other alerts', () => {
    const record = interruptedRecord();
    const html = page({ record });
    const asked = record.scenario.criteria.map(({ alert }) => alert);
    const fired = [...new Set(panels.firing.map(({ alert }) => alert))];
    expect(fired.some((alert) => asked.includes(alert))).toBe(true);
    for (const alert of fired)
      expect([alert, html.includes(`alert: ${alert} (no criterion)`)]).toEqual([alert, !asked.includes(alert)]);
  });
});
