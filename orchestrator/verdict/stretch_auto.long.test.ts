/** `stretch: auto` under a real Prometheus: production rules on a load of 30 s. Each case has a `job` of its own. */
import { beforeAll, expect, test } from '@jest/globals';
import { obtain } from '../../tools/obtain.ts';
import type { Criterion } from '../model/scenario.ts';
import type { LastingFault, Verdict } from '../model/verdict.ts';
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
  start_time: (now) => loadAt / 1000 + (seconds.findLast((at) => at <= now) ?? -3),
});
/** A gauge that rises by `size` at each of the seconds. */
const stairs =
  (start: number, size: number, ...seconds: number[]): Value =>
  (now) =>
    start + size * seconds.filter((at) => at <= now).length;
const ramping = (errorShare: number): System => ({
  'requests code 200': counter((second) => 2 * second * (1 - errorShare)),
  'requests code 500': counter((second) => 2 * second * errorShare),
});
/** One request of 1.2 s in each second of the load, and a scrape of no time in each second of the run. */
const countingScrapes: System = {
  request_seconds_sum: counter(() => 1.2),
  request_seconds_count: (second) => 9 + second + counter(() => 1)(second),
};
const plateau: System = { requests: counter((second) => Math.min(20, 4 * second, 4 * (31 - second))) };
const vanishing: System = { 'requests code 200': (second) => (inFault(second) ? null : counter(() => 20)(second)) };
const noise = (second: number) => (((second + 9) ** 3 * 7919) % 101) / 25 - 2;
const healthy = service(() => false);
const failing = service(() => true);
const inWords: System = { 'requests result ok': counter(() => 20) };
const bursts = service((second) => second % 10 < 3 && second < 25);
const outage = service(inFault);
const leaking: System = { process_resident_memory_bytes: (now) => 1e8 + counter(() => 2e6)(now) };
const descriptors: System = { open_files: counter(() => 10), files_max: () => 1e6 };
const backlog: System = { queue: counter((second) => (inFault(second) ? 10 : 0)) };
/** Each request takes a millisecond more than those of the second before. */
const slowing: System = {
  request_seconds_sum: counter((second) => 0.02 * second),
  request_seconds_count: counter(() => 20),
  ...Object.fromEntries(
    ['0.005', '0.01', '0.025', '0.05', '5', '+Inf'].map((le) => [
      `seconds_bucket le ${le}`,
      counter((second) => (second / 1000 > Number(le) ? 0 : 20)),
    ]),
  ),
};
const decaying: System = {
  'requests code 200': counter((second) => 100 - second),
  'requests code 500': counter((second) => second),
};
const silentAfter = (last: number): System => ({ requests: counter((second) => (second <= last ? 20 : 0)) });

/** `J` stands for the case's `job`. */
const ratio = (range: string, errors = 'code=~"5.."') =>
  `sum(rate(requests{J,${errors}}[${range}])) / sum(rate(requests{J}[${range}]))`;
const ERRORS = `${ratio('5m')} > 0.05 for 10m`;
const FAILED = `${ratio('5m', 'result="failure"')} > 0.05 for 10m`;
const BURN = 'ratio5m{J} > 0.0144 and ratio1h{J} > 0.0144 for 2m';
const DOWN = 'up{J} == 0 for 10m';
const SLOW = 'histogram_quantile(0.99, rate(seconds_bucket{J}[5m])) > 1 for 10m';
const RESTARTED = 'time() - start_time{J} < 60';
const MEAN = 'rate(request_seconds_sum{J}[5m]) / rate(request_seconds_count{J}[5m])';
const MEMORY = 'memory{J} > 500 for 5m';
const RESIDENT = 'process_resident_memory_bytes{J}';
const FILES = 'open_files{J} > 200 for 5m';
const STALE = 'time() - beat{J} > 60 for 2m';
/** Gives the rule's group an interval that is longer than the run. */
const RARELY = ' every 1m';
const OUTSIDE = { outside: 'faults' };
const FIRING = { expect: 'firing', during: FAULT.name } as const;

const STAYS = /^pass if this lasted, it would stay silent/;
const rises = (pace: string, limit: string, time: string) =>
  new RegExp(`^pass its value rises by ${pace} a minute, and at that pace reaches the limit of ${limit} in ${time} `);

