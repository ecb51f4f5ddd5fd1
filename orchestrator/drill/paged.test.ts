import { expect, test } from '@jest/globals';
import type { PagingRecord, RoutedAlert } from '../model/paging.ts';
import type { DrillOutcome } from './outcome.ts';
import { withPaging } from './paged.ts';

const passed = { alert: 'A', result: 'pass', reason: 'fired' } as DrillOutcome;
const paging = (...alerts: RoutedAlert[]): PagingRecord => ({ notifications: [], routed: {}, alerts });

/** `A1` is the alert `A` with the label `zone="1"`. Its route ends at a receiver without an integration. */
function dropped(fingerprint: string): RoutedAlert {
  const labels = { alertname: fingerprint[0]!, zone: fingerprint[1]! };
  return { fingerprint, labels, receivers: ['void'], notified: [], inhibitedBy: [], mutedBy: [] };
}
const told = (name: string) => ({ ...dropped(name), receivers: ['void', 'pager'], notified: ['pager'] });
const inhibited = (name: string, ...inhibitedBy: string[]) => ({ ...dropped(name), receivers: ['pager'], inhibitedBy });
const muted = (name: string) => ({ ...dropped(name), receivers: ['pager'], mutedBy: ['nights'] });

test.each<[string, RoutedAlert[], string, string]>([
  ['notified by one of two routes', [told('A1'), dropped('B1')], 'pass', 'fired'],
  ['inhibited by an alert that notified', [inhibited('A1', 'A2'), told('A2')], 'pass', 'fired'],
  [
    'inhibited by two, of which one notified',
    [inhibited('A1', 'B1', 'C1'), dropped('B1'), told('C1')],
    'pass',
    'fired',
  ],
  ['a chain that ends in a notification', [inhibited('A1', 'B1'), inhibited('B1', 'C1'), told('C1')], 'pass', 'fired'],
  ['dropped', [dropped('A1'), told('B1')], 'fail', 'ends at "void"'],
  ['one of two dropped', [told('A1'), dropped('A2')], 'fail', 'with {zone="2"}, but nobody was notified'],
  ['inhibited by a dropped alert', [inhibited('A1', 'B1'), dropped('B1'), told('B2')], 'fail', 'B{zone="1"}, whose'],
  [
    'a chain that ends nowhere',
    [inhibited('A1', 'B1'), inhibited('B1', 'C1'), dropped('C1')],
    'fail',
    'inhibited, too',
  ],
  ['a circle', [inhibited('A1', 'B1'), inhibited('B1', 'A1')], 'fail', 'inhibited, too'],
  ['muted', [muted('A1')], 'inconclusive', '"nights" mutes it now'],
  ['inhibited by a muted alert', [inhibited('A1', 'B1'), muted('B1')], 'inconclusive', '"nights" mutes that alert now'],
  ['one muted and one dropped', [muted('A1'), dropped('A2')], 'fail', 'ends at "void"'],
  ['never sent', [told('B1')], 'inconclusive', 'did not reach Alertmanager'],
])('%s', (_, alerts, result, reason) => {
  expect(withPaging(passed, paging(...alerts), [])).toMatchObject({ result, reason: expect.stringContaining(reason) });
});

test('each set of labels that the judge saw firing must have reached Alertmanager', () => {
  const firing = ['1', '2'].map((zone) => ({ from: 0, to: 1, peak: null, labels: { zone } }));
  const criteria = [{ alert: 'A', firing }];
  expect(withPaging(passed, paging(told('A1'), told('A2')), criteria).result).toBe('pass');
  expect(withPaging(passed, paging(told('A1')), criteria)).toMatchObject({
    result: 'inconclusive',
    reason: expect.stringContaining('{zone="2"}, but did not reach Alertmanager'),
  });
});

test('an Alertmanager that stopped proves nothing', () => {
  const outcome = withPaging(passed, { ...paging(told('A1')), problem: 'it stopped' }, []);
  expect(outcome).toMatchObject({ result: 'inconclusive', reason: 'it stopped' });
});

test('an alert that did not fire keeps its reason, and one in stretched time has to notify, too', () => {
  const silent = { ...passed, result: 'fail', reason: 'stayed silent' } as const;
  expect(withPaging(silent, paging(), [])).toMatchObject(silent);
  expect(withPaging({ ...passed, stretch: 60 }, paging(), []).result).toBe('inconclusive');
});
