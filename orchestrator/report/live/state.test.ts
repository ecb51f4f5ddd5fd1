import { describe, expect, test } from '@jest/globals';
import type { Firing } from '../../model/firing.ts';
import { liveState, type StateInput } from './state.ts';
import { firingOf, forbiddenFiring, runningRecord } from './testing/invented.ts';

const NOW = 40_000;
const KILL = { node: 1, injectedAt: 20_000 };
const UP = ['0', '1', '2'].map((node) => ({ node, isUp: true }));
const OUTAGE = { nodes: UP, rates: { succeeded: 0, failed: 30, latencies: [] } };

function stateOf(firings: readonly Firing[], more: Partial<StateInput> = {}, answeredAt = NOW) {
  return liveState({
    now: NOW,
    faults: more.record?.faults ?? [],
    alerts: { firings, pending: [], answeredAt },
    isMonitored: true,
    readings: { nodes: UP },
    runbooks: new Set(['StaleRead']),
    ...more,
  });
}

describe('a run', () => {
  test('stays green while an expected alert fires, and lists no silent alert', () => {
    const expected = firingOf('TargetMissing', 26_000, { expectation: { kind: 'expected', because: '' } });
    const { headline, alerts } = stateOf([expected], { record: runningRecord(0, KILL) });
    expect(headline).toMatchObject({
      tone: 'good',
      details:
        'The fault "leader-kill" has been active since +0:20: kill leader (node 1). TargetMissing is firing (expected).',
    });
    expect(alerts).toMatchObject([{ name: 'TargetMissing', tone: 'plain', badge: 'expected', runbook: undefined }]);
  });

  test('is red once a member has crashed, unless it may exit', () => {
    const exit = { name: 'worker', target: 'worker', at: 9000, how: 'exited with code 1', count: 1 };
    const headlineOf = (isAllowed?: true) =>
      stateOf([], { record: { ...runningRecord(0, KILL), exits: [{ ...exit, isAllowed }] } }).headline;
    expect(headlineOf()).toMatchObject({ word: 'FAILING', details: expect.stringContaining('worker exited') });
    expect(headlineOf(true).word).toBe('RUNNING');
  });

  test('is not called failing for an alert that has an excuse', () => {
    const expectation = { kind: 'forbidden', because: '', excuse: 'too few cores' } as const;
    const firing = { ...forbiddenFiring('Slow', 5000), expectation };
    expect(stateOf([firing], { record: runningRecord(0, KILL) }).headline.word).toBe('INCONCLUSIVE');
  });

  test('is not green while its rules wait to be judged in stretched time', () => {
    const running = runningRecord(0, KILL);
    const criteria = [{ alert: 'Errors', expect: 'silent', stretch: 'auto' } as const];
    const { headline } = stateOf([], { record: { ...running, scenario: { ...running.scenario, criteria } } });
    expect(headline).toMatchObject({ tone: 'plain', what: expect.stringContaining('judged after the load') });
  });

  test('is red for good after a forbidden alert, and says what, when and why of the gravest', () => {
    const slow = forbiddenFiring('Slow', 5000, { severity: 'warning', resolvedAt: 9000 });
    const stale = forbiddenFiring('StaleRead', 23_000, { nodes: ['2'], resolvedAt: 30_000 });
    const { headline, alerts } = stateOf([slow, stale], { record: runningRecord(0, { ...KILL, healedAt: 28_000 }) });
    expect(headline).toMatchObject({
      tone: 'bad',
      word: 'FAILING',
      what: 'StaleRead is bad.',
      details:
        'StaleRead (node 2) fired at +0:23, but it must stay silent. The fault "leader-kill" was active from +0:20: kill leader (node 1). 1 more forbidden alert fired.',
    });
    expect(alerts[1]).toMatchObject({ when: 'fired at +0:23 for 7 s', runbook: '/runbooks/StaleRead' });
  });

  test.each([
    [10_000, 'No fault had been injected.'],
    [35_000, 'The fault "leader-kill" had ended at +0:28'],
  ])('does not blame a fault that was not in force at %d ms', (at, text) => {
    const record = runningRecord(0, { ...KILL, healedAt: 28_000 });
    expect(stateOf([forbiddenFiring('A', at)], { record }).headline.details).toContain(text);
  });

  test('is not green when a fault could not be injected', () => {
    const { headline, faults } = stateOf([], { record: runningRecord(0, { error: 'no leader' }) });
    expect(headline).toMatchObject({ tone: 'unsure', what: expect.stringContaining('cannot pass') });
    expect(faults).toMatchObject([{ badge: 'failed', text: 'kill leader: no leader' }]);
  });

  test.each([
    ['All requests fail.', OUTAGE],
    ['No answer from node 1.', { nodes: [{ node: '1', isUp: false }] }],
  ])('is green only if a fault explains this: %s', (details, readings) => {
    const headline = (fault: object) => stateOf([], { readings, record: runningRecord(0, fault) }).headline;
    expect(headline({})).toMatchObject({ tone: 'unsure', details });
    expect(headline({ ...KILL, healedAt: 28_000 }).tone).toBe('good');
    expect(headline({ ...KILL, healedAt: 28_000, recoveredAt: 30_000 }).tone).toBe('unsure');
  });

  test('does not say that no alert has fired while nobody watches them', () => {
    const { headline } = stateOf([], { record: runningRecord(0), alerts: undefined, isMonitored: false });
    expect(headline).toMatchObject({ word: 'NO DATA', what: 'The alerts of this run are not watched.' });
  });

  test('says that Prometheus is gone and shows no old figure, but stays red', () => {
    const record = runningRecord(0);
    const notice = 'Prometheus has not answered since +0:30. Alerts and charts are out of date.';
    expect(stateOf([], { record }, 30_000)).toMatchObject({
      headline: { tone: 'unsure', word: 'NO DATA', what: notice },
      tiles: [{ value: '–' }],
    });
    expect(stateOf([forbiddenFiring('A', 5000)], { record }, 30_000)).toMatchObject({
      headline: { tone: 'bad' },
      notice,
    });
    expect(stateOf([], { record, isMonitored: false }, 30_000).headline.word).toBe('JUDGING');
  });
});

