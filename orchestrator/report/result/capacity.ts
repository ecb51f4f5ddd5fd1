/** The report's curves of throughput and latency against the offered load, and the table of the rates that were tried. */
import { type Capacity, type CapacityPoint, rateText } from '../../model/capacity.ts';
import { formatSeconds } from '../../model/format.ts';
import type { RunRecord } from '../../model/record.ts';
import { type Block, badge, PAGE, REPORTS, type Section } from '../../print/document.ts';

const SIZE = { width: 520, height: 250, left: 62, right: 16, top: 30, bottom: 42 };
const TICKS = 4;

interface Curve {
  readonly title: string;
  valueOf(point: CapacityPoint): number | undefined;
  text(value: number): string;
}

export function capacityCharts({ verdict }: RunRecord): Block | undefined {
  const capacity = verdict?.capacity;
  if (capacity === undefined) return undefined;
  const curves: Curve[] = [
    { title: `Served, in ${capacity.counted}/s`, valueOf: (point) => point.servedPerSecond, text: rateText },
    {
      title: 'Latency, p95',
      valueOf: (point) => point.p95Seconds,
      text: (value) => (value ? formatSeconds(value) : '0'),
    },
  ];
  const blocks = curves.map(
    (curve): Block => ({ kind: 'picture', title: curve.title, file: '', svg: draw(curve, capacity) }),
  );
  return { kind: 'group', look: 'strip', id: 'capacity-charts', formats: PAGE, blocks };
}

export function capacitySection({ verdict }: RunRecord): Section | undefined {
  const { curve, counted } = verdict?.capacity ?? {};
  if (curve === undefined) return undefined;
  const rows = curve.map(({ offeredPerSecond, servedPerSecond, p95Seconds, failedShare, missed }) => [
    rateText(offeredPerSecond),
    rateText(servedPerSecond),
    p95Seconds === undefined ? '–' : formatSeconds(p95Seconds),
    `${Number((100 * failedShare).toFixed(1))} %`,
    missed.length === 0 ? badge('pass', 'holds') : [badge('fail', 'fails'), ` ${missed.join(', ')}`],
  ]);
  const columns = [`${counted}/s offered`, 'served', 'p95', 'errors', 'result'];
  const caption =
    'Of a rate that was tried twice, this is the later step. The rest of the report is about the load after the search.';
  const blocks: Block[] = [{ kind: 'table', columns, rows, caption }];
  return {
    id: 'capacity',
    title: 'The rates that were tried',
    link: 'Capacity',
    isOpen: true,
    formats: REPORTS,
    blocks,
  };
}

/** Returns a round number that is at least the value. */
function topOf(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value / TICKS || 1));
  return TICKS * unit * [1, 2, 2.5, 5, 10].find((multiple) => TICKS * unit * multiple >= value)!;
}

/** All its text is numbers and Gameday's own words. */
function draw(curve: Curve, { curve: all, requestsPerSecond, counted }: Capacity): string {
  const { width, height, left, right, top, bottom } = SIZE;
  const points = all.filter((point) => curve.valueOf(point) !== undefined);
  const xMax = topOf(all.at(-1)!.offeredPerSecond);
  const yMax = topOf(Math.max(0, ...points.map((point) => curve.valueOf(point)!)));
  const x = (rate: number) => Math.round(left + ((width - left - right) * rate) / xMax);
  const y = (value: number) => Math.round(height - bottom - ((height - top - bottom) * value) / yMax);
  const place = (point: CapacityPoint) => [x(point.offeredPerSecond), y(curve.valueOf(point)!)];
  const label = (atX: number, atY: number, anchor: string, text: string, colour = 'muted') =>
    `<text x="${atX}" y="${atY}" text-anchor="${anchor}" fill="var(--${colour})">${text}</text>`;
  const ticks = Array.from({ length: TICKS + 1 }, (_, tick) => tick / TICKS).flatMap((share) => [
    `<path d="M${left} ${y(share * yMax)}H${width - right}" stroke="var(--grid)"/>`,
    label(left - 8, y(share * yMax) + 4, 'end', curve.text(share * yMax)),
    label(x(share * xMax), height - bottom + 17, 'middle', (share * xMax).toLocaleString('en')),
  ]);
  const dots = points.map((point) => {
    const [atX, atY] = place(point);
    const colour = `var(--${point.missed.length === 0 ? 'good' : 'bad'})`;
    const tip = `${rateText(point.offeredPerSecond)}/s offered: ${curve.text(curve.valueOf(point)!)}`;
    const fill = point.missed.length === 0 ? colour : 'var(--surface)';
    return `<circle cx="${atX}" cy="${atY}" r="4" fill="${fill}" stroke="${colour}" stroke-width="2"><title>${tip}</title></circle>`;
  });
  return [
    `<svg viewBox="0 0 ${width} ${height}" role="img" aria-label="${curve.title}, by offered load" font-size="12">`,
    ...ticks,
    label(0, 14, 'start', curve.title, 'text'),
    label(left + (width - left - right) / 2, height - 4, 'middle', `offered ${counted}/s; a hollow dot failed`),
    `<path d="M${x(requestsPerSecond)} ${top - 4}V${height - bottom}" stroke="var(--phase-line)" stroke-dasharray="4 3"/>`,
    label(x(requestsPerSecond) + 5, top - 4, 'start', `holds ${rateText(requestsPerSecond)}`),
    `<polyline points="${points.map(place).join(' ')}" fill="none" stroke="var(--series-1)" stroke-width="2"/>`,
    ...dots,
    '</svg>',
  ].join('');
}
