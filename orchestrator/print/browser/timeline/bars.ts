/** Places the bars of a lane. A label that does not fit into its bar stands beside it, if there is room. */
import { barPlace, type TimeRange } from '../../timeline/scale.ts';

/** About the width of a letter. */
const PIXELS_PER_LETTER = 6;

export function placeBars(track: Element, shown: TimeRange, pixels: number): void {
  const bars = [...track.querySelectorAll<SVGElement>('.bar')].flatMap((bar) => {
    const place = barPlace({ from: Number(bar.dataset.from), to: Number(bar.dataset.to) }, shown);
    bar.setAttribute('x', `${place?.x ?? 0}%`);
    bar.setAttribute('width', `${place?.width ?? 0}%`);
    bar.dataset.label = 'none';
    return place === null ? [] : [{ bar, ...place }];
  });
  bars.sort((a, b) => a.x - b.x);
  const widthOf = (text: string) => (((text.length + 1) * PIXELS_PER_LETTER) / pixels) * 100;
  let takenUpTo = 0;
  for (const [index, { bar, x, width }] of bars.entries()) {
    const label = bar.lastElementChild as SVGElement;
    const { long = '', short } = label.dataset;
    const rooms = { inside: width, after: (bars[index + 1]?.x ?? 100) - x - width, before: x - takenUpTo };
    const text = short && widthOf(long) > Math.max(...Object.values(rooms)) ? short : long;
    const needed = widthOf(text);
    label.textContent = text;
    const [side = 'none'] = Object.entries(rooms).find(([, room]) => room >= needed) ?? [];
    bar.dataset.label = side;
    label.setAttribute('dx', `${side === 'after' ? (width / 100) * pixels : side === 'before' ? -10 : 0}`);
    takenUpTo = Math.max(takenUpTo, x + width + (side === 'after' ? needed : 0));
  }
}