describe('a standing cluster', () => {
  const readings = { nodes: UP.with(1, { node: '1', isUp: false }) };

  test('names a dead node before any alert fires, and is red when one does', () => {
    expect(stateOf([], { readings }).headline).toMatchObject({ tone: 'unsure', what: 'No answer from node 1.' });
    const faults = [{ name: 'kill', kind: 'kill', target: 'leader', ...KILL } as const];
    const firings = [firingOf('Slow', 1000, { severity: 'warning' }), firingOf('NodeDown', 25_000, { nodes: ['1'] })];
    expect(stateOf(firings, { readings, faults }).headline).toMatchObject({
      tone: 'bad',
      what: 'NodeDown is bad.',
      details:
        'NodeDown (node 1) has been firing since 00:00:25 UTC. No answer from node 1. A fault has been active since 00:00:20 UTC: kill leader (node 1).',
    });
  });

  test('is not green while its nodes answer every request with an error', () => {
    expect(stateOf([], { readings: OUTAGE }).headline).toMatchObject({ word: 'DEGRADED', what: 'All requests fail.' });
  });

  test('is green again when the alert has resolved, but never without a scraped node', () => {
    const resolved = [firingOf('NodeDown', 25_000, { resolvedAt: 30_000 })];
    expect(stateOf(resolved)).toMatchObject({ headline: { tone: 'good' }, alerts: [{ badge: 'resolved' }] });
    expect(stateOf([], { readings: { nodes: [] } }).headline.word).toBe('NO DATA');
  });
});
