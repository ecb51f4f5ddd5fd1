/** `stretch: auto` under a real Prometheus: production rules on a load of 30 s. Each case has a `job` of its own. */
import { beforeAll, expect, test } from '@jest/globals';
import { obtain } from '../../tools/obtain.ts';
import type { Criterion } from '../model/scenario.ts';
import type { Verdict } from '../model/verdict.ts';
import { type InventedSeries, judgeStored } from './testing/stored_run.ts';

const LOAD = 30;
const FAULT = { name: 'outage', from: 5, to: 13 };
const loadAt = Math.floor(Date.now() / 60_000) * 60_000 - 120_000;

type Value = InventedSeries['value'];
/** Series by name, or by name and one label: `requests code 200`. */
type System = Readonly<Record<string, Value>>;

const within = (from: number, to: number) => (second: number) => from < second && second <= to;
const inFault = within(FAULT.from, FAULT.to);

/** A counter that grows by `rate(second)` in each second of the load. */
function counter(rate: (second: number) => number): (second: number) => number {
  return (second) => Array.from({ length: Math.min(second, LOAD) }, (_, i) => rate(i + 1)).reduce((a, b) => a + b, 0);
}

/** 20 requests a second. The series of errors begins with the first one. */
function service(isFailing: (second: number) => boolean): System {
  const errors = counter((second) => (isFailing(second) ? 8 : 0));
  const served = counter((second) => (isFailing(second) ? 12 : 20));
  return { 'requests code 200': served, 'requests code 500': (second) => errors(second) || null };
}

function latency(slowShare: number): System {
  const all = counter(() => 20);
  const quick = counter(() => 20 * (1 - slowShare));
  return { 'seconds_bucket le 0.1': quick, 'seconds_bucket le 5': all, 'seconds_bucket le +Inf': all };
}

const events = (...seconds: number[]): System => ({ events: (now) => seconds.filter((at) => at <= now).length });
const restarts = (...seconds: number[]): System => ({
  started: (now) => loadAt / 1000 + (seconds.findLast((at) => at <= now) ?? -3),
});
const healthy = service(() => false);
const failing = service(() => true);
const inWords: System = { 'requests result ok': counter(() => 20) };
const bursts = service((second) => second % 10 < 3 && second < 25);
const outage = service(inFault);
const silentAfter = (last: number): System => ({ requests: counter((second) => (second <= last ? 20 : 0)) });

/** `J` stands for the case's `job`. */
const ratio = (range: string, errors = 'code=~"5.."') =>
  `sum(rate(requests{J,${errors}}[${range}])) / sum(rate(requests{J}[${range}]))`;
const ERRORS = `${ratio('5m')} > 0.05 for 10m`;
const FAILED = `${ratio('5m', 'result="failure"')} > 0.05 for 10m`;
const BURN = 'ratio5m{J} > 0.0144 and ratio1h{J} > 0.0144 for 2m';
const DOWN = 'up{J} == 0 for 10m';
const SLOW = 'histogram_quantile(0.99, rate(seconds_bucket{J}[5m])) > 1 for 10m';
const RESTARTED = 'time() - started{J} < 60';
/** Gives the rule's group an interval that is longer than the run. */
const RARELY = ' every 1m';
const OUTSIDE = { outside: 'faults' };
const FIRING = { expect: 'firing', during: FAULT.name } as const;

