import { describe, expect, test } from '@jest/globals';
import { alertLife, alertValues, Measurements, type Series } from './alert_state.ts';
import type { RuleFacts } from './inputs.ts';
import { conclude, QUIET, RULE, SILENT, SILENT_DURING, s } from './testing/judgement.ts';

/** A value each second, from `from` on. */
const series = (labels: Series['labels'], from: number, values: readonly number[]): Series => ({
  labels,
  points: values.map((value, second) => [s(from + second), value]),
});
const node = (index: number) => ({ node: `${index}`, instance: `127.0.0.1:810${index}` });

function judged(change: Partial<RuleFacts>, values: Series[], limit?: (second: number) => number, criterion = SILENT) {
  const rule = { ...RULE, forMs: 0, ...change };
  const limits = values.map(({ labels, points }) => ({
    labels,
    points: limit === undefined ? [] : points.map(([time]) => [time, limit(time / 1000)] as const),
  }));
  const measured = new Measurements(alertValues(values, rule), alertValues(limits, rule), rule.lowIsBad, s(1));
  return conclude(criterion, { firing: [...alertLife(values, rule, QUIET.grid).firing], rule, data: { measured } });
}

const DISK = {
  expr: 'fsync > on () group_left () (gameday_objective_p99_seconds / 2)',
  annotations: { description: 'takes {{ $value | humanizeDuration }}' },
};

test('a reason names all nodes, the worst value of any, and the limit that the rule compared it with', () => {
  const disks = [series(node(0), 2, [0.13, 0.14]), series(node(2), 3, [0.2, 0.249, 0.2]), series(node(1), 4, [0.15])];
  expect(judged(DISK, disks, () => 0.125)).toMatchObject({
    reason:
      'fired for 4 s (+2 s to +6 s) with no fault active; highest value 249 ms, limit 125 ms (from the objective p99 250 ms), at nodes 0, 1 and 2',
    subjects: [node(0), node(2), node(1)],
  });
});

test('later firings are counted, with their nodes', () => {
  const disks = [series(node(0), 2, [0.13]), series(node(1), 10, [0.9]), series(node(2), 50, [0.2, 0.2])];
  expect(judged(DISK, disks).reason).toBe(
    'fired for 1 s (+2 s to +3 s) with no fault active; highest value 130 ms, at node 0 (127.0.0.1:8100); 2 more times (+10 s to +52 s), at nodes 1 and 2',
  );
});

test('a firing that spills into a fault has the value and the limit of that time, and says when it began', () => {
  const rule = { ...DISK, expr: 'latency > on () gameday_objective_p99_seconds' };
  const latency = [series({}, 17, [0.58, 0.5, 0.5, 0.3])];
  expect(judged(rule, latency, (second) => (second < 20 ? 0.1 : 0.25), SILENT_DURING).reason).toBe(
    'fired for 1 s (+20 s to +21 s) during the fault "kill", and had been firing since +17 s; highest value 300 ms, objective p99 250 ms',
  );
});

describe('what the value is', () => {
  const said = (rule: Partial<RuleFacts>, value: number, limit?: number) =>
    judged({ annotations: {}, ...rule }, [series({}, 2, [value])], limit === undefined ? undefined : () => limit)
      .reason.split('; ')
      .at(1);

  test('is said by the annotation `measures`', () => {
    expect(said({ expr: 'x > 0', annotations: { measures: 'stale reads' } }, 153, 0)).toBe('stale reads: up to 153');
    expect(said({ expr: 'x < y', lowIsBad: true, annotations: { measures: 'nodes that answer' } }, 1, 3)).toBe(
      'nodes that answer: down to 1, limit 3',
    );
  });

  test('or by the unit in the names of its metrics, or by its expression', () => {
    expect(said({ expr: 'lag_seconds > 2' }, 2.04, 2)).toBe('highest value 2.04 s, limit 2 s');
    expect(said({ expr: 'max(backups) < 2', lowIsBad: true }, 1, 2)).toBe('lowest value 1 of `max(backups)`, limit 2');
  });

  test('has no limit if that is unknown, and an objective in another condition is none', () => {
    expect(said({ expr: 'x_seconds > gameday_objective_p99_seconds / 2' }, 0.2)).toBe('highest value 200 ms');
    expect(said({ expr: 'x > 5 and y > gameday_objective_p99_seconds' }, 7, 5)).toBe('highest value 7 of `x`, limit 5');
  });

  test.each(['up == 0', 'absent(up)', 'x < 1 or x > 9'])('is left out for %s', (expr) => {
    expect(said({ expr }, 1)).toBeUndefined();
  });
});
