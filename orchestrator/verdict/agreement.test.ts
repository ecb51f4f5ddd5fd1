import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { spansOfSamples } from '../model/spans.ts';
import { type Comparison, disagreement } from './agreement.ts';

const STEP_MS = 1000;

/** Moments at which the pattern has a letter, one evaluation a second from 0. */
const moments = (pattern: string) => [...pattern].flatMap((c, i) => (c === '.' ? [] : [i * STEP_MS]));

/** `judged` shows the evaluations at which the rule's expression has a value, `alerts` those at which `ALERTS` fires. */
function compare(judged: string, alerts: string, changes: Partial<Comparison> = {}): ReturnType<typeof disagreement> {
  const toMs = (judged.length - 1) * STEP_MS;
  return disagreement({
    judged: [{ labels: { i: 'a' }, values: new Map(moments(judged).map((time) => [time, 1])) }],
    recorded: spansOfSamples(moments(alerts), STEP_MS).map((span) => ({ ...span, labels: { i: 'a' }, peak: null })),
    rule: { forMs: 0, keepFiringForMs: 0, labels: {}, lowIsBad: false },
    grid: { fromMs: 0, toMs, stepMs: STEP_MS },
    evaluated: new Set(),
    window: { from: 0, to: toMs + STEP_MS },
    slack: 1,
    ...changes,
  });
}

const after3s = { rule: { forMs: 3000, keepFiringForMs: 0, labels: {}, lowIsBad: false } };

test.each<[string, string, string, Partial<Comparison>, ReturnType<typeof disagreement>]>([
  ['both silent', '........', '........', {}, null],
  ['the same', '.1111...', '.FFFF...', {}, null],
  ['one evaluation late at both ends', '.1111...', '..FFFF..', {}, null],
  ['two evaluations late', '.1111111', '...FFFFF', {}, { by: 'judge', at: 2000 }],
  ['two evaluations too long', '.111....', '.FFFFF..', {}, { by: 'prometheus', at: 5000 }],
  ['two evaluations late with recordings of another group', '.1111...', '...FFFF.', { slack: 2 }, null],
  ['a value that was gone before it was seen', '...1....', '........', {}, null],
  ['values that must have been seen', '...111..', '........', {}, { by: 'judge', at: 4000 }],
  ['only Prometheus', '........', '...F....', {}, { by: 'prometheus', at: 3000 }],
  ['a gap that a late value hides, or not: `for` begins again', '1111.1111', '...FFFFFF', after3s, null],
  ['… or not', '1111.1111', '...F....F', after3s, null],
  ['it cannot fire before `for` is over', '..111111', '...FFFFF', after3s, { by: 'prometheus', at: 3000 }],
  ['outside the window', '.11111..', '........', { window: { from: 6000, to: 8000 } }, null],
  ['skipped evaluations', '.111111.', '.F....F.', { evaluated: new Set([0, 1000, 6000, 7000]) }, null],
  [
    'evaluations between',
    '.111111.',
    '.F....F.',
    { evaluated: new Set([0, 1000, 3000, 6000]) },
    { by: 'judge', at: 3000 },
  ],
])('%s', (_, judged, alerts, changes, expected) => {
  expect(compare(judged, alerts, changes)).toEqual(expected);
});

test('labels that the rule makes are not compared, others are', () => {
  const recorded = (labels: Record<string, string>) => ({ recorded: [{ from: 0, to: 4000, labels, peak: null }] });
  const rule = { ...after3s.rule, forMs: 0, labels: { shard: 'of {{ $labels.i }}' } };
  expect(compare('1111', '', { rule, ...recorded({ i: 'a', shard: 'of a' }) })).toBeNull();
  expect(compare('1111', '', { rule, ...recorded({ i: 'b', shard: 'of b' }) })).toEqual({ by: 'prometheus', at: 0 });
});

/** What Prometheus makes of it when its newest samples are up to `slack` evaluations late and it skips evaluations: rules/alerting.go. */
function live(active: readonly boolean[], forMs: number, slack: number, random: Prng) {
  const evaluated = new Set<number>();
  let alerts = '';
  let activeAt: number | null = null;
  for (const i of active.keys()) {
    const now = i * STEP_MS;
    const skipped = random.float() < 0.1;
    if (!skipped) {
      evaluated.add(now);
      activeAt = active[i - random.integer(0, slack + 1)] ? (activeAt ?? now) : null;
    }
    alerts += !skipped && activeAt !== null && now - activeAt >= forMs ? 'F' : '.';
  }
  return { alerts, evaluated };
}

test('a Prometheus that sees samples late and skips evaluations agrees, and one that makes a mistake does not', () => {
  let noticed = 0;
  for (let seed = 1; seed <= 300; seed++) {
    const random = new Prng(seed);
    const slack = random.integer(0, 3);
    const forMs = random.integer(0, 4) * STEP_MS;
    let level = false;
    const active = Array.from({ length: 80 }, () => {
      if (random.float() < 0.15) level = !level;
      return level;
    });
    const judged = active.map((one) => (one ? '1' : '.')).join('');
    const { alerts, evaluated } = live(active, forMs, slack, random);
    const changes = { rule: { ...after3s.rule, forMs }, evaluated, slack };
    expect({ seed, found: compare(judged, alerts, changes) }).toEqual({ seed, found: null });
    const wrong = live(active, forMs + 8 * STEP_MS, slack, random);
    if (compare(judged, wrong.alerts, { ...changes, evaluated: wrong.evaluated })) noticed++;
  }
  expect(noticed).toBeGreaterThan(150);
});