const CASES: readonly [what: string, rule: string, System, outcome: RegExp, criterion?: Partial<Criterion>][] = [
  ['a healthy service', ERRORS, healthy, /^pass .*time × 80: range 5m as 4s, `for` 10m as 8s; no errors/],
  ['40 % errors', ERRORS, failing, /^fail .*highest value 0\.4/],
  ['errors in the second half', ERRORS, service(within(15, 30)), /^fail/],
  ['errors in one second', ERRORS, service(within(9, 11)), /^pass/],
  ['errors in the last seconds', ERRORS, service(within(26, 30)), /^inconclusive still pending/],
  ['errors in bursts', ERRORS, bursts, /^inconclusive .*came and went/],
  ['errors in a fault that must show', ERRORS, outage, /^pass fired/, FIRING],
  ['a fault without errors', ERRORS, healthy, /^fail must fire/, FIRING],
  ['errors that a fault excuses', ERRORS, outage, /^pass silent/, OUTSIDE],
  ['errors that outlast the fault', ERRORS, service(within(FAULT.from, 30)), /^fail/, OUTSIDE],
  ['a wrong job', `${ratio('5m').replaceAll('J', 'job="x"')} > 0 for 1m`, healthy, /^unable no series.*its `job` is/],
  ['a wrong label', `${ratio('5m', 'status=~"5.."')} > 0 for 1m`, failing, /^unable .*no label `status`/],
  ['a wrong value', `${ratio('5m', 'code="5xx"')} > 0 for 1m`, failing, /^unable .*its `code` is "200", "500"/],
  ['a word that was never seen', FAILED, inWords, /^pass .*only a run with errors shows/],
  ['a word and another one', FAILED, { ...inWords, 'requests result error': () => 1 }, /^unable .*"error", "ok"/],
  [
    'only failures',
    `${ratio('5m', 'success="1"')} < 0.9 for 1m`,
    { 'requests success 0': counter(() => 20) },
    /^unable/,
  ],
  ['no error series in real time', `${ratio('5s')} > 0.05 for 2s`, healthy, /^pass [^×]*no errors/],
  ['a burn rate of 0', BURN, healthy, /^pass/],
  ['a high burn rate', BURN, failing, /^fail/],
  ['a burn rate in a fault', BURN, outage, /^pass fired/, FIRING],
  ['a node that is up', DOWN, { up: () => 1 }, /^pass/],
  ['a node that is down', DOWN, { up: () => 0 }, /^fail/],
  ['one failed scrape', DOWN, { up: (second) => (second === 9 ? 0 : 1) }, /^pass/],
  ['a node down in a fault', DOWN, { up: (second) => (inFault(second) ? 0 : 1) }, /^pass fired/, FIRING],
  ['a node down after the load', DOWN, { up: (second) => (second > 32 ? 0 : 1) }, /^inconclusive .*as the load ended/],
  ['quick answers', SLOW, latency(0), /^pass/],
  ['slow answers', SLOW, latency(0.1), /^fail/],
  ['a rate below its limit', 'sum(rate(requests{J}[5m])) > 21 for 10m', healthy, /^pass/],
  ['a rate above its limit', 'sum(rate(requests{J}[5m])) > 19 for 10m', healthy, /^fail .*highest value 20 /],
  ['no traffic before and after the load', 'sum(rate(requests{J}[5m])) < 19', healthy, /^pass/],
  ['no traffic right after the load', 'sum(irate(requests{J}[5m])) < 1', healthy, /^pass/],
  ['no traffic pending after the load', 'sum(irate(requests{J}[5m])) == 0 for 5m', healthy, /^pass/],
  ['traffic that stops', 'rate(requests{J}[5m]) == 0 for 5m', silentAfter(14), /^fail/],
  ['a job that may be rare', 'increase(events{J}[1d]) == 0 for 1h', events(), /^inconclusive .*may only be rare/],
  ['a steady count above its limit', 'sum(increase(requests{J}[1h])) > 70000', healthy, /^fail .*72000/],
  ['a steady count below its limit', 'sum(increase(requests{J}[1h])) > 74000', healthy, /^pass/],
  ['a steady count that is high enough', 'sum(increase(requests{J}[1h])) < 70000', healthy, /^pass/],
  ['no events', 'increase(events{J}[1h]) > 4', events(), /^pass/],
  ['one event', 'increase(events{J}[1h]) > 4', events(9), /^inconclusive .*too few events/],
  ['five events', 'increase(events{J}[1h]) > 4', events(2, 8, 15, 21, 28), /^fail/],
  ['a panic at the first request', 'increase(events{J}[10m]) > 0', events(0), /^fail/],
  ['a panic after the load', 'increase(events{J}[10m]) > 0', events(33), /^fail/],
  ['five events and rare evaluations', `increase(events{J}[1h]) > 4${RARELY}`, events(2, 8, 15, 21, 28), /^fail/],
  ['a late panic and rare evaluations', `increase(events{J}[10m]) > 0${RARELY}`, events(33), /^fail/],
  ['bursts and rare evaluations', ERRORS + RARELY, bursts, /^inconclusive .*came and went/],
  ['health and rare evaluations', ERRORS + RARELY, healthy, /^pass/],
  ['a process that stays', 'changes(started{J}[15m]) > 2', restarts(), /^pass/],
  ['a crash loop', 'changes(started{J}[15m]) > 2', restarts(3, 15, 27), /^fail/],
  ['a new process', RESTARTED, restarts(), /^unable it cannot be stretched: it compares the age/],
  ['a process that restarts', RESTARTED, { started: (now) => (now > 20 ? loadAt / 1000 + 20 : 0) }, /^fail/],
  ['a new process and a short age', 'time() - started{J} < 8', restarts(), /^pass/],
  ['a certificate that ends', 'expiry{J} - time() < 86400 for 1h', { expiry: () => loadAt / 1000 + 600 }, /^fail/],
  ['a series that stays', 'absent(up{J}) for 5m', { up: () => 1 }, /^pass/],
  ['a series that ends', 'absent(up{J}) for 5m', { up: (second) => (second < 10 ? 1 : null) }, /^fail/],
  ['a series that never was', 'absent(up{J}) for 5m', {}, /^inconclusive .*no series ever matched/],
  ['as last week', 'rate(requests{J}[5m]) < rate(requests{J}[5m] offset 1w) / 2', silentAfter(30), /^pass/],
  ['less than last week', 'rate(requests{J}[5m]) < rate(requests{J}[5m] offset 1w) / 2', silentAfter(20), /^fail/],
  ['a subquery', `max_over_time((${ratio('5m')})[1h:1m]) > 0.05`, failing, /^fail/],
  ['a quiet subquery', `max_over_time((${ratio('5m')})[1h:1m]) > 0.05`, healthy, /^pass/],
  ['minutes counted by a subquery', 'count_over_time((up{J} == 0)[1h:1m]) > 50', { up: () => 0 }, /^fail/],
  ['a trend', 'predict_linear(free{J}[6h], 86400) < 0', { free: (second) => 1e3 - second }, /^unable .*trend/],
  ['a factor and an instant', DOWN, { up: () => 1 }, /^unable .*use `stretch: auto`/, { stretch: 100 }],
  ['the same factor and a range', ERRORS, failing, /^fail/, { stretch: 100 }],
];

