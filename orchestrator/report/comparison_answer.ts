/** Says in a few sentences how run A differs from run B. Pure. */
import { counted } from '../../basics/counted.ts';
import { formatValue } from '../model/format.ts';
import { type Answer, type Mark, present, type Row } from '../print/document.ts';
import type { ComparedFigure, Comparison } from './comparison.ts';
import { commitText } from './history/entry.ts';
import { wasBusy } from './history/noise.ts';
import { gravest } from './overview.ts';

export const VERDICT_VERBS: Readonly<Record<Mark, string>> = {
  pass: 'passed',
  warning: 'passed',
  fail: 'failed',
  inconclusive: 'was inconclusive',
  none: 'has no verdict',
};

const OTHERS_MAX = 3;
const SETTINGS_MAX = 3;

export function answerOf(comparison: Comparison): Answer {
  const { a, b } = comparison;
  const [ofA, ofB] = [VERDICT_VERBS[a.entry.outcome], VERDICT_VERBS[b.entry.outcome]];
  const [first, ...others] = changesOf(comparison);
  const hasFigures = a.entry.served !== undefined && b.entry.served !== undefined;
  const figures =
    first ??
    (hasFigures
      ? 'No figure differs by more than the noise of two runs.'
      : 'There are no figures of the load to compare.');
  const why = Object.entries({ A: a, B: b }).flatMap(([label, { entry }]): Row[] =>
    entry.outcome === 'pass' ? [] : [{ label, text: entry.headline, mark: entry.outcome }],
  );
  const also = others.slice(0, OTHERS_MAX).map((text, place) => ({ label: place === 0 ? 'Also' : '', text }));
  return {
    headline: ofA === ofB ? figures : `A ${ofA}, and B ${ofB}. ${figures}`,
    story: [...also, ...why, ...setupRows(comparison), ...machineRows(comparison)],
  };
}

function machineRows({ a, b }: Comparison): Row[] {
  const busy = Object.entries({ B: b.entry, A: a.entry }).flatMap(([name, entry]) =>
    wasBusy(entry) ? `${formatValue(entry.othersShare, 'percentunit', 0)} during ${name}` : [],
  );
  const text = `Other programs used much of the CPU: ${busy.join(', and ')}. That alone changes latency, so more of a difference counts as noise.`;
  return busy.length === 0 ? [] : [{ label: 'Machine', text }];
}

/** Every run has another seed, so that is left to the table. */
function setupRows({ a, b, setup }: Comparison): Row[] {
  const commits = [a.entry.commit, b.entry.commit];
  const [ofA, ofB] = [commitText(a.entry), commitText(b.entry)];
  const isDirty = commits.every((commit) => commit?.isDirty);
  const same = `both ${ofA}${isDirty ? '; the uncommitted changes may differ' : ''}`;
  const known = (text: string) => (text === '–' ? 'unknown' : text);
  const settings = setup.filter(({ name }) => name !== 'Seed' && name !== 'Commit');
  const named = settings
    .slice(0, SETTINGS_MAX)
    .map(({ name, a, b }) =>
      b === '–' ? `${name} only in A` : a === '–' ? `${name} only in B` : `${name}: ${b} → ${a}`,
    );
  const more = settings.length > SETTINGS_MAX && `and ${counted(settings.length - SETTINGS_MAX, 'other')}`;
  return present<Row>([
    commits.some(Boolean) && { label: 'Commit', text: ofA === ofB ? same : `${known(ofB)} → ${known(ofA)}` },
    { label: 'Settings', text: present([...named, more]).join('; ') || 'the same' },
  ]);
}

/** Returns a sentence for each kind of figure that has changed. What got worse comes first. */
function changesOf({ a, b, main, routes, members, recoveries }: Comparison): string[] {
  const whole = { name: undefined, figures: main };
  // If the verdicts differ, the direction that explains that comes first.
  const isImproved = gravest([a.entry.outcome, b.entry.outcome]) !== a.entry.outcome && b.entry.outcome !== 'warning';
  const trends = isImproved ? (['better', 'worse'] as const) : (['worse', 'better'] as const);
  // The percentiles of the whole load are exact, and those of a route come from a histogram.
  const only = routes.length === 1 ? [{ ...whole, name: routes[0]!.name }] : [];
  const size = ({ ratio }: ComparedFigure) => (ratio === undefined ? Number.MAX_VALUE : Math.abs(Math.log(ratio)));
  return trends.flatMap((trend) => {
    const isWorse = trend === 'worse';
    /** Finds the part in which the figure has changed most. */
    const most = (name: string, parts: readonly { name: string | undefined; figures: readonly ComparedFigure[] }[]) =>
      parts
        .flatMap(({ name: part, figures }) =>
          figures.filter((each) => each.name === name && each.trend === trend).map((each) => ({ ...each, part })),
        )
        .sort((one, other) => size(other) - size(one))[0];
    const went = ({ a, b }: ComparedFigure) => `went from ${b} to ${a}`;
    const on = (part: string | undefined) => (part === undefined || routes.length === 1 ? '' : ` on ${part}`);
    const of = (part: string | undefined) => (part === undefined ? '' : routes.length === 1 ? ` of ${part}` : '');
    const errors = most('Errors', [whole]) ?? most('Errors', routes);
    const latency = ['p50', 'p95', 'p99']
      .map((name) => most(name, only) ?? most(name, routes) ?? most(name, [whole]))
      .find(Boolean);
    const throughput = most('Throughput', [whole]) ?? most('Throughput', routes);
    // A request that fails is quick, and so is the start of a node that then serves nothing.
    const isFasterByFailing = main.some(
      (each) => each.name === 'Errors' && each.trend !== null && each.trend !== trend,
    );
    const isLost = recoveries.some((each) => (isWorse ? each.b : each.a) === 'never');
    const recovery = isLost ? undefined : recoveries.find((each) => each.trend === trend);
    const uses = (name: string, noun: string) => {
      const found = most(name, members) ?? most(name, [whole]);
      return (
        found &&
        `A uses ${isWorse ? 'more' : 'less'} ${noun}: ${found.part ?? 'the sum of its members'} ${went(found)}.`
      );
    };
    return present([
      errors && `A has ${isWorse ? 'more' : 'fewer'} errors${on(errors.part)}: their share ${went(errors)}.`,
      latency &&
        !isFasterByFailing &&
        `A is ${speedText(latency)}${on(latency.part)}: the ${latency.name === 'p50' ? 'median' : latency.name}${of(latency.part)} ${went(latency)}.`,
      throughput && `A serves ${isWorse ? 'less' : 'more'}${on(throughput.part)}: the throughput ${went(throughput)}.`,
      recovery && `A ${recoveryText(recovery)}: "${recovery.name}" ${went(recovery)}.`,
      uses('Memory', 'memory'),
      uses('CPU', 'CPU'),
    ]);
  });
}

function recoveryText({ a, b, trend }: ComparedFigure): string {
  if (a === 'never') return 'does not recover';
  return b === 'never' ? 'recovers' : `recovers ${trend === 'worse' ? 'later' : 'sooner'}`;
}

/** Returns a text such as `22 times slower`, `30 % slower` or `1.3 times faster`. */
function speedText({ ratio, trend }: ComparedFigure): string {
  const word = trend === 'worse' ? 'slower' : 'faster';
  if (ratio === undefined) return word;
  if (ratio > 1 && ratio < 1.95) return `${Math.round((ratio - 1) * 100)} % ${word}`;
  return `${formatValue(Number(Math.max(ratio, 1 / ratio).toPrecision(2)), 'none')} times ${word}`;
}
