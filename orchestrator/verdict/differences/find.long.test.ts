/** The queries of the step under a real Prometheus, with cells whose length is no whole number of seconds. */
import { expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { type InventedSeries, judgeStored } from '../testing/stored_run.ts';

const LOAD = 60;
const FAULT = { name: 'outage', from: 8.3, to: 16.41 };
const gameday = { job: 'gameday', instance: 'orchestrator' };
const until = (end: number) => (second: number) => 10 * Math.min(end, Math.max(0, second));

function series(name: string, labels: Record<string, string>, value: InventedSeries['value']): InventedSeries {
  return { labels: { __name__: name, ...labels }, value };
}

test('the judge finds work that has stopped and a leak, and does not blame a target that is not scraped', async () => {
  const tools = await obtain(['prometheus'], {});
  const { differences, findings } = await judgeStored({
    binary: tools.get('prometheus')!.path,
    rules: 'groups: [{ name: none, rules: [{ alert: Never, expr: vector(0) > 1 }] }]',
    criteria: [{ alert: 'Never', expect: 'silent' }],
    loadAt: Math.floor(Date.now() / 60_000) * 60_000 - 120_000,
    loadSeconds: LOAD,
    settleSeconds: 5,
    faults: [FAULT],
    series: [
      ...['api', 'worker'].map((job) => series('up', { job, instance: job }, () => 1)),
      series('up', { job: 'mailer', instance: 'mailer' }, (second) => Number(second < 9)),
      series('up', gameday, () => 1),
      series('orders_total', { job: 'api', instance: 'api' }, until(LOAD)),
      series('jobs_total', { job: 'worker', instance: 'worker' }, until(8)),
      series('mails_total', { job: 'mailer', instance: 'mailer' }, (second) => (second < 9 ? until(8)(second) : null)),
      series('scrape_samples_scraped', { job: 'api', instance: 'api' }, until(LOAD)),
      series('gameday_member_open_fds', { ...gameday, member: 'api' }, (second) => 20 + 2 * second),
    ],
  });
  expect(differences!.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^worker: work has stopped since \+0:0\d: jobs_total fell from 1?\d(\.\d)?\/s to 0$/),
    'api: series grow by 600 a minute',
    'api: open descriptors grow by 120 a minute',
  ]);
  expect(findings!.filter(({ kind }) => kind === 'recovery')).toMatchObject([{ result: 'fail', subject: 'worker' }]);
});
