/** What changed during a run, and what is new in its logs. */
import { counted, grouped } from '../../../basics/counted.ts';
import type { Clue } from '../../model/clues.ts';
import { type Difference, type DifferenceChart, tellingDifferences } from '../../model/differences.ts';
import { formatOffset, formatValue } from '../../model/format.ts';
import { reasonsOf } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { type Block, MARKDOWN, PAGE, present, type Section, type Sketch, TEXTS } from '../../print/document.ts';
import { barPlace, percentAt } from '../../print/timeline/scale.ts';
import { loadStart, runEnd, spanText } from '../input.ts';

const BEST_CLUES = 3;
const CHART_HEIGHT = 120;

const UNITS: Readonly<Record<DifferenceChart['unit'], string>> = {
  bytes: 'bytes',
  'bytes/s': 'Bps',
  count: 'short',
  'count/s': 'ops',
  seconds: 's',
  cores: 'cores',
  ratio: 'percentunit',
};

/** The axis of these kinds begins at the lowest value, since slow growth is a flat line on an axis from zero. */
const RISING: readonly Difference['kind'][] = ['growth', 'stored', 'too short'];

/** Draws the resource that the finding names. */
export function causeChart({ kind, subject, chart: { title, unit, points } }: Difference): Block {
  const series = [{ name: title, values: points.map(([, value]) => value), color: 'series-1' }];
  const times = points.map(([at]) => at / 1000);
  const min = RISING.includes(kind) ? undefined : 0;
  const data = { unit: UNITS[unit], min, stacked: false, steps: false, height: CHART_HEIGHT, times, series };
  return { kind: 'chart', id: 'cause', title: `${subject}: ${title}`, data: { kind: 'timeseries', ...data } };
}

/** @param cause the difference that the answer has told already */
export function changesBlock(record: RunRecord, cause: Difference | undefined): Block | false {
  const { verdict } = record;
  const telling = tellingDifferences(verdict?.differences).filter((difference) => difference !== cause);
  const unsaid = telling.filter(({ text }) => !reasonsOf(verdict!).some((reason) => reason.text.includes(text)));
  const blocks: Block[] = [
    { kind: 'list', items: unsaid.map(({ text }) => text), formats: TEXTS },
    ...telling.map((difference) => sketchOf(difference, record)),
  ];
  return telling.length > 0 && { kind: 'group', look: 'box', id: 'changes', title: 'What changed', blocks };
}

/** Has the details, and the differences for which the top has no room. */
export function lesserChangesSections(record: RunRecord): Section[] {
  const { differences = [] } = record.verdict ?? {};
  const telling = tellingDifferences(differences);
  const folded = differences.filter((difference) => !telling.includes(difference));
  if (folded.length === 0) return [];
  const id = 'lesser-changes';
  const gist = [...new Set(folded.map(({ subject }) => subject))].join(' · ');
  const list: Block = { kind: 'list', items: folded.map(({ text }) => text) };
  const fold: Block = { kind: 'group', look: 'fold', title: counted(folded.length, 'minor change'), blocks: [list] };
  return [
    { id, title: 'Minor changes', gist, formats: PAGE, blocks: folded.map((each) => sketchOf(each, record)) },
    { id, title: '', formats: MARKDOWN, blocks: [fold] },
  ];
}

/** Shades the faults, and the time in which the difference was seen. */
function sketchOf({ kind, text, span, chart: { title, unit, points } }: Difference, record: RunRecord): Sketch {
  const origin = loadStart(record);
  const sketch = { kind: 'sketch', text, title, when: spanText(span, origin) } as const;
  const values = points.flatMap(([, value]) => (Number.isFinite(value) ? value! : []));
  if (values.length < 2) return sketch;
  const shown = { from: points[0]![0], to: points.at(-1)![0] };
  const range = { from: Math.min(...values, ...(RISING.includes(kind) ? [] : [0])), to: Math.max(...values) };
  const heightOf = (value: number) => (range.from === range.to ? 0 : percentAt(value, range));
  const faults = record.faults.flatMap(({ injectedAt: from, healedAt: to = runEnd(record) }) =>
    from === undefined ? [] : ({ kind: 'fault', from, to } as const),
  );
  const shades = [{ ...span, kind: 'seen' } as const, ...faults].map((each) => {
    const place = barPlace(each, shown);
    return place && { kind: each.kind, ...place };
  });
  return {
    ...sketch,
    drawing: {
      points: points.map(([at, value]) => [percentAt(at, shown), Number.isFinite(value) ? heightOf(value!) : null]),
      shades: present(shades),
      values: [formatValue(range.to, UNITS[unit]), formatValue(range.from, UNITS[unit])],
      times: [formatOffset(shown.from - origin), formatOffset(shown.to - origin)],
    },
  };
}

export function similarText({ count, logs }: Clue): string {
  const where = logs === undefined ? '' : ` in ${logs} logs`;
  return count > 1 ? ` (${grouped(count)} such lines${where})` : '';
}

export function cluesBlock(record: RunRecord): Block | undefined {
  const { clues } = record;
  if (clues === undefined) return undefined;
  if (clues.length === 0)
    return { kind: 'text', look: 'note', text: 'The logs have nothing new around the failure.', formats: PAGE };
  const origin = loadStart(record);
  const log = (some: readonly Clue[]): Block => ({
    kind: 'log',
    lines: some
      .toSorted((a, b) => a.at - b.at || a.line - b.line)
      .map((clue) => {
        const { at, source, text, file, line } = clue;
        const place = { at: at - origin, file, line };
        return { time: formatOffset(place.at, 1), source, text, similar: similarText(clue), place };
      }),
  });
  const more = clues.slice(BEST_CLUES);
  const blocks = present<Block>([
    log(clues.slice(0, BEST_CLUES)),
    more.length > 0 && {
      kind: 'group',
      look: 'fold',
      title: `${more.length} more`,
      blocks: [log(more)],
      formats: PAGE,
    },
  ]);
  return { kind: 'group', look: 'box', id: 'clues', title: 'New in the logs around the failure', blocks };
}
