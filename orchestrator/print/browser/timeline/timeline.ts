/** Makes the timeline answer the pointer: a drag zooms, and a click chooses an operation or a moment. */
import { formatClock, formatOffset, formatSeconds } from '../../../model/format.ts';
import type { Dot, TimelineData } from '../../timeline/data.ts';
import { percentAt, roundTicks, type TimeRange } from '../../timeline/scale.ts';
import { placeBars } from './bars.ts';
import { DotChart } from './dot_chart.ts';
import { part, textElement } from './elements.ts';
import { LogView } from './log_view.ts';

const DRAG_PIXELS_MIN = 5;
const RANGE_MS_MIN = 10;
const PIXELS_PER_TICK = 100;

export class Timeline {
  readonly #data: TimelineData;
  readonly #lanes = part('lanes');
  readonly #dots: DotChart | undefined;
  readonly #logs: LogView | undefined;
  #shown: TimeRange;
  #cursor: number | undefined;

  /** @param onZoom called with epoch seconds, to zoom the whole page */
  constructor(data: TimelineData, onZoom: (from: number, to: number) => void) {
    this.#data = data;
    this.#shown = data;
    this.#dots = data.operations && new DotChart(data, data.operations);
    if (data.logs?.sources.length) this.#logs = new LogView(data.logs, data.moments, (at) => this.#choose(at));
    this.#followPointer((from, to) => onZoom((data.origin + from) / 1000, (data.origin + to) / 1000));
    for (const clue of document.querySelectorAll<HTMLElement>('.clue'))
      clue.addEventListener('click', () => {
        const { at, file = '', line } = clue.dataset;
        if (Number(at) < this.#shown.from || Number(at) > this.#shown.to)
          onZoom(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
        this.#choose(Number(at));
        this.#logs?.showLine(Number(at), file, Number(line));
        this.#revealLogs();
      });
    new ResizeObserver(() => this.repaint()).observe(part('ticks'));
  }

  /** Takes epoch seconds. */
  zoom(from: number, to: number): void {
    const data = this.#data;
    const start = Math.min(data.to - RANGE_MS_MIN, Math.max(data.from, from * 1000 - data.origin));
    this.#shown = { from: start, to: Math.max(start + RANGE_MS_MIN, Math.min(data.to, to * 1000 - data.origin)) };
    this.repaint();
  }

  repaint(): void {
    const width = part('ticks').clientWidth;
    for (const track of this.#lanes.querySelectorAll('svg.track')) placeBars(track, this.#shown, width);
    const { times, decimals } = roundTicks(this.#shown, Math.max(2, width / PIXELS_PER_TICK));
    const labels = times.map((time) => {
      const label = textElement('span', `${formatOffset(time, decimals)}\n${formatClock(this.#data.origin + time)}`);
      label.style.left = `min(${percentAt(time, this.#shown)}%, 100% - 1rem)`;
      return label;
    });
    part('ticks').replaceChildren(...labels);
    this.#cover(part('cursor'), this.#cursor);
    void this.#dots?.show(this.#shown);
  }

  #followPointer(zoom: (from: number, to: number) => void): void {
    const isOnTrack = ({ target }: Event) => (target as Element).closest('.track') !== null;
    let pressed: PointerEvent | undefined;
    const release = () => {
      pressed = undefined;
      part('brush').hidden = true;
    };
    const dragged = (event: MouseEvent) =>
      [this.#timeAt(pressed!), this.#timeAt(event)].sort((a, b) => a - b) as [number, number];
    this.#lanes.addEventListener('pointerdown', (event) => {
      if (event.button === 0 && isOnTrack(event)) pressed = event;
    });
    addEventListener('pointermove', (event) => pressed && this.#cover(part('brush'), ...dragged(event)));
    addEventListener('pointercancel', release);
    addEventListener('pointerup', (event) => {
      if (pressed === undefined) return;
      if (Math.abs(event.clientX - pressed.clientX) >= DRAG_PIXELS_MIN) zoom(...dragged(event));
      else this.#click(event);
      release();
    });
    this.#lanes.addEventListener('dblclick', () => zoom(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY));
  }

  #click(event: MouseEvent): void {
    const dot = this.#dots?.dotAt(event);
    const at = dot?.[0] ?? Math.round(this.#timeAt(event));
    this.#choose(at, dot);
    this.#logs?.showMoment(at);
    this.#revealLogs();
  }

  #revealLogs(): void {
    (this.#logs === undefined ? part('chosen') : part('logs')).scrollIntoView({ block: 'nearest', behavior: 'smooth' });
  }

  #choose(at: number, dot?: Dot): void {
    this.#cursor = at;
    this.#cover(part('cursor'), at);
    this.#dots?.choose(dot);
    part('chosen').hidden = dot === undefined;
    if (dot === undefined) return;
    const [start, ms, kind, text] = dot;
    const took = ms === null ? 'no answer' : `took ${formatSeconds(ms / 1000)}`;
    part('chosen').className = kind;
    part('chosen').replaceChildren(textElement('b', `${formatOffset(start, 3)}, ${took}. `), text);
  }

  #timeAt({ clientX }: MouseEvent): number {
    const { left, width } = part('ticks').getBoundingClientRect();
    const { from, to } = this.#shown;
    return from + Math.min(1, Math.max(0, (clientX - left) / width)) * (to - from);
  }

  /** Lays an element over all lanes, from one time to another. */
  #cover(element: HTMLElement, from: number | undefined, to = from): void {
    element.hidden = from === undefined || from < this.#shown.from || from > this.#shown.to;
    const { offsetLeft, clientWidth } = part('ticks');
    const x = (time = 0) => offsetLeft + (percentAt(time, this.#shown) / 100) * clientWidth;
    element.style.left = `${x(from)}px`;
    element.style.width = `${x(to) - x(from)}px`;
  }
}
