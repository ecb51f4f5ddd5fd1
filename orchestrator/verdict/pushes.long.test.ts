/** Pushed series under a real Prometheus. Each case has a `job` of its own. */
import { beforeAll, describe, expect, test } from '@jest/globals';
import { obtain } from '../../tools/obtain.ts';
import type { Criterion } from '../model/scenario.ts';
import type { Verdict } from '../model/verdict.ts';
import { type InventedSeries, judgeStored } from './testing/stored_run.ts';

const LOAD = 70;
const END = LOAD + 7;
const FAULT = { name: 'dies', from: 12, to: 22 };

/** One process: the seconds of its pushes, and its payments in each second of the load. */
interface Process {
  readonly pushedAt: readonly number[];
  readonly failed?: number;
  readonly paid?: number;
  /** Whether it pushes to a collector that the run scrapes. */
  readonly isScraped?: true;
}
type Case = readonly [what: string, rule: string, processes: readonly Process[], outcome: RegExp, Partial<Criterion>?];

/** Each push is a little early or late, so that a tick sees none of them or two. */
function every(interval: number, from = interval, to = END): number[] {
  const count = Math.floor((to - from) / interval) + 1;
  return Array.from({ length: count }, (_, place) => from + place * interval + (place % 7 < 3 ? 0.02 : -0.02));
}

function seriesOf(
  job: string,
  { pushedAt, failed = 0, paid = 10, isScraped }: Process,
  instance: number,
): InventedSeries[] {
  const source = { job, instance: `${instance}` };
  if (isScraped) {
    const value = (second: number) => Math.round(paid * (pushedAt.findLast((time) => time <= second) ?? 0));
    return [
      { labels: { __name__: 'gameday_push_arrival', ...source }, value: () => 1, pushedAt },
      { labels: { __name__: 'payments_total', job: 'collector', exported_job: job }, value },
    ];
  }
  const since = Math.max(0, 2 * pushedAt[0]! - (pushedAt[1] ?? 2 * pushedAt[0]!));
  const counter = (outcome: string, rate: number): InventedSeries => ({
    labels: { __name__: 'payments_total', ...source, outcome },
    value: (second) => Math.round(rate * (Math.min(second, LOAD) - since)),
    pushedAt,
  });
  return [
    { labels: { __name__: 'target_info', ...source }, value: () => 1, pushedAt },
    ...(paid > 0 ? [counter('success', paid)] : []),
    ...(failed > 0 ? [counter('error', failed)] : []),
  ];
}

/** `J` stands for the case's `job`. */
const FAILING = 'sum(rate(payments_total{J,outcome="error"}[5m])) / sum(rate(payments_total{J}[5m])) > 0.05';
const FEW = 'sum(rate(payments_total{J}[5m])) < 9.5';
const SCRAPED = 'sum(rate(payments_total{exported_J}[5m])) > 100';
const STAYS = /^pass if this lasted, it would stay silent .*pushed every 60 s/;
const killed = { pushedAt: every(1, 1, FAULT.from) };
const restarted = { pushedAt: every(1, FAULT.to + 2) };

const STEADY: readonly Case[] = [
  ['failures', FAILING, [{ pushedAt: every(1), failed: 10 }], /^fail if this lasted, it would fire .*value 0\.5/],
  ['a healthy service', FAILING, [{ pushedAt: every(1) }], STAYS],
  ['a rate near its limit', FEW, [{ pushedAt: every(1) }], STAYS],
  ['the same, pushed every 10 s', FEW, [{ pushedAt: every(10) }], /^pass .*pushed every 10 s/],
  ['failures, pushed every 10 s', FAILING, [{ pushedAt: every(10), failed: 1 }], /^fail if this lasted/],
  ['last pushes that are late', FEW, [{ pushedAt: every(1, 1, LOAD - 4) }], STAYS],
  ['a worker that is replaced', FAILING, [{ pushedAt: every(1, 1, 30) }, { pushedAt: every(1, 32) }], STAYS],
  ['pushes that stop', FAILING, [{ pushedAt: every(1, 1, 40) }], /^inconclusive .* from \+40 s to the end of the load/],
  ['pushes that pause', FAILING, [{ pushedAt: [...every(1, 1, 20), ...every(1, 40)] }], /from \+20 s to \+40 s/],
  ['a replica that stops', FAILING, [{ pushedAt: every(1) }, killed], /^inconclusive the instance 1 of /],
  ['a push every 20 s', FAILING, [{ pushedAt: every(20) }], /^inconclusive .*only every 20 s.*last 2 min$/],
  ['one push', FAILING, [{ pushedAt: [50] }], /^inconclusive .*only once.*OTEL_METRIC_EXPORT_INTERVAL.*last 6 min$/],
  ['one push, in real time', 'payments_total{J} > 1e6', [{ pushedAt: [5] }], /only once/, { stretch: undefined }],
  ['a scraped collector', SCRAPED, [{ pushedAt: every(1), isScraped: true }], /^pass/],
  ['pushes to it that stop', SCRAPED, [{ pushedAt: every(1, 1, 40), isScraped: true }], /^inconclusive .* from \+40 s/],
  ['no push', FAILING, [], /^inconclusive .*no target with job=.*if a service pushes/],
  ['`up`', 'up{J} == 0', [{ pushedAt: every(1) }], /^inconclusive .*a service that pushes has no `up`/],
];