let verdict: Verdict;
beforeAll(async () => {
  const recordings = ['5m', '1h'].map((range) => ({
    record: `ratio${range}`,
    expr: ratio(range).replaceAll('sum(', 'sum by (job) (').replaceAll('J', 'job!=""'),
  }));
  const alerts = CASES.map(([, rule], i) => {
    const [written, interval] = rule.replaceAll('J', `job="${i}"`).split(' every ');
    const [expr, wait] = written!.split(' for ');
    return { name: `A${i}`, interval, rules: [{ alert: `A${i}`, expr, for: wait }] };
  });
  const groups = [{ name: 'recordings', interval: '30s', rules: recordings }, ...alerts];
  verdict = await judgeStored({
    binary: (await obtain(['prometheus'])).get('prometheus')!.path,
    rules: JSON.stringify({ groups }),
    series: CASES.flatMap(([, , system], i) =>
      Object.entries(system).map(([written, value]) => {
        const [name, label, text] = written.split(' ');
        return { labels: { __name__: name!, job: String(i), ...(label && { [label]: text! }) }, value };
      }),
    ),
    criteria: CASES.map(([, , , , criterion], i) => ({
      alert: `A${i}`,
      expect: 'silent',
      stretch: 'auto',
      ...criterion,
    })),
    loadAt,
    loadSeconds: LOAD,
    settleSeconds: 10,
    faults: [FAULT],
  });
}, 180_000);

test.each(CASES.map(([what, , , outcome], i) => [what, outcome, i] as const))('%s: %s', (_, outcome, i) => {
  const { result, couldFire, reason } = verdict.criteria[i]!;
  expect(`${couldFire === false ? 'unable' : result} ${reason}`).toMatch(outcome);
});

test('the verdict has the rule as it is written, as it was evaluated, and the factor among the changes', () => {
  expect(verdict.criteria[0]).toMatchObject({
    expr: expect.stringContaining('[5m]'),
    for: 600_000,
    stretch: 80,
    stretched: [{ factor: 80, expr: expect.stringContaining('[4s]'), for: 8000 }],
  });
  const changes = verdict.evidence!.find(({ kind }) => kind === 'changes')!.findings.map(({ text }) => text);
  expect(changes).toContainEqual(expect.stringMatching(/^time was stretched 80 times for A0, /));
});
