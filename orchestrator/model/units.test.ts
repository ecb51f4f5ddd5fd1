import { describe, expect, test } from '@jest/globals';
import { parseDuration } from './duration.ts';
import { objectiveMetricName } from './scenario.ts';
import { durationLiteral, parseDataRate, parseObjective, parseOffset, parsePercent, parseRate } from './units.ts';

describe('units', () => {
  test.each([
    ['250ms', 250],
    ['1.5s', 1500],
    ['2m', 120_000],
    ['1h', 3_600_000],
    ['1d', 86_400_000],
    ['1w', 604_800_000],
    ['1m30s', 90_000],
    ['1h1m1s', 3_661_000],
    ['1h30m0.5s', 5_400_500],
    ['90 s', 90_000],
    ['1 min 30 s', 90_000],
    ['5S', 5000],
    ['2H 5MIN', 7_500_000],
    ['1500us', 2],
    ['0', 0],
  ])('%s is %d ms', (text, expected) => expect(parseDuration(text)).toBe(expected));

  test.each(['', '10', '-5s', 's', '1m30', '5 x', '1mm', '.', '1.s'])('%p is no duration', (text) =>
    expect(parseDuration(text)).toBeUndefined(),
  );

  test.each([250, 1500, 60_000, 90_000, 3_661_000, 90_061_000])('%d ms are read as they are printed', (milliseconds) =>
    expect(parseDuration(durationLiteral(milliseconds))).toBe(milliseconds),
  );

  test('an offset has a sign', () => {
    expect(parseOffset('-1m30s')).toBe(-90_000);
    expect(parseOffset('+5 s')).toBe(5000);
  });

  test('an amount of data a second', () => {
    for (const text of ['100KB/s', '100 KB/s', '100kB/s']) expect(parseDataRate(text)).toBe(100_000);
  });

  test('rates are a second', () => {
    expect(parseRate('150/s')).toBe(150);
    expect(parseRate('120/m')).toBe(2);
    expect(parseRate('100')).toBeUndefined();
  });

  test('a percentage is the decimal ratio that was meant', () => {
    expect(parsePercent('99.9%')).toBe(0.999);
    expect(parsePercent('99.99%')).toBe(0.9999);
    expect(parsePercent('50 %')).toBe(0.5);
  });

  test.each([
    ['write_p99', '50ms', 'gameday_objective_write_p99_seconds', 0.05],
    ['read_p50', '250us', 'gameday_objective_read_p50_seconds', 0.00025],
    ['availability', '99.9%', 'gameday_objective_availability_ratio', 0.999],
    ['throughput', '100/s', 'gameday_objective_throughput_per_second', 100],
  ])('the objective %s: %s is exported as %s', (name, text, metric, value) => {
    const objective = parseObjective(text)!;
    expect(objectiveMetricName(name, objective)).toBe(metric);
    expect(objective.value).toBe(value);
  });

  test.each([
    [250, '250ms'],
    [1500, '1.5s'],
    [60_000, '1m'],
    [90_000, '1m30s'],
    [3_661_000, '1h1m1s'],
  ])('%d ms is written %s', (milliseconds, expected) => expect(durationLiteral(milliseconds)).toBe(expected));
});