const DURING = { expect: 'firing', during: FAULT.name } as const;
const WITH_FAULT: readonly Case[] = [
  ['a restart', FAILING, [killed, restarted], STAYS],
  ['failures after a restart', FAILING, [killed, { ...restarted, failed: 5 }], /^fail .*value 0\.333/],
  ['a killed service', 'absent(payments_total{J})', [killed, restarted], /^pass .*would fire after (9|10) min/, DURING],
  ['no work after a restart', FAILING, [killed, { ...restarted, paid: 0 }], /^inconclusive/],
  ['no push after a restart', FAILING, [killed], /^inconclusive .*from \+22 s to the end of the load/],
];

function describeCases(
  title: string,
  cases: readonly Case[],
  faults: (typeof FAULT)[],
  more = (_: () => Verdict) => {},
) {
  const jobOf = (place: number) => `job-${String.fromCharCode(97 + place).repeat(3)}`;
  describe(title, () => {
    let verdict: Verdict;
    beforeAll(async () => {
      const rules = cases.map(([, expr], place) => ({
        alert: `A${place}`,
        expr: expr.replaceAll('J', `job="${jobOf(place)}"`),
        for: '5m',
      }));
      verdict = await judgeStored({
        binary: (await obtain(['prometheus'], {})).get('prometheus')!.path,
        rules: JSON.stringify({ groups: [{ name: 'pushed', rules }] }),
        series: cases.flatMap(([, , all], place) => all.flatMap((each, id) => seriesOf(jobOf(place), each, id))),
        criteria: cases.map(([, , , , own], place) => ({
          alert: `A${place}`,
          expect: 'silent',
          stretch: 'auto',
          ...own,
        })),
        loadAt: Math.floor(Date.now() / 60_000) * 60_000 - 120_000,
        loadSeconds: LOAD,
        settleSeconds: END - LOAD,
        faults,
      });
    }, 120_000);
    test.each(cases.map(([what, , , outcome], place) => [what, outcome, place] as const))('%s', (_, outcome, place) => {
      const { result, reason } = verdict.criteria.find(({ alert }) => alert === `A${place}`)!;
      expect(`${result} ${reason}`).toMatch(outcome);
    });
    more(() => verdict);
  });
}

test("pushes that the team's stack loses judge nothing, unless the alert fails", async () => {
  const processes = { shop: {}, 'team/cart': {}, broken: { failed: 10 } };
  const jobs = Object.keys(processes);
  const loss = { services: ['api'], reason: 'jaeger accepts only traces', remedy: 'fix it', spared: ['cart'] };
  const rules = jobs.map((job, place) => ({ alert: `A${place}`, expr: FAILING.replaceAll('J', `job="${job}"`) }));
  const { criteria } = await judgeStored({
    binary: (await obtain(['prometheus'], {})).get('prometheus')!.path,
    rules: JSON.stringify({ groups: [{ name: 'pushed', rules }] }),
    series: Object.entries(processes).flatMap(([job, own]) => seriesOf(job, { pushedAt: every(1), ...own }, 0)),
    criteria: rules.map(({ alert }) => ({ alert, expect: 'silent', stretch: 'auto' })),
    changes: { lostAtHome: [loss] },
    loadAt: Math.floor(Date.now() / 60_000) * 60_000 - 120_000,
    loadSeconds: LOAD,
    settleSeconds: END - LOAD,
  });
  const [shop, cart, broken] = rules.map(({ alert }) => criteria.find((each) => each.alert === alert)!);
  expect([shop!.result, cart!.result, broken!.result]).toEqual(['inconclusive', 'pass', 'fail']);
  expect(shop!.reason).toMatch(/in your own stack they are lost, since jaeger accepts only traces.*fix it.*not_judged/);
}, 120_000);

describeCases('without a fault', STEADY, []);
describeCases('with a kill', WITH_FAULT, [FAULT], (verdict) =>
  test('work that goes on under another instance has resumed', () => {
    const stopped = verdict().findings!.filter(({ kind }) => kind === 'recovery');
    expect(stopped.map(({ subject }) => subject)).toEqual(['job-ddd', 'job-eee']);
  }),
);
