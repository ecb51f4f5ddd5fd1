/** A chart as an SVG file that needs no style sheet and no script, so that it can go into a talk. */
import { type Content, html, type Markup } from '../../../../basics/markup.ts';
import type { Point } from './fit.ts';

export const COLOURS = {
  ink: '#16191f',
  muted: '#566070',
  grid: '#e6e9ee',
  line: '#1f5fd0',
  heat: '#c2410c',
  fault: '#ea7800',
  good: '#11713a',
  bad: '#b3161c',
};

const WIDTH = 760;
const HEIGHT = 420;
const AREA = { left: 84, right: WIDTH - 30, top: 76, bottom: HEIGHT - 58 };

export interface Axis {
  readonly title: string;
  readonly from: number;
  readonly to: number;
  readonly ticks: readonly number[];
  readonly label: (value: number) => string;
}

/** An axis from 0, with round steps. */
export function axisUpTo(max: number, title: string, label: Axis['label']): Axis {
  const magnitude = 10 ** Math.floor(Math.log10(max / 6));
  const step = [1, 2, 5, 10].map((factor) => factor * magnitude).find((each) => max / each <= 6)!;
  const ticks = Array.from({ length: Math.ceil(max / step) + 1 }, (_, i) => i * step);
  return { title, from: 0, to: ticks.at(-1)!, ticks, label };
}

export class Plot {
  readonly #x: Axis;
  readonly #y: Axis;
  readonly #marks: Content[] = [];

  constructor(x: Axis, y: Axis) {
    this.#x = x;
    this.#y = y;
  }

  line(points: readonly Point[], colour: string, isDashed = false): void {
    const path = points.map((point) => this.#place(point).join(',')).join(' ');
    this.#marks.push(
      html`<polyline points="${path}" fill="none" stroke="${colour}" stroke-width="2" stroke-linejoin="round" stroke-dasharray="${isDashed ? '6 4' : 'none'}"/>`,
    );
  }

  dot(point: Point, colour: string): void {
    const [x, y] = this.#place(point);
    this.#marks.push(html`<circle cx="${x}" cy="${y}" r="5" fill="${colour}" stroke="#fff" stroke-width="1.5"/>`);
  }

  /** Draws a rectangle from its lower left to its upper right corner. */
  box(from: Point, to: Point, colour: string, opacity: number): void {
    const [left, bottom] = this.#place(from);
    const [right, top] = this.#place(to);
    this.#marks.push(
      html`<rect x="${left}" y="${top}" width="${(right - left).toFixed(1)}" height="${(bottom - top).toFixed(1)}" fill="${colour}" fill-opacity="${opacity.toFixed(2)}" shape-rendering="crispEdges"/>`,
    );
  }

  /** Draws text, centred above the point. */
  text(point: Point, words: string, colour = COLOURS.ink): void {
    const [x, y] = this.#place(point);
    this.#marks.push(html`<text x="${x}" y="${y - 9}" text-anchor="middle" fill="${colour}">${words}</text>`);
  }

  svg(title: string, subtitle: string): Markup {
    const x = this.#x;
    const y = this.#y;
    const { left, right, top, bottom } = AREA;
    const columns = x.ticks.map(
      (tick) =>
        html`<text x="${this.#place([tick, y.from])[0]}" y="${bottom + 20}" text-anchor="middle">${x.label(tick)}</text>`,
    );
    const rows = y.ticks.map((tick) => {
      const at = this.#place([x.from, tick])[1];
      return html`<line x1="${left}" x2="${right}" y1="${at}" y2="${at}" stroke="${COLOURS.grid}"/><text x="${left - 8}" y="${at + 4}" text-anchor="end">${y.label(tick)}</text>`;
    });
    return html`<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="${title}" font-family="Helvetica, Arial, 'Liberation Sans', sans-serif" font-size="13" fill="${COLOURS.muted}">
<rect width="${WIDTH}" height="${HEIGHT}" fill="#fff"/>
<text x="16" y="26" font-size="17" font-weight="bold" fill="${COLOURS.ink}">${title}</text><text x="16" y="45">${subtitle}</text>
${rows}${columns}<line x1="${left}" x2="${right}" y1="${bottom}" y2="${bottom}" stroke="${COLOURS.muted}"/>
<text x="${(left + right) / 2}" y="${HEIGHT - 14}" text-anchor="middle">${x.title}</text>
<text transform="translate(20 ${(top + bottom) / 2}) rotate(-90)" text-anchor="middle">${y.title}</text>
${this.#marks}
</svg>`;
  }

  #place([x, y]: Point): [number, number] {
    const share = (value: number, { from, to }: Axis) => Math.min(1, Math.max(0, (value - from) / (to - from)));
    const { left, right, top, bottom } = AREA;
    const round = (value: number) => Math.round(10 * value) / 10;
    return [round(left + share(x, this.#x) * (right - left)), round(bottom - share(y, this.#y) * (bottom - top))];
  }
}