const CASES: readonly [what: string, rule: string, System, outcome: RegExp, criterion?: Partial<Criterion>][] = [
  ['a leak far from its limit', `${RESIDENT} > 2e12 for 5m`, leaking, rises('114.4 MiB', '1.819 TiB', '12 days')],
  ['a ratio that rises', 'open_files{J} / files_max{J} > 0.8', descriptors, rises('0.0006', '0.8', '23 h')],
  ['a limit that is a series', 'open_files{J} > files_max{J} / 2', descriptors, rises('600', '500000', '14 h')],
  [
    'a leak under a saw',
    'memory{J} > 1e6',
    { memory: (now) => 100 + 9 * now + 9 * (now % 5) },
    /^pass its value rises/,
  ],
  ['a total far from its limit', 'served{J} > 1e6', { served: counter(() => 20) }, rises('1200', '1000000', '14 h')],
  [
    'space that shrinks',
    'free{J} < 100 for 5m',
    { free: (now) => 1e4 - now / 2 },
    /^pass its value falls by 30 .* 5 h/,
  ],
  ['space that grows', 'free{J} < 100 for 5m', { free: counter(() => 200) }, STAYS],
  ['a mean latency that rises', `${MEAN} > 2 for 5m`, slowing, rises('0.06', '2', '33 min')],
  ['a quantile that rises', SLOW, slowing, /^pass its value rises .* the limit of 1 in \d+ min/],
  ['a recorded ratio that rises', 'ratio5m{J} > 0.9 for 5m', decaying, /^pass its value rises/],
  [
    'a guard that comes to hold',
    `${ratio('5m')} > 0.5 and on () served{J} > 1e6`,
    { ...failing, served: counter(() => 20) },
    STAYS,
  ],
  [
    'a rise behind a guard',
    `up{J} > 0 and ${RESIDENT} > 2e12`,
    { ...leaking, up: () => 1 },
    /^pass `process_.*` rises/,
  ],
  [
    'a rise in a fault that must show',
    'queue{J} > 1e6',
    backlog,
    /^fail .*did not: in the fault "outage" its value rises by 600/,
    FIRING,
  ],
  ['a healthy service', ERRORS, healthy, /^pass if this lasted, .*scraped every 15 s; no errors/],
  ['40 % errors', ERRORS, failing, /^fail .*highest value 0\.4/],
  ['errors in the second half', ERRORS, service(within(15, 30)), /^fail/],
  ['errors in two seconds', ERRORS, service(within(9, 11)), STAYS],
  ['errors in the last seconds', ERRORS, service(within(26, 30)), /^inconclusive .*a load of 90 s would show/],
  ['errors in a warm-up', ERRORS, service(within(0, 8)), /^inconclusive .*a load of 90 s would show/],
  ['errors in bursts', ERRORS, bursts, /^fail .*highest value 0\.1/],
  ['an error every 7 s', 'rate(events{J}[5m]) > 0.13 for 5m', events(6, 13, 20, 27), /^fail .*after 9 min/],
  ['the same below the limit', 'rate(events{J}[5m]) > 0.16 for 5m', events(1, 8, 15, 22, 29), /^pass/],
  ['a ramping load', ERRORS, ramping(0.01), STAYS],
  ['errors under a ramping load', ERRORS, ramping(0.1), /^fail/],
  ['a mean that scrapes dilute', `${MEAN} > 0.7 for 5m`, countingScrapes, /^fail .*highest value 1\.1/],
  ['the same mean below its limit', `${MEAN} > 1.2 for 5m`, countingScrapes, /^pass/],
  [
    'a timer or scrapes',
    'rate(ticks{J}[5m]) > 0.5 for 5m',
    { ticks: (now) => now + 9 },
    /^inconclusive .*may count Prometheus scrapes/,
  ],
  [
    'a job that is scraped rarely',
    'rate(requests{job="rare"}[1m]) > 1 for 5m',
    {},
    /^inconclusive it cannot fire in production: `rate` needs two samples/,
  ],
  [
    'a counter by its type',
    'served{J} > 5000',
    { served: counter((second) => (second % 2) * 20) },
    /^fail .*after 8 min/,
  ],
  ['a counter that is reset', 'resets(requests{J}[15m]) > 5', { requests: (now) => ((now + 20) % 10) * 7 }, /^fail/],
  ['noisy memory', MEMORY, { memory: (now) => 100 + noise(now) }, STAYS],
  ['noise around the limit', MEMORY, { memory: (now) => 500 + noise(now) }, /^pass/],
  ['memory that levels off', MEMORY, { memory: (now) => 100 - 40 * 0.85 ** now }, STAYS],
  ['a leak in two steps', FILES, { open_files: stairs(20, 5, 12, 27) }, /^inconclusive .*kept its trend/],
  ['a leak in uneven steps', FILES, { open_files: stairs(20, 5, 3, 5, 13, 26) }, /^inconclusive .*kept its trend/],
  ['a pool that has filled', FILES, { open_files: stairs(20, 5, 2, 3, 6, 12) }, STAYS],
  ['a slowest request', 'seconds_max{J} > 2 for 5m', { seconds_max: stairs(0, 0.1, 3, 11, 28) }, STAYS],
  [
    'a warm-up in jumps',
    `${RESIDENT} > 300 for 5m`,
    { process_resident_memory_bytes: stairs(60, 3, 3, 11, 28) },
    /^pass its value rises/,
  ],
  [
    'a leak in jumps',
    `${RESIDENT} > 900 for 5m`,
    { process_resident_memory_bytes: stairs(60, 40, 3, 11, 28) },
    /^inconclusive .*kept its trend/,
  ],
  [
    'a trend of a new process',
    `deriv(${RESIDENT}[1h]) > 0.1 for 1h`,
    { process_resident_memory_bytes: counter(() => 0.4) },
    /^inconclusive .*kept its trend/,
  ],
  [
    'a heap between two collections',
    'jvm_memory_used_bytes{J} > 400 for 2m',
    { 'jvm_memory_used_bytes id Eden': counter(() => 5) },
    STAYS,
  ],
  [
    'a queue that the load fills',
    'queue{J} > 500 for 5m',
    { queue: counter(() => 3) },
    /^inconclusive .*kept its trend/,
  ],
  ['a disk that fills without load', 'used{J} > 900 for 5m', { used: (now) => 300 + 2 * now }, /^fail .*after 10 min/],
  ['an age that a job may renew', 'age{J} > 900 for 5m', { age: (now) => 300 + now }, /^inconclusive .*kept its trend/],
  ['a count that moved in one step', 'rate(events{J}[5m]) > 1 for 5m', { events: stairs(0, 90, 20) }, /^inconclusive/],
  [
    'a count that moved after the load',
    'rate(events{J}[5m]) > 0.1 for 5m',
    { events: stairs(0, 90, 34) },
    /^inconclusive/,
  ],
  ['memory that grows', MEMORY, { memory: (now) => 100 + now + noise(now) }, /^inconclusive .*kept its trend/],
  [
    'a disk that begins to fill',
    'predict_linear(free{J}[1h], 3600) < 0',
    { free: (now) => 1e3 - Math.max(0, now - 21) },
    /^inconclusive .*kept its trend/,
  ],
  ['a clock that drifts below 0', 'skew{J} < -1 for 5m', { skew: (now) => 99 - now }, /^inconclusive .*kept its trend/],
  ['a node that is mostly down', DOWN, { up: (now) => +[4, 15, 21].includes(now) }, /^inconclusive .*by chance/],
  ['a node that goes down early', DOWN, { up: (now) => +(now < 3) }, /^fail .*after 10 min/],
  ['memory that stays high', MEMORY, { memory: (now) => 520 - 300 * 0.9 ** now }, /^fail/],
  [
    'a gauge in step with scrapes',
    'busy{J} > 0 for 5m',
    { busy: (now) => +(now % 5 === 0) },
    /^inconclusive .*exactly when/,
  ],
  ['a heartbeat', STALE, { beat: (now) => loadAt / 1000 + now - ((now + 70) % 7) }, /^pass/],
  ['a heartbeat that stops', STALE, { beat: (now) => loadAt / 1000 + (inFault(now) ? 5 : now) }, /^pass/, FIRING],
  ['a job that has run', 'done_timestamp{J} == 0 for 1h', { done_timestamp: () => loadAt / 1000 }, /^pass/],
  ['a job that has not', 'done_timestamp{J} == 0 for 1h', { done_timestamp: () => 0 }, /^unable .*periodic job/],
  ['a process that is always new', `${RESTARTED} for 5m`, restarts(6, 15, 24, 33), /^fail/],
  ['a peak between ramps', 'rate(requests{J}[5m]) > 19 for 5m', plateau, /^inconclusive .*without ramps/],
  ['a timestamp that is overdue', STALE, { beat: () => loadAt / 1000 - 600 }, /^fail/],
  ['a timestamp that was never set', STALE, { beat: () => 0 }, /^unable .*may not have run yet/],
  ['a fault that takes the series', ERRORS, vanishing, /^fail must fire .*its series disappear/, FIRING],
  [
    'rare errors after a fault',
    'rate(events{J}[5m]) > 0.05 for 5m',
    events(0, 9, 19),
    /^inconclusive .*60 s of load after the fault/,
    OUTSIDE,
  ],
  ['errors that die down after a fault', ERRORS, service(within(FAULT.from, 19)), /^pass/, OUTSIDE],
  ['a fault that nothing excuses', ERRORS, outage, /^fail if the fault "outage" lasted/, {}],
  ['a fault that must stay silent', ERRORS, outage, /^fail if the fault/, { during: FAULT.name }],
  ['errors only as a fault begins', ERRORS, service(within(5, 7)), /^pass/, { during: FAULT.name }],
  [
    'a restart that must show',
    'changes(start_time{J}[15m]) > 0 for 1m',
    restarts(14),
    /^pass .*after it ended/,
    FIRING,
  ],
  ['errors in a fault that must show', ERRORS, outage, /^pass .*would fire after 10 min 4\d s/, FIRING],
  ['a fault without errors', ERRORS, healthy, /^fail must fire/, FIRING],
  ['errors that a fault excuses', ERRORS, outage, /^pass if this lasted/, OUTSIDE],
  ['errors that outlast the fault', ERRORS, service(within(FAULT.from, 30)), /^fail/, OUTSIDE],
  [
    'a wrong job',
    `${ratio('5m').replaceAll('J', 'job="x"')} > 0 for 1m`,
    healthy,
    /^inconclusive .*no target with job="x"/,
  ],
  ['a wrong label', `${ratio('5m', 'status=~"5.."')} > 0 for 1m`, failing, /^inconclusive .*no label `status`/],
  ['a wrong value', `${ratio('5m', 'code="5xx"')} > 0 for 1m`, failing, /^inconclusive .*its `code` is "200", "500"/],
  ['a word that was never seen', FAILED, inWords, /^pass .*only a run with errors can confirm/],
  ['a word and another one', FAILED, { ...inWords, 'requests result error': () => 1 }, /^inconclusive .*"error", "ok"/],
  [
    'only failures',
    `${ratio('5m', 'success="1"')} < 0.9 for 1m`,
    { 'requests success 0': counter(() => 20) },
    /^inconclusive it cannot fire until/,
  ],
  ['no error series in real time', `${ratio('5s')} > 0.05 for 2s`, healthy, /^pass .*no errors/],
  ['a burn rate of 0', BURN, healthy, /^pass/],
  ['a high burn rate', BURN, failing, /^fail/],
  ['a burn rate in a fault', BURN, outage, /^pass .*would fire/, FIRING],
  ['a node that is up', DOWN, { up: () => 1 }, /^pass/],
  ['a node that is down', DOWN, { up: () => 0 }, /^fail/],
  ['one failed scrape', DOWN, { up: (second) => (second === 9 ? 0 : 1) }, /^pass/],
  ['a node down in a fault', DOWN, { up: (second) => (inFault(second) ? 0 : 1) }, /^pass .*would fire/, FIRING],
  ['a node down after the load', DOWN, { up: (second) => (second > 32 ? 0 : 1) }, /^inconclusive .*as the load ended/],
  ['quick answers', SLOW, latency(0), STAYS],
  ['slow answers', SLOW, latency(0.1), /^fail/],
  ['a rate below its limit', 'sum(rate(requests{J}[5m])) > 21 for 10m', healthy, /^pass/],
  ['a rate above its limit', 'sum(rate(requests{J}[5m])) > 19 for 10m', healthy, /^fail .*highest value 20 /],
  ['no traffic before and after the load', 'sum(rate(requests{J}[5m])) < 19', healthy, /^pass/],
  ['no traffic right after the load', 'sum(irate(requests{J}[5m])) < 1', healthy, /^pass/],
  ['no traffic pending after the load', 'sum(irate(requests{J}[5m])) == 0 for 5m', healthy, /^pass/],
  ['traffic that stops', 'rate(requests{J}[5m]) == 0 for 5m', silentAfter(14), /^fail/],
  ['a job that may be rare', 'increase(events{J}[1d]) == 0 for 1h', events(), /^inconclusive .*may just be rare/],
  ['a steady count above its limit', 'sum(increase(requests{J}[1h])) > 70000', healthy, /^fail .*72000/],
  ['a steady count below its limit', 'sum(increase(requests{J}[1h])) > 74000', healthy, /^pass/],
  ['a steady count that is high enough', 'sum(increase(requests{J}[1h])) < 70000', healthy, /^pass/],
  ['no events', 'increase(events{J}[1h]) > 4', events(), /^pass/],
  ['one event', 'increase(events{J}[1h]) > 4', events(9), /^inconclusive .*a one-off change in .* kept recurring/],
  ['five events', 'increase(events{J}[1h]) > 4', events(2, 8, 15, 21, 28), /^fail/],
  ['a panic at the first request', 'increase(events{J}[10m]) > 0', events(0), /^fail/],
  ['a panic after the load', 'increase(events{J}[10m]) > 0', events(33), /^fail/],
  ['five events and rare evaluations', `increase(events{J}[1h]) > 4${RARELY}`, events(2, 8, 15, 21, 28), /^fail/],
  ['a late panic and rare evaluations', `increase(events{J}[10m]) > 0${RARELY}`, events(33), /^fail/],
  ['bursts and rare evaluations', ERRORS + RARELY, bursts, /^fail/],
  ['health and rare evaluations', ERRORS + RARELY, healthy, /^pass/],
  ['a process that stays', 'changes(start_time{J}[15m]) > 2', restarts(), /^pass/],
  ['a crash loop', 'changes(start_time{J}[15m]) > 2', restarts(3, 15, 27), /^fail/],
  ['a new process', RESTARTED, restarts(), /^unable .*a run's processes have (only )?just started/],
  ['a process that restarts', RESTARTED, { start_time: (now) => (now > 20 ? loadAt / 1000 + 20 : 0) }, /^fail/],
  [
    'an uptime that guards',
    `${ratio('5m')} > 0.05 and on () time() - start_time{J} > 600`,
    { ...failing, start_time: () => loadAt / 1000 },
    /^fail .*after 10 min/,
  ],
  ['a certificate that ends', 'expiry{J} - time() < 86400 for 1h', { expiry: () => loadAt / 1000 + 600 }, /^fail/],
  ['a series that stays', 'absent(up{J}) for 5m', { up: () => 1 }, /^pass/],
  ['a series that ends', 'absent(up{J}) for 5m', { up: (second) => (second < 10 ? 1 : null) }, /^fail/],
  ['a series that never was', 'absent(up{J}) for 5m', {}, /^inconclusive it had no series/],
  ['as last week', 'rate(requests{J}[5m]) < rate(requests{J}[5m] offset 1w) / 2', silentAfter(30), /^pass/],
  ['less than last week', 'rate(requests{J}[5m]) < rate(requests{J}[5m] offset 1w) / 2', silentAfter(14), /^fail/],
  ['too many samples', 'count_over_time(up{J}[2y]) < 2', { up: () => 1 }, /^inconclusive .*million samples/],
  ['a subquery', `max_over_time((${ratio('5m')})[1h:1m]) > 0.05`, failing, /^fail/],
  ['a quiet subquery', `max_over_time((${ratio('5m')})[1h:1m]) > 0.05`, healthy, /^pass/],
  ['minutes counted by a subquery', 'count_over_time((up{J} == 0)[1h:1m]) > 50', { up: () => 0 }, /^fail/],
  ['a trend', 'predict_linear(free{J}[6h], 86400) < 0', { free: (second) => 1e3 - second }, /^fail/],
  ['a trend that soon ends', 'predict_linear(free{J}[6h], 86400) < 0 for 1h', { free: (now) => 45 - now }, /^fail/],
  ['a factor and an instant', DOWN, { up: () => 1 }, /^unable .*use `stretch: auto`/, { stretch: 100 }],
  ['the same factor and a range', ERRORS, failing, /^fail/, { stretch: 100 }],
];

const NUMBERED = CASES.map(([what, rule, system, outcome, criterion], i) => ({
  what,
  rule,
  system,
  outcome,
  criterion,
  i,
}));

/** The cases with a criterion of their own are in a run with the fault, and the others in one without. */
async function judgeCases(hasFault: boolean): Promise<Verdict> {
  const cases = NUMBERED.filter(({ criterion }) => (criterion !== undefined) === hasFault);
  const recordings = ['5m', '1h'].map((range) => ({
    record: `ratio${range}`,
    expr: ratio(range).replaceAll('sum(', 'sum by (job) (').replaceAll('J', 'job!=""'),
  }));
  const alerts = cases.map(({ rule, i }) => {
    const [written, interval] = rule.replaceAll('J', `job="${i}"`).split(' every ');
    const [expr, wait] = written!.split(' for ');
    return { name: `A${i}`, interval, rules: [{ alert: `A${i}`, expr, for: wait }] };
  });
  const series = cases.flatMap(({ system, i }) =>
    Object.entries(system).map(([written, value]) => {
      const [name, label, text] = written.split(' ');
      return { labels: { __name__: name!, job: String(i), ...(label && { [label]: text! }) }, value };
    }),
  );
  return judgeStored({
    binary: (await obtain(['prometheus'])).get('prometheus')!.path,
    rules: JSON.stringify({ groups: [{ name: 'recordings', interval: '30s', rules: recordings }, ...alerts] }),
    series: [...series, { labels: { __name__: 'requests', job: 'rare' }, value: counter(() => 20) }],
    criteria: cases.map(({ criterion, i }) => ({ alert: `A${i}`, expect: 'silent', stretch: 'auto', ...criterion })),
    others: { expect: 'silent', outside: 'faults', stretch: 'auto' },
    teamIntervals: hasFault ? undefined : { evaluationMs: 15_000, scrapeMs: 15_000, byJob: { rare: 60_000 } },
    isCounter: { served: true },
    loadAt,
    idleSeconds: 4,
    loadSeconds: LOAD,
    settleSeconds: 10,
    faults: hasFault ? [FAULT] : [],
  });
}

let calm: Verdict;
let faulty: Verdict;
beforeAll(async () => {
  calm = await judgeCases(false);
  faulty = await judgeCases(true);
}, 300_000);

const alertOf = (what: string) => `A${NUMBERED.find((each) => each.what === what)!.i}`;
const resultOf = (what: string) => [...calm.criteria, ...faulty.criteria].find(({ alert }) => alert === alertOf(what))!;

test.each(NUMBERED)('$what: $outcome', ({ what, outcome }) => {
  const { result, couldFire, reason } = resultOf(what);
  expect(`${couldFire === false ? 'unable' : result} ${reason}`).toMatch(outcome);
});

test('the verdict has the rule as it is written, and says which intervals were assumed', () => {
  const rule = { expr: expect.stringContaining('[5m]'), for: 600_000 };
  expect(resultOf('a healthy service')).toMatchObject({ ...rule, stretch: expect.any(Number), stretched: [rule] });
  const changes = ({ evidence }: Verdict) => evidence!.find(({ kind }) => kind === 'changes')!.findings.at(-1)!.text;
  expect(changes(calm)).toMatch(/^the measurements were extrapolated for A0, .*\d$/);
  expect(changes(faulty)).toMatch(/assuming that your Prometheus scrapes and evaluates every 15 s$/);
});

test('the evidence names growth that was taken for a warm-up', () => {
  const { findings } = calm.evidence!.find(({ kind }) => kind === 'changes')!;
  expect(findings.filter(({ text }) => text.includes('warm-up'))).toMatchObject([
    { text: expect.stringMatching(`^${alertOf('a warm-up in jumps')}: .* at that pace it would fire after 1\\d min`) },
  ]);
});

test('the evidence names a rise that reaches its limit within an hour, and no slower one', () => {
  expect(resultOf('a mean latency that rises').caveat).toMatch(/^its value rises .* in 33 min$/);
  expect(resultOf('a leak far from its limit').caveat).toBeUndefined();
});

test('a firing in a fault has the times until it would begin and end', () => {
  const { firesAfterMs, resolvedAfterMs } = resultOf('a node down in a fault').ifLasted!;
  expect(firesAfterMs).toBeGreaterThanOrEqual(600_000);
  expect(firesAfterMs).toBeLessThanOrEqual(630_000);
  expect(resolvedAfterMs).toBeLessThanOrEqual(30_000);
});

test.each([
  ['errors that a fault excuses', 'fires'],
  ['a fault without errors', 'silent'],
  ['a fault that takes the series', 'silent'],
  ['a restart that must show', 'silent'],
  ['a factor and an instant', 'silent'],
  ['the same factor and a range', 'unknown'],
])('if the fault lasted, the alert of "%s" is %s', (what, outcome) => {
  const [{ fault, alerts }] = faulty.ifFaultsLasted as [LastingFault];
  expect(fault).toBe(FAULT.name);
  expect(alerts.find(({ alert }) => alert === alertOf(what))).toMatchObject({ outcome });
});
