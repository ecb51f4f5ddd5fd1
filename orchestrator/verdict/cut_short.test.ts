import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import { concludeRun } from './conclusion.ts';
import { inputOf } from './testing/evidence.ts';
import { conclude, during, FIRING_DURING, SILENT, s } from './testing/judgement.ts';

function cutShort(input = inputOf()) {
  const cut = { at: input.record.load!.from + 1, alert: 'A' };
  const record: RunRecord = { ...input.record, phases: [], cutShort: cut };
  return { ...input, record };
}

const stoppedAt = (seconds: number) => ({ interrupted: true, loadStoppedAt: s(seconds) });

test('a run that was cut short does not pass', () => {
  const { result, reasons } = concludeRun(cutShort());
  expect([result, reasons[0]]).toEqual(['inconclusive', expect.stringContaining('--fail-fast stopped the run')]);
});

test.each([
  ['count<=3', 'fail'],
  ['count==0', 'fail'],
  ['max < 500', 'fail'],
  ['rate==1', 'fail'],
  ['count>1000', 'inconclusive'],
  ['count==100', 'inconclusive'],
  ['rate<=0.01', 'fail'],
  ['rate>0.99', 'fail'],
  ['rate>=100', 'inconclusive'],
  ['p(95)<200', 'fail'],
])('the crossed threshold %s makes it %s', (expression, result) => {
  const input = cutShort();
  const load = { ...input.load!, crossed: [{ metric: 'own', expression, value: 5 }] };
  expect(concludeRun({ ...input, load }).result).toBe(result);
});

test('the rest of the load could have made up for its availability', () => {
  const scenario = { objectives: { availability: { unit: 'ratio', value: 0.999 } } };
  const input = inputOf({ scenario, requests: [{ all: 119 }, { all: 1, outcome: 'error' }] });
  expect([concludeRun(input).result, concludeRun(cutShort(input)).result]).toEqual(['fail', 'inconclusive']);
});

test('after the load was stopped, only an alert about lasting damage fails', () => {
  const firing = [during(62, 65)];
  const rule = { annotations: { stays: 'it is lost' } };
  expect(conclude(SILENT, { firing, run: stoppedAt(63) }).result).toBe('fail');
  expect(conclude(SILENT, { firing, run: stoppedAt(60) }).result).toBe('inconclusive');
  expect(conclude(SILENT, { firing, rule, run: stoppedAt(60) }).result).toBe('fail');
});

test('an expected alert that stayed silent fails only if it had all its time', () => {
  expect(conclude(FIRING_DURING, { run: stoppedAt(30) }).result).toBe('inconclusive');
  expect(conclude(FIRING_DURING, { run: stoppedAt(60) }).result).toBe('fail');
});
