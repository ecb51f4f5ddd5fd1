/** Draws a dot for each operation, at its start and its latency, and finds the one under the pointer. */
import { formatSeconds } from '../../../model/format.ts';
import {
  DOT_KINDS,
  type Dot,
  type DotKind,
  LATENCY_MS_MIN,
  type OperationData,
  type TimelineData,
} from '../../timeline/data.ts';
import { percentAt, type TimeRange } from '../../timeline/scale.ts';
import { color } from '../theme.ts';
import { part, textElement } from './elements.ts';
import { PACKS_KEPT, unpacker } from './packs.ts';

/** Sizes are CSS pixels. */
const DOT_SIZES: Readonly<Record<DotKind, number>> = { ok: 2, unknown: 3.5, failed: 3.5, wrong: 4 };
const DOT_MARGIN = 7;
/** The room at the top for operations without a latency. */
const UNANSWERED_HEIGHT = 16;
const CLICK_RADIUS = 7;

export class DotChart {
  readonly #canvas = part<HTMLCanvasElement>('dots');
  readonly #unpack = unpacker<Dot>('operations');
  readonly #timeline: TimelineData;
  readonly #data: OperationData;
  /** The axis is logarithmic, between these powers of ten. */
  readonly #lowest: number;
  readonly #highest: number;
  readonly #hasUnanswered: boolean;
  #size = { width: 0, height: 0 };
  #shown: TimeRange;
  #dots: readonly Dot[] = [];
  #chosen: Dot | undefined;

  constructor(timeline: TimelineData, data: OperationData) {
    this.#timeline = timeline;
    this.#data = data;
    this.#shown = timeline;
    const powers = data.overview.flatMap(([, ms]) => (ms ? [Math.log10(Math.max(LATENCY_MS_MIN, ms))] : []));
    this.#lowest = Math.floor(powers.reduce((a, b) => Math.min(a, b), powers[0] ?? 0));
    this.#highest = Math.ceil(powers.reduce((a, b) => Math.max(a, b), this.#lowest + 1));
    this.#hasUnanswered = data.overview.some(([, ms]) => ms === null);
  }

  /** Draws the overview at once, and then every operation of the range if there are not too many. */
  async show(range: TimeRange): Promise<void> {
    const { overview, packs } = this.#data;
    const isShown = (dot: Dot) => this.#startOf(dot) >= range.from && dot[0] <= range.to;
    const needed = packs.filter(({ from, to }) => to >= range.from && from <= range.to);
    this.#shown = range;
    this.#dots = overview.filter(isShown);
    this.#paint();
    part('thinned').textContent =
      needed.length === 0 ? '' : 'Some overlapping dots are hidden: zoom in to see all of them.';
    if (needed.length === 0 || needed.length > PACKS_KEPT) return;
    const rows = await Promise.all(needed.map(this.#unpack));
    if (this.#shown !== range) return;
    const isWhole = !rows.includes(null);
    this.#dots = [...(isWhole ? [] : overview), ...rows.flatMap((each) => each ?? [])].filter(isShown);
    part('thinned').textContent = isWhole
      ? ''
      : 'Some overlapping dots are hidden: this time range has too many to fit in the report.';
    this.#paint();
  }

  /** Returns the nearest dot. One that went wrong wins over a success that is hardly nearer. */
  dotAt({ clientX, clientY }: MouseEvent): Dot | undefined {
    const { left, top } = this.#canvas.getBoundingClientRect();
    let nearest: Dot | undefined;
    let least = CLICK_RADIUS;
    for (const dot of this.#dots) {
      const across = left + this.#x(this.#startOf(dot)) - clientX;
      if (Math.abs(across) > CLICK_RADIUS) continue;
      const away = Math.hypot(across, top + this.#y(dot[1]) - clientY) - DOT_KINDS.indexOf(dot[2]);
      if (away >= least) continue;
      nearest = dot;
      least = away;
    }
    return nearest;
  }

  choose(dot: Dot | undefined): void {
    this.#chosen = dot;
    this.#paint();
  }

  /** An operation of the load's set-up is drawn at the left edge. */
  #startOf([start]: Dot): number {
    return Math.max(start, this.#timeline.from);
  }

  #x(time: number): number {
    return (percentAt(time, this.#shown) / 100) * this.#size.width;
  }

  #y(ms: number | null): number {
    if (ms === null) return DOT_MARGIN;
    const share = Math.max(0, Math.log10(ms) - this.#lowest) / (this.#highest - this.#lowest);
    const bottom = this.#size.height - DOT_MARGIN;
    return bottom - share * (bottom - DOT_MARGIN - (this.#hasUnanswered ? UNANSWERED_HEIGHT : 0));
  }

  #paint(): void {
    const { width, height } = this.#canvas.getBoundingClientRect();
    this.#size = { width, height };
    this.#canvas.width = width * devicePixelRatio;
    this.#canvas.height = height * devicePixelRatio;
    const context = this.#canvas.getContext('2d')!;
    context.scale(devicePixelRatio, devicePixelRatio);
    context.fillStyle = color('fault-shade');
    for (const { from, to } of this.#timeline.faults)
      context.fillRect(this.#x(from), 0, Math.max(2, this.#x(to) - this.#x(from)), height);
    this.#paintAxis(context);
    for (const kind of DOT_KINDS) {
      const size = DOT_SIZES[kind] + (this.#dots.length < width ? 1.5 : 0);
      context.fillStyle = color(`dot-${kind}`);
      for (const dot of this.#dots)
        if (dot[2] === kind)
          context.fillRect(this.#x(this.#startOf(dot)) - size / 2, this.#y(dot[1]) - size / 2, size, size);
    }
    if (this.#chosen === undefined) return;
    context.strokeStyle = color('text');
    context.lineWidth = 2;
    context.arc(this.#x(this.#startOf(this.#chosen)), this.#y(this.#chosen[1]), 6, 0, 2 * Math.PI);
    context.stroke();
  }

  #paintAxis(context: CanvasRenderingContext2D): void {
    const powers = Array.from({ length: this.#highest - this.#lowest + 1 }, (_, place) => 10 ** (this.#lowest + place));
    context.fillStyle = color('grid');
    const labels = [...powers, ...(this.#hasUnanswered ? [null] : [])].map((ms) => {
      context.fillRect(0, Math.round(this.#y(ms)), this.#size.width, 1);
      const label = textElement('span', ms === null ? 'no answer' : formatSeconds(ms / 1000));
      label.style.top = `${this.#y(ms)}px`;
      return label;
    });
    part('latencies').replaceChildren(...labels);
  }
}
